package paxoslab.report;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.report.Runs.failed;
import static paxoslab.report.Runs.finding;
import static paxoslab.report.Runs.grading;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import paxoslab.diagnose.Hints;
import paxoslab.runner.LessonResult;
import paxoslab.store.Part;
import paxoslab.trace.Finding;

/** When a report suggests that the cause is in the student's Paxos. */
class BaseComparisonTest {
  private static final String NOTE = "--base reference";
  private static final Path ROOT = Path.of("/lab");
  private static final Finding WRONG_READ = finding("kv-linearizable", "Wrong.", "KvServer.java:3");

  private static LessonResult fails(int testIndex, Finding finding) {
    return failed(Part.B.lessons().get(testIndex), finding);
  }

  private static Report report(BaseComparison comparison, LessonResult... results) {
    Stream.of(results).forEach(comparison::add);
    RunAgain commands = new RunAgain(ROOT, ROOT, "skeleton");
    return new Report(
        Palette.PLAIN,
        commands,
        _ -> Optional.empty(),
        Hints.FULL,
        CodeLines.NONE,
        comparison::note);
  }

  @Test
  void allOfAProblemsTestsMustPassOnTheReference() {
    LessonResult[] results = {fails(0, WRONG_READ), fails(1, WRONG_READ)};
    BaseComparison allPass = new BaseComparison(_ -> true);
    BaseComparison firstPasses = new BaseComparison(results[0].lesson()::equals);

    assertThat(report(allPass, results).text(grading(results))).contains(NOTE);
    assertThat(report(firstPasses, results).text(grading(results))).doesNotContain(NOTE);
  }

  @Test
  void provedCauseLeavesNoDoubtAboutTheBase() {
    LessonResult proved = fails(0, WRONG_READ.proved());

    assertThat(report(new BaseComparison(_ -> true), proved).text(grading(proved)))
        .doesNotContain(NOTE);
  }

  @Test
  void nothingIsSaidBeforeTheProblemsOtherTestsAreKnown() {
    LessonResult first = fails(0, WRONG_READ);
    Report report = report(new BaseComparison(_ -> true), first);

    assertThat(report.early(first, /* isFirst= */ true)).doesNotContain(NOTE);
    assertThat(report.steps(first).toString()).doesNotContain(NOTE);
    assertThat(report.text(grading(first))).contains(NOTE);
  }
}
