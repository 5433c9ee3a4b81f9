package paxoslab.cli.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.FileErrors;
import paxoslab.cli.common.LabCommand;
import paxoslab.cli.common.ReportOption;
import paxoslab.cli.common.SandboxOption;
import paxoslab.cli.common.StoredRuns;
import paxoslab.debug.DebugException;
import paxoslab.debug.FailureInspector;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Hints;
import paxoslab.report.Shell;
import paxoslab.report.WhyFile;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SolutionName;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code ./lab why}, which prints the detailed explanations that the last {@code ./lab
 * test} saved in a {@link WhyFile}. Once all hints have been shown, it replays the failed run for
 * the values that the failing code saw, unless the explanation has them, or with {@code --code} for
 * the lines that ran there.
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

  @Mixin private SandboxOption sandbox = new SandboxOption();

  @Mixin private ReportOption reportOption = new ReportOption();

  @Override
  public Integer call() throws IOException {
    StoredRuns runs = reportOption.storedRuns(root());
    runs.requireReport();
    WhyFile file = runs.report();
    Optional<String> incompleteNotice = file.incompleteNotice();
    String text = problem.isEmpty() ? file.fullReport().orElseThrow() : explainProblem(runs);
    String shown = palette().adapted(text); // Removes the saved colours if the output has none.
    print(incompleteNotice.map(reason -> reason + "\n\n" + shown.stripLeading()).orElse(shown));
    if (file.tested().filter(this::hasChanged).isPresent()) {
      print(palette().strong("Your code has changed since this run. Run the tests again.") + "\n");
    }
    return ExitStatus.PASSED;
  }

  private String explainProblem(StoredRuns runs) throws IOException {
    Optional<String> test = runs.report().testOf(problem);
    if (test.isEmpty()) {
      throw runs.noSuchProblem(problem);
    }
    return runs.report()
        .revealNextHint(problem, (hints, trace) -> describeFailingStep(hints, trace, test.get()))
        .orElseThrow();
  }

  /**
   * Replays a trace with the solution that it names, and returns what follows the explanation: the
   * code that ran at the failure, or the values that this code saw if the explanation lacks them.
   */
  private String describeFailingStep(String explanation, Path file, String testId) {
    try {
      Trace whole = TraceReader.read(file).trace();
      int freeRows = Explanation.MAX_LINES - (int) explanation.lines().count();
      boolean needsValues =
          whole.failure().filter(failure -> failure.facts().seen() == null).isPresent();
      if (!showCode && (!needsValues || freeRows <= 0)) {
        return "";
      }
      Trace trace =
          showCode
              ? FailureInspector.upToTheViolation(whole)
              : FailureInspector.partForValues(whole);
      if (trace.length() > FailureInspector.MAX_EVENTS) {
        return "\nThe failing step is not shown, because the run takes long to replay.\n";
      }
      Debuggers.Options asRecorded =
          new Debuggers.Options(
              /* solution= */ null, /* base= */ null, /* child= */ false, Hints.FULL);
      String command = "./lab vars " + Shell.ofProcess().path(testId) + sandbox.suffix();
      WhyReport report =
          new WhyReport(trace, Debuggers.open(trace, asRecorded, sandbox.policy(root())), command);
      if (!showCode) {
        return report.seenValues(freeRows);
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
}
