package paxoslab.cli.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.FileErrors;
import paxoslab.cli.common.LabCommand;
import paxoslab.cli.common.LessonChoice;
import paxoslab.cli.common.SandboxOption;
import paxoslab.cli.common.UserError;
import paxoslab.debug.DebugException;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Hints;
import paxoslab.report.ScoredBug;
import paxoslab.report.Shell;
import paxoslab.report.WhyFile;
import paxoslab.runner.ExplorationTests;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SolutionName;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceReader;
import paxoslab.util.Phrases;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code ./lab why}, which prints the detailed explanations that the last {@code ./lab
 * test} saved in a {@link WhyFile}. Once all hints have been shown, it replays the failed run to
 * list the last changes of the fields that were read at the failure, or with {@code --code} the
 * lines that ran there.
 *
 * <p>Hints are revealed gradually: each request for the same problem shows one more.
 */
@Command(
    name = "why",
    description = "Explain a problem that the last test run found.",
    footer = {
      "",
      "Examples:",
      "  ./lab why 1          the first problem: the rule, your line, a short run",
      "  ./lab why 1 --code   also your code that ran there, with its variables",
      "  ./lab why B05        the failure of test B05; its method name works too",
      "  ./lab why            all problems and warnings",
      "",
      "Exit status: 0 success, 2 there is no such problem, or no report yet."
    })
public final class WhyCommand extends LabCommand {
  /**
   * The longest run that is replayed. Showing the code takes two replays, which is slow for long
   * runs.
   */
  private static final int MAX_REPLAYED_EVENTS = 30_000;

  private static final int MAX_CHANGES = 8;

  /** The problem to explain; empty for the whole report. */
  @Parameters(
      arity = "0..1",
      paramLabel = "PROBLEM",
      description = "Its number in the report, or the id or method name of a test that it fails.")
  private String problem = "";

  @Option(
      names = "--code",
      description = "Also list the lines that ran at the failure, with their variables.")
  private boolean showCode;

  /** Set by {@code ./lab test --watch}, which keeps its report in a separate file. */
  @Option(names = "--report", hidden = true, description = "The report of one --watch.")
  private @Nullable Path reportFile;

  @Mixin private SandboxOption sandbox = new SandboxOption();

  @Override
  public Integer call() throws IOException {
    WhyFile file = reportFile == null ? WhyFile.in(output()) : new WhyFile(reportFile);
    // Which tests the report covers, and whether they are still running.
    WhyFile.Extent extent =
        file.extent()
            .orElseThrow(() ->
                new UserError(
                    "there is no report; ./lab test writes one as soon as your code compiles"));
    String fullReport = file.fullReport().orElse("");
    if (fullReport.isEmpty()) {
      throw new UserError(
          extent.isRunning()
              ? "the tests are still running, and have reported no problem yet"
              : "the last grading was interrupted before it reported anything");
    }
    Optional<String> incompleteNotice = file.incompleteNotice();
    boolean hasProblems = file.hasProblems();
    String text =
        problem.isEmpty()
            ? fullReport
            : file.revealNextHint(problem, this::describeFailingStep)
                .orElseThrow(() -> noSuchProblem(hasProblems, extent));
    String shown = palette().adapted(text); // Removes the saved colours if the output has none.
    print(incompleteNotice.map(reason -> reason + "\n\n" + shown.stripLeading()).orElse(shown));
    if (file.tested().filter(this::hasChanged).isPresent()) {
      print(palette().strong("Your code has changed since this run. Run the tests again.") + "\n");
    }
    return ExitStatus.PASSED;
  }

  /**
   * Replays a trace with the solution that it names, and returns what follows the explanation: the
   * code that ran at the failure, or the last changes of the fields that this code read.
   */
  private String describeFailingStep(String explanation, Path file) {
    try {
      Trace whole = TraceReader.read(file).trace();
      Trace trace = !showCode && stallsEarly(whole) ? beginning(whole) : upToTheViolation(whole);
      int rows = rowsForChanges(explanation, trace);
      if (!showCode && rows <= 0) {
        return "";
      }
      if (trace.length() > MAX_REPLAYED_EVENTS) {
        return "\nThe failing step is not shown, because the run takes long to replay.\n";
      }
      Debuggers.Options asRecorded =
          new Debuggers.Options(
              /* solution= */ null, /* base= */ null, /* child= */ false, Hints.FULL);
      String command =
          "./lab vars " + Shell.ofProcess().path(surroundings().named(file)) + sandbox.suffix();
      WhyReport report =
          new WhyReport(trace, Debuggers.open(trace, asRecorded, sandbox.policy(root())), command);
      if (!showCode) {
        return report.recentChanges(rows);
      }
      String step = report.explainFailingStep();
      return step.isEmpty() ? "\nNo single step of your code shows this failure.\n" : step;
    } catch (DebugException e) {
      return "\n" + DebuggerLayout.wrap("The failing step is not shown. ", "", e.notice().text());
    } catch (IOException e) {
      return "\n"
          + DebuggerLayout.wrap("The failing step is not shown: ", "", FileErrors.describe(e));
    }
  }

