package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.host.CarrierPool;
import paxoslab.rules.Severity;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;

/**
 * Tests with scripted servers don't penalize a habit that the solution's own servers make harmless.
 */
@Tag("ci")
class HarmlessHabitsTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "commits to the end of its log | raft | T25 | RaftServer.java"
            + " | args.leaderCommit(), index) | args.leaderCommit(), log.size())",
        "draws a new timeout in each new term | raft | T08 | RaftServer.java"
            + " | currentTerm = term; | currentTerm = term; resetElectionTimer();",
        "looks at its timer ten times a second | raft | T04 | RaftServer.java"
            + " | env.sleep(electionDeadline.minus(env.now())); | env.sleep(HEARTBEAT);",
        "learns of views from pings alone | backup | V11 | BankServer.java"
            + " | && stateView <= view.number(); | ;",
      })
  void solutionWithAHarmlessHabitPasses(
      String habit, String name, String id, String file, String find, String put) {
    Path root = ProjectRoot.ofProcess();
    InstalledLab lab = Labs.find(name, root);
    FaultFile change =
        new FaultFile(
            "habit", habit, "", Severity.ADVICE, id, List.of(new FaultFile.Edit(file, find, put)));
    FaultTrial trial = new FaultTrial(lab.referenceInStudentPackage(root), List.of());
    LessonMethod lesson =
        LessonMethod.of(lab).stream()
            .filter(candidate -> candidate.id().equals(id))
            .findFirst()
            .orElseThrow();
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(trial.broken(change), pool);
      assertThat(LongStream.rangeClosed(1, lesson.seeds()))
          .allSatisfy(seed -> assertThat(runner.run(lesson, seed).failure()).isEmpty());
    }
  }
}
