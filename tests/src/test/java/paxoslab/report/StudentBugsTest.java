package paxoslab.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.config.ProjectRoot;
import paxoslab.diagnose.Hints;
import paxoslab.host.GoodPeer;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.RunOptions;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Assignment;
import paxoslab.store.Part;
import paxoslab.trace.SeenValues;
import paxoslab.trace.TraceEvent;

/** Checks the reports on bugs in solutions that are unlike the reference. */
@Tag("slow")
class StudentBugsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  private record Graded(Grading grading, CodeLines code) {
    String explanation(Hints hints) {
      RunAgain commands = new RunAgain(ROOT, ROOT, "skeleton");
      return new Report(Palette.PLAIN, commands, _ -> Optional.empty(), hints, code)
          .failure(grading.mistakes().getFirst().first());
    }
  }

  private static Graded grade(String folder, String lab, String testIds) {
    Assignment assignment = Assignment.of(lab, ROOT);
    Solution solution =
        assignment.solution(ROOT.resolve("tests/src/test/buggy").resolve(folder).toString(), ROOT);
    List<LessonMethod> tests =
        assignment.lessons().stream().filter(test -> testIds.contains(test.id())).toList();
    Grader grader = new Grader(solution, new RunOptions(2, null, false));
    // Shortening takes time, but the searches for these causes need it.
    boolean shortens = testIds.equals("B19") || lab.equals("D");
    Grading grading =
        shortens
            ? grader.grade(tests, GradingListener.SILENT)
            : grader.score(tests, new GradingListener() {});
    return new Graded(grading, new CodeLines(solution.sources()));
  }

  @ParameterizedTest
  @CsvSource({
    "a-winner-decides-own-vote, A, B19, PaxosPeer.java:92, 92 | in.decided = in.vote.v();",
    "a-adopts-last-promise, A, B14, PaxosPeer.java:70, 70 | if (r.na() > best)",
    "a-forgets-one-too-many, A, F01 G07, PaxosPeer.java:133, 133 | instances.headMap",
    "a-decision-counts-as-done, A, F01 F04 F09, PaxosPeer.java:177, 177 | doneSeqs[me] = Math",
    "d-restored-instances-share-object, D, P06 P07 P12, PaxosPeer.java:51, 51 | in.vote ="
  })
  void bugIsOneProblemWhoseLineIsQuotedIfHintsAllow(
      String folder, String lab, String testIds, String line, String quote) {
    Graded graded = grade(folder, lab, testIds);

    assertThat(graded.grading().mistakes())
        .singleElement()
        .satisfies(bug -> assertThat(bug.finding().line()).asString().endsWith(line));
    assertThat(graded.explanation(Hints.FULL)).contains(quote).doesNotContain("lacks the decision");
    assertThat(graded.explanation(Hints.RULE)).contains(line).doesNotContain(quote);
    assertThat(graded.explanation(Hints.NONE)).doesNotContain(".java", quote);
  }

  @ParameterizedTest
  @CsvSource({
    "b-get-locks-twice, B, K01 K04, KvServer.java:70",
    "raft-mismatch-counts-as-failure, raft, T26, RaftServer.java:182"
  })
  void stallWithoutACauseSaysWhereItWaitsButBlamesNoLine(
      String folder, String lab, String testIds, String waitingLine) {
    Graded graded = grade(folder, lab, testIds);

    assertThat(graded.grading().mistakes())
        .singleElement()
        .satisfies(bug -> assertThat(bug.line(Hints.FULL)).isEmpty());
    assertThat(graded.explanation(Hints.FULL)).contains(waitingLine).doesNotContain(" | ");
    assertThat(graded.explanation(Hints.FULL).lines()).hasSizeLessThan(35);
    assertThat(graded.explanation(Hints.NONE)).doesNotContain(".java");
  }

  @Test
  void runThatEndsEarlyClaimsNoNumberOfPeersAndNoLostState() {
    // The test waits for 4 of 5 peers, and the acceptor still has its state.
    assertThat(oneLine(grade("a-decided-acceptor-rejects", "A", "D06").explanation(Hints.FULL)))
        .contains("stopped the run early", "205 | ")
        .doesNotContain("needed", "is lost");
  }

  @Test
  void valueThatCameAfterItsInstanceWasForgottenIsReportedAsLate() {
    assertThat(oneLine(grade("a-recreates-forgotten-instance", "A", "F14").explanation(Hints.FULL)))
        .contains("came late")
        .doesNotContain("left this value");
  }

  @ParameterizedTest
  @CsvSource({"F18, done-honest", "F21, min-bound"})
  void peerThatTakesADecisionForDoneIsUnsafe(String testId, String rule) {
    assertThat(grade("a-decision-counts-as-done", "A", testId).grading().safety().violatedRules())
        .contains(rule);
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\s+", " ");
  }

  @Test
  void livelockAsksAboutBackoffAndContrastsNoReplies() {
    assertThat(grade("a-retries-without-pause", "A", "B01").explanation(Hints.FULL))
        .contains("back off")
        .doesNotContain("← promised");
  }

  @Test
  void callThatLedToNothingIsTheStepAlthoughTheReportQuotesAnEarlierOne() {
    Mistake bug =
        shortened(
            SolutionFinder.find(
                ROOT.resolve("tests/src/test/buggy/a-decision-counts-as-done").toString(), ROOT),
            "F24");

    SeenValues seen = bug.finding().facts().seen();
    assertThat(bug.told().events().get(seen.event())).isInstanceOf(TraceEvent.Done.class);
    assertThat(seen.readings())
        .singleElement()
        .satisfies(reading -> assertThat(reading.text()).contains("doneSeqs[me] = 0"));
    assertThat(seen.changes())
        .singleElement()
        .satisfies(change -> assertThat(change.line()).hasToString("PaxosPeer.java:177"));
  }

  @Test
  void proposerThatGaveUpShowsTheStepInWhichItsLoopEnded() {
    Mistake bug =
        shortened(GoodPeer.but("int round = 1; !over(seq);", "int round = 1; round < 2;"), "A03");

    assertThat(bug.finding().facts().seen().readings())
        .anyMatch(reading -> reading.isKey() && reading.text().contains("round = 2"));
    assertThat(bug.notes(_ -> Optional.empty()))
        .singleElement()
        .asString()
        .contains("Competing proposers");
  }

  @Test
  void firstScreenOfAnotherBugInA03HasValuesButNoAdviceToRetry() {
    Solution overflows = GoodPeer.but("100 * Math.min(round, 8)", "-round");
    Grading grading = grade(overflows, "A03");

    String screen =
        new Report(Palette.PLAIN, new RunAgain(ROOT, ROOT, "skeleton"), _ -> Optional.empty())
            .everything(grading);

    assertThat(screen).contains("round = 1").doesNotContain("Competing proposers");
  }

  private static Grading grade(Solution solution, String testId) {
    List<LessonMethod> tests =
        Part.A.lessons().stream().filter(test -> test.id().equals(testId)).toList();
    return new Grader(solution, RunOptions.defaults()).grade(tests, GradingListener.SILENT);
  }

  private static Mistake shortened(Solution solution, String testId) {
    return grade(solution, testId).mistakes().getFirst();
  }
}
