package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BaseNameRewriterTest {
  private static final ConsensusProtocol ZAB = new ConsensusProtocol("zab", "Zab", "");
  private static final ConsensusProtocol VR = new ConsensusProtocol("vr", "VR", "");

  private final BaseNameRewriter names = new BaseNameRewriter(List.of(ZAB, VR), VR);

  @Test
  void onlyMarkedNamesChange() {
    assertThat(names.rewrite("Any Zab<!--base--> will do, as in your Zab paper."))
        .isEqualTo("Any VR will do, as in your Zab paper.");
  }
}
