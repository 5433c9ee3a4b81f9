package paxoslab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.check.TraceBuilder;
import paxoslab.sim.Rig;

class FirstUndecidedTest {
  @Test
  @Tag("ci")
  void instanceThatAPeerOnceReportedIsNotCalledUndecided() {
    TraceBuilder run = TraceBuilder.peers(3).chosen(0, "x").kill(0).restart(0);
    try (Rig rig = new Rig(3, "")) {
      assertThat(new FirstUndecided(rig.world(), run.trace().events(), 0, 1, 3).missing())
          .doesNotContain("No peer has reported");
      assertThat(new FirstUndecided(rig.world(), run.trace().events(), 1, 2, 3).missing())
          .contains("No peer has reported");
    }
  }
}