  /** The rows that are left below an explanation. For a symptom they replace the line. */
  private static int rowsForChanges(String explanation, Trace trace) {
    int free = Explanation.MAX_LINES - (int) explanation.lines().count() - 1;
    boolean isSymptom =
        trace.failure().filter(failure -> Explanation.isSymptom(failure, trace)).isPresent();
    return Math.min(MAX_CHANGES, isSymptom ? Math.max(Explanation.MIN_CHANGES, free) : free);
  }

  /**
   * Cuts a long run down to {@link #MAX_REPLAYED_EVENTS}, provided that the violation and all its
   * evidence lie within them.
   */
  static Trace upToTheViolation(Trace run) {
    boolean violationIsEarly =
        run.failure()
            .filter(failure -> failure.at() != TraceEvent.NONE)
            .map(failure -> failure.evidence().stream().reduce(failure.at(), Math::max))
            .filter(lastCitedEvent -> lastCitedEvent < MAX_REPLAYED_EVENTS)
            .isPresent();
    return violationIsEarly ? beginning(run) : run;
  }

  /** True if the wait that never ends begins within the events that are replayed. */
  private static boolean stallsEarly(Trace run) {
    return run.failure()
        .filter(Finding::isStall)
        .flatMap(failure -> failure.evidence().stream().min(Integer::compare))
        .filter(firstCitedEvent -> firstCitedEvent < MAX_REPLAYED_EVENTS)
        .isPresent();
  }

  private static Trace beginning(Trace run) {
    return run.length() > MAX_REPLAYED_EVENTS
        ? new Trace(
            run.header(),
            run.choices(),
            run.events().subList(0, MAX_REPLAYED_EVENTS),
            run.findings())
        : run;
  }

  /** True if the sources were edited or deleted since they were tested. */
  private boolean hasChanged(WhyFile.TestedSolution tested) {
    SolutionName name = SolutionName.parse(tested.solution());
    try {
      Assignment lab = Assignment.ofRecordedName(tested.lab(), root());
      boolean usedOwnConsensus = name.base() == null;
      Sources currentSources = lab.sources(name.servers(), usedOwnConsensus, root());
      boolean checksumMatches = SolutionFinder.wereIn(currentSources, tested.sha256(), root());
      return !checksumMatches;
    } catch (SolutionException _) {
      return true;
    }
  }

  /** Returns an error that says why the report has no entry for the requested problem. */
  private UserError noSuchProblem(boolean hasProblems, WhyFile.Extent extent) {
    if (ExplorationTests.isExplorationId(problem.toLowerCase(Locale.ROOT))) {
      return new UserError(
          "./lab explore made that run, and prints its whole report; ./lab view shows the run");
    }
    if (extent.isRunning()) {
      return new UserError(
          "the tests are still running, and have not reported " + problem + " yet");
    }
    if (Character.isDigit(problem.charAt(0))) {
      return new UserError(
          "there is no problem "
              + problem
              + "; "
              + (hasProblems ? "./lab why lists all" : describePassedTests(extent)));
    }
    List<LessonMethod> matches = LessonChoice.of(root(), List.of(problem)); // rejects an unknown id
    if (matches.size() > 1) {
      return new UserError(
          problem + " stands for several tests; name one, such as " + matches.getFirst().id());
    }
    boolean notRun = !extent.ran().contains(matches.getFirst().id());
    return new UserError(
        "%s %s in the last grading; ./lab test --only %1$s runs it"
            .formatted(problem, notRun ? "didn't run" : "didn't fail"));
  }

  private static String describePassedTests(WhyFile.Extent extent) {
    return "the last grading ran %s, which passed: %s"
        .formatted(
            Phrases.count(extent.ran().size(), "test"), ScoredBug.formatTestIds(extent.ran()));
  }
}
