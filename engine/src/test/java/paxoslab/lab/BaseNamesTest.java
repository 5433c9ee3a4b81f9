package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BaseNamesTest {
  private static final ConsensusProtocol ZAB = new ConsensusProtocol("zab", "Zab", "");
  private static final ConsensusProtocol VR = new ConsensusProtocol("vr", "VR", "");

  private final BaseNames names = new BaseNames(List.of(ZAB, VR), VR);

  @Test
  void onlyMarkedNamesChange() {
    assertThat(names.in("Any Zab<!--base--> will do, as in your Zab paper."))
        .isEqualTo("Any VR will do, as in your Zab paper.");
  }

  @Test
  void aHandoutWithoutMarkersKeepsWorking() {
    assertThat(names.in("Zab came first. Use your\nZab, or the reference Zab: --zab reference"))
        .isEqualTo("Zab came first. Use your\nVR, or the reference VR: --base reference");
  }
}
