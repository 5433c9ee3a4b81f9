package paxoslab.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.explore.EventBudget;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.host.CarrierPool;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.sim.Choices;
import paxoslab.solution.Solution;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceDiff;

/** A swarm's long failure loses whole parts, and the short run replays. */
@Tag("slow")
class ShortSwarmTest {
  private static final int LONG = 1_000;

  @Test
  void shortenedRunSkipsPartsAndReplays() {
    Path root = ProjectRoot.ofProcess();
    InstalledLab lab = Labs.find("multipaxos", root);
    FaultFile bug =
        FaultFile.read(lab.seededBugFolder().resolve("replica-executes-duplicates.fault"));
    Solution wrong = new FaultTrial(lab.referenceInStudentPackage(root), List.of()).broken(bug);
    LessonMethod swarm = ExplorationTests.withoutCrashes(lab);
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(wrong, pool);
      SeedRun failing =
          LongStream.rangeClosed(1, 30)
              .mapToObj(seed -> runner.run(swarm, seed))
              .filter(run -> !run.passed() && run.events() > LONG)
              .findFirst()
              .orElseThrow();

      Trace shortened =
          runner.shrink(swarm, failing, new EventBudget(15L * failing.events(), () -> 0)).trace();

      assertThat(shortened.length()).isLessThan(failing.events());
      assertThat(shortened.choices())
          .anyMatch(choice -> choice.key().startsWith(Choices.SKIP + '/'));
      SeedRun replayed = runner.replay(swarm, shortened);
      assertThat(TraceDiff.first(shortened, replayed.trace())).isEmpty();
      assertThat(replayed.failure().orElseThrow().ruleId())
          .isEqualTo(failing.failure().orElseThrow().ruleId());
    }
  }
}
