package paxoslab.report;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.report.Runs.failed;
import static paxoslab.report.Runs.finding;
import static paxoslab.report.Runs.grading;
import static paxoslab.report.Runs.lesson;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.explore.ShrinkResult;
import paxoslab.rules.Cause;
import paxoslab.runner.LessonResult;
import paxoslab.trace.Finding;

/** Which problem comes first, and which of its tests the report describes. */
class ProblemOrderTest {
  private static final Finding DETECTED = finding("promise-kept", "Detected.", "P.java:1");
  private static final Finding PROVED = finding("stable", "Proved.", "P.java:2").proved();
  private static final Finding STALL =
      finding("kv-progress", "It sleeps.", "S.java:3").because(Cause.SERVER_SILENT);
  private static final Finding DIAGNOSED =
      finding("kv-progress", "It repeats.", "S.java:4").because(Cause.PROPOSED_IN_MANY);

  /** The id's letter is the topic. */
  private static LessonResult fails(String id, Finding finding) {
    return failed(lesson(id, id.substring(0, 1), id.charAt(0)), finding);
  }

  private static LessonResult shortened(LessonResult result) {
    ShrinkResult shortest = new ShrinkResult(result.told().orElseThrow(), 1, true);
    return new LessonResult(result.lesson(), result.runs(), shortest);
  }

  private static Grading announced(String id, int notRun, LessonResult... results) {
    return new Grading(
        "skeleton",
        "abc",
        List.of(results),
        notRun,
        /* lacksSeeds= */ false,
        List.of(id),
        false,
        Grading.NO_LIMITS);
  }

  private static List<String> describedTests(Grading grading) {
    return grading.mistakes().stream().map(bug -> bug.first().lesson().id()).toList();
  }

  @Test
  void provedCauseComesFirstThenAShortenedRunThenTheCost() {
    Grading grading =
        grading(
            fails("K01", DETECTED),
            fails("K02", DETECTED),
            shortened(fails("K03", finding("agreement", "Short.", "P.java:9"))),
            fails("K04", PROVED));

    assertThat(describedTests(grading)).containsExactly("K04", "K03", "K01");
  }

  @Test
  void diagnosedStallComesBeforeAMereSymptom() {
    Grading grading =
        grading(shortened(fails("K01", STALL)), fails("K02", STALL), fails("K03", DIAGNOSED));

    assertThat(describedTests(grading)).containsExactly("K03", "K01");
  }

  @Test
  void earlierTopicComesFirstHoweverWellALaterOneIsExplained() {
    assertThat(describedTests(grading(fails("K01", STALL), fails("L01", PROVED))))
        .containsExactly("K01", "L01");
  }

  @Test
  void safetyViolationComesBeforeABetterExplainedStallOfItsTopic() {
    Finding stall = DIAGNOSED.with(DIAGNOSED.facts().withWaited(1)).proved();
    Finding stallAfterViolation =
        finding("min-progress", "It lies.", "P.java:7")
            .causedBy(finding("done-honest", "Lie.", "P.java:7"));
    Finding waste = finding("rpc-budget", "Too many.", "P.java:8");

    assertThat(describedTests(grading(fails("K01", stall), fails("K02", DETECTED))))
        .containsExactly("K02", "K01");
    assertThat(describedTests(grading(fails("K01", stall), fails("K02", stallAfterViolation))))
        .containsExactly("K02", "K01");
    assertThat(describedTests(grading(fails("K01", stall), fails("K02", waste))))
        .containsExactly("K01", "K02");
    assertThat(describedTests(grading(fails("K01", stall), fails("L01", DETECTED))))
        .containsExactly("K01", "L01");
  }

  @Test
  void bestExplainedTestDescribesItsProblem() {
    LessonResult plain = fails("K01", DETECTED);
    LessonResult shortRun = shortened(fails("K02", DETECTED));

    assertThat(describedTests(grading(plain, shortRun))).containsExactly("K02");
    assertThat(describedTests(grading(plain, shortRun, fails("K03", DETECTED.proved()))))
        .containsExactly("K03");
  }

  @Test
  void announcedFailureStaysFirstOnlyWhileTestsAreMissing() {
    LessonResult[] results = {fails("K01", STALL), fails("K02", PROVED)};

    assertThat(describedTests(announced("K01", 1, results))).containsExactly("K01", "K02");
    assertThat(describedTests(announced("K01", 0, results))).containsExactly("K02", "K01");
  }

  @Test
  void announcedTestWithoutEventsDoesNotDescribeItsProblem() {
    LessonResult withoutEvents = Grader.withTrace(fails("B03", DETECTED), null);

    assertThat(describedTests(announced("B03", 1, fails("A03", DETECTED), withoutEvents)))
        .containsExactly("A03");
  }
}
