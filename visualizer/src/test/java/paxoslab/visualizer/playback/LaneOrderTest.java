package paxoslab.visualizer.playback;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.visualizer.sample.TraceBuilder;

class LaneOrderTest {
  private static List<Integer> ranks(String partition) {
    TraceBuilder b = TraceBuilder.store("T", "test", 3, 1);
    b.partition(partition);
    return LaneOrder.of(new Timeline(b.build())).ranks();
  }

  @Test
  void aClientStaysBelowTheServersWhenOneOfThemIsCutOff() {
    assertThat(ranks("0 2 3 | 1")).containsExactly(1, 0, 2, 3);
    assertThat(ranks("1 3 | 0 2")).containsExactly(0, 2, 1, 3);
  }
}
