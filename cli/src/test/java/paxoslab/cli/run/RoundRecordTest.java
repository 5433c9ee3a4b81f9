package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.Surroundings;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.report.Grading;
import paxoslab.report.Palette;
import paxoslab.report.Report;
import paxoslab.report.RunAgain;
import paxoslab.report.Tiny;
import paxoslab.report.TraceFolder;
import paxoslab.report.WhyFile;
import paxoslab.runner.FailureBudget;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/** The user presses Ctrl-C while tests are running, and then runs {@code ./lab why}. */
class RoundRecordTest {
  @TempDir private Path root;
  private final StringWriter err = new StringWriter();
  private final Solution peer = GoodPeer.solution();
  private WhyFile file;
  private Lab lab;

  @BeforeEach
  void beginAGrading() throws IOException {
    file = WhyFile.in(TraceFolder.of(root));
    file.begin();
    lab = new Lab(root);
  }

  private RoundRecord newRecord() {
    Report report =
        new Report(new Palette(true), new RunAgain(root, root, "skeleton"), _ -> Optional.empty());
    PrintWriter screen = new PrintWriter(err);
    Surroundings surroundings =
        new Surroundings(root, root, screen, screen, false, false, Map.of(), List.of());
    List<LessonMethod> tests =
        Collections.nCopies(104, LessonMethod.in(List.of(Tiny.class)).get(1));
    return new RoundRecord(
        List.of(file),
        peer,
        tests,
        RunOptions.defaults(),
        FailureBudget.unlimited(),
        Grading.NO_LIMITS,
        report,
        surroundings);
  }

  private LessonResult runFailingTest() {
    // It expects that nothing is decided.
    LessonMethod test = LessonMethod.in(List.of(Tiny.class)).get(1);
    try (CarrierPool pool = new CarrierPool()) {
      return new LessonRunner(peer, pool).run(test, new RunOptions(1, null, false));
    }
  }

  @Test
  void afterAnInterruptWhyExplainsTheTestsThatRan() {
    LessonResult failed = runFailingTest();
    try (RoundRecord report = newRecord()) {
      report.describe(report.add(failed));
      report.interrupted();
    }
    assertThat(err.toString()).contains("interrupted after 1 of 104 tests; ./lab why reports");
    assertThat(lab.run("why")).isZero();
    assertThat(lab.out())
        .startsWith("Only 1 of 104 tests ran")
        .contains("103 not run", "fails " + failed.lesson().id())
        .doesNotContain("Total", "points", "\033");
    assertThat(lab.run("why", "1")).isZero();
    assertThat(lab.out()).contains("1 of 104", "What broke").doesNotContain("\033");
    assertThat(lab.out().lines().findFirst().orElseThrow()).doesNotContain(failed.lesson().id());
    assertThat(lab.run("why", "G01")).isEqualTo(ExitStatus.CANNOT_RUN);
    assertThat(lab.err()).contains("G01 didn't run");
  }

  @Test
  void whyExplainsTheFirstFailureWhileTheOtherTestsRun() throws IOException {
    try (RoundRecord report = newRecord()) {
      assertThat(lab.run("why", "1")).isEqualTo(ExitStatus.CANNOT_RUN);
      assertThat(lab.err()).contains("still running");

      report.describe(report.add(runFailingTest()));
      report.saveInterim();

      assertThat(lab.run("why", "1")).isZero();
      assertThat(lab.out()).contains("still running", "What broke");
      assertThat(report.grading().isComplete()).isFalse();
    }
  }

  @Test
  void longRunOfAKnownBugIsLeftToACommandThatWhyNames() throws IOException {
    LessonResult failed = runFailingTest();
    Trace run = failed.told().orElseThrow();
    List<TraceEvent> events = new ArrayList<>(run.events());
    while (events.size() < 20_000) {
      events.add(new TraceEvent.Caption(events.size(), events.getLast().t(), "idle"));
    }
    SeedRun longRun =
        new SeedRun(
            new Trace(run.header(), run.choices(), events, run.findings()), events.size(), 0);
    try (RoundRecord report = newRecord()) {
      report.describe(report.add(failed));
      LessonResult saved = report.add(new LessonResult(failed.lesson(), List.of(longRun)));
      assertThat(saved.told().orElseThrow().events()).as("events to write").isEmpty();
      report.describe(saved);
      report.saveFinal();
    }

    assertThat(lab.run("why", failed.lesson().id())).isZero();
    assertThat(lab.out())
        .contains("./lab test --only " + failed.lesson().id())
        .doesNotContain("What broke");
    assertThat(lab.run("why", "1")).isZero();
    assertThat(lab.out()).contains("What broke");
  }

  @Test
  void whyReportsAnInterruptBeforeTheFirstResult() throws IOException {
    try (RoundRecord report = newRecord()) {
      report.saveFinal();
      assertThat(report.grading().allPassed()).isFalse();
    }
    assertThat(lab.run("why")).isEqualTo(ExitStatus.CANNOT_RUN);
    assertThat(lab.err()).contains("the last grading was interrupted before");
  }

  @Test
  void interruptAfterCloseWritesNothing() throws IOException {
    RoundRecord report = newRecord();
    report.describe(report.add(runFailingTest()));
    report.close();
    report.interrupted();
    assertThat(file.fullReport()).hasValue("");
    assertThat(err.toString()).isEmpty();
  }
}
