package paxoslab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.host.CarrierPool;
import paxoslab.host.local.LocalHosts;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.trace.Trace;

/** An explored run replays from its recorded choices alone. */
@Tag("slow")
class ReplayedSchedulesTest {
  private static final Path ROOT = Path.of(System.getProperty("lab.root", "."));
  private static final int SEEDS = 150;

  @Test
  void replayedScheduleHasTheSameEvents() {
    Path peer = ROOT.resolve("tests/src/test/peers/callbacks");
    Solution solution = SolutionFinder.find(peer.toString(), ROOT);
    try (CarrierPool pool = new CarrierPool()) {
      ScheduleRunner schedules = new ScheduleRunner(solution, pool, new Scope(3, 2, 0));
      for (long seed = 1; seed <= SEEDS; seed++) {
        Trace original = schedules.run(seed).trace();
        Trace replayed =
            ScheduleRunner.replay(solution, pool, new LocalHosts(solution), original, (_, _) -> {});
        assertThat(replayed.events()).as("seed " + seed).isEqualTo(original.events());
      }
    }
  }
}
