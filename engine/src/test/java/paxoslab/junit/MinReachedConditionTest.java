package paxoslab.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.sim.Rig;

class MinReachedConditionTest {
  @Test
  void peerWithAHigherMinIsNotSaidToHaveTheLowest() {
    try (Rig rig = new Rig(3, "public int min() { return me == 1 ? 2 : 1; }")) {
      rig.start(0, 0, "x").start(1, 0, "x").start(2, 0, "x");

      String missing = new MinReachedCondition(rig.world(), 3, List.of("p0", "p1", "p2")).missing();

      assertThat(missing).contains(" 1,", "p0", "p2").doesNotContain("p1", "every");
    }
  }
}
