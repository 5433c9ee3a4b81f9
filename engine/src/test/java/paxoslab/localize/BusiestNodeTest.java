package paxoslab.localize;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BusiestNodeTest {
  @Test
  void eventLimitViolationReportsTheElapsedTime() {
    assertThat(BusiestNode.find(List.of()).text("s0", 200_003, 0)).contains("200,003", "in 0 s");
  }
}
