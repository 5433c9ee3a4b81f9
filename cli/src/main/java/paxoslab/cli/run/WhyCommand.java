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
import paxoslab.cli.common.UserError;
import paxoslab.debug.DebugException;
import paxoslab.diagnose.Hints;
import paxoslab.report.ScoredBug;
import paxoslab.report.Shell;
import paxoslab.report.WhyFile;
import paxoslab.runner.AnyOperations;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SolutionName;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.store.Part;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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
  /** The most events in a run whose failing step is shown, which takes two replays. */
  private static final int LONGEST_REPLAYED = 30_000;

  @Parameters(
      arity = "0..1",
      paramLabel = "PROBLEM",
      description = "Its number in the report, or the id or method name of a test that it fails.")
  private String mistake = "";

  @Option(
      names = "--code",
      description = "Also list the lines that ran at the failure, with their variables.")
  private boolean code;

  @Option(names = "--report", hidden = true, description = "The report of one --watch.")
  private @Nullable Path report;

  @Override
  public Integer call() throws IOException {
    WhyFile file = report == null ? WhyFile.in(output()) : new WhyFile(report);
    WhyFile.Extent extent = file.extent().orElse(null);
    String everything =
        file.everything()
            .orElseThrow(
                () ->
                    new UserError(
                        "there is no report; ./lab test writes one as soon as your code compiles"));
    if (everything.isEmpty()) {
      throw new UserError(
          extent != null && extent.isRunning()
              ? "the tests are still running, and have reported no problem yet"
              : "the last grading was interrupted before it reported anything");
    }
    Optional<String> notice = file.notice();
    boolean failed = file.hasMistakes();
    String text =
        mistake.isEmpty()
            ? everything
            : file.next(mistake, code ? this::failingStep : this::offer)
                .orElseThrow(() -> unknown(failed, extent));
    String shown = palette().adapted(text);
    print(
        notice
            .map(reason -> reason + (mistake.isEmpty() ? "\n\n" : " ") + shown.stripLeading())
            .orElse(shown));
    if (file.tested().filter(this::hasChanged).isPresent()) {
      print(palette().strong("Your code has changed since this run. Run the tests again.") + "\n");
    }
    return ExitStatus.PASSED;
  }

  private String offer(Path trace) {
    return "  Your code       ./lab why %s --code\n".formatted(Shell.ofProcess().path(mistake));
  }

  /** The trace names the code, so a submission runs in the sandbox, as it may have in the test. */
  private String failingStep(Path file) {
    try {
      Trace trace = upToTheViolation(TraceReader.read(file).trace());
      if (trace.length() > LONGEST_REPLAYED) {
        return "\nThe failing step is not shown, because the run takes long to replay.\n";
      }
      Debuggers.Options asRecorded = new Debuggers.Options(null, null, false, Hints.FULL);
      String command = "./lab vars " + Shell.ofProcess().path(surroundings().named(file));
      String step =
          new VarsReport(trace, Debuggers.open(trace, asRecorded, root()), false, command)
              .failingStep();
      return step.isEmpty() ? "\nNo single step of your code shows this failure.\n" : step;
    } catch (DebugException e) {
      return "\n" + StepText.wrap("The failing step is not shown. ", "", e.notice().text());
    } catch (IOException e) {
      return "\n" + StepText.wrap("The failing step is not shown: ", "", FileErrors.inWords(e));
    }
  }

  /** The beginning of a long run, if it has all of the violation; else the whole run. */
  static Trace upToTheViolation(Trace run) {
    boolean early =
        run.failure()
            .filter(failure -> failure.at() != TraceEvent.NONE)
            .map(failure -> failure.evidence().stream().reduce(failure.at(), Math::max))
            .filter(last -> last < LONGEST_REPLAYED)
            .isPresent();
    return early && run.length() > LONGEST_REPLAYED
        ? new Trace(
            run.header(), run.choices(), run.events().subList(0, LONGEST_REPLAYED), run.findings())
        : run;
  }

  /** True also if the sources are gone. */
  private boolean hasChanged(WhyFile.Tested tested) {
    SolutionName name = SolutionName.parse(tested.solution());
    try {
      Assignment lab = Assignment.of(tested.lab().isEmpty() ? Part.A.name() : tested.lab(), root());
      Sources now = lab.sources(name.servers(), name.base() == null, root());
      return !SolutionFinder.wereIn(now, tested.sha256(), root());
    } catch (SolutionException gone) {
      return true;
    }
  }

  private UserError unknown(boolean failed, WhyFile.@Nullable Extent extent) {
    if (AnyOperations.isExplored(mistake.toLowerCase(Locale.ROOT))) {
      return new UserError(
          "./lab explore made that run, and prints its whole report; ./lab view shows the run");
    }
    if (extent != null && extent.isRunning()) {
      return new UserError(
          "the tests are still running, and have not reported " + mistake + " yet");
    }
    if (Character.isDigit(mistake.charAt(0))) {
      return new UserError(
          "there is no problem "
              + mistake
              + "; "
              + (failed ? "./lab why lists all" : passedTests(extent)));
    }
    List<LessonMethod> named = LessonChoice.of(root(), List.of(mistake)); // rejects an unknown id
    if (named.size() > 1) {
      return new UserError(
          mistake + " stands for several tests; name one, such as " + named.get(0).id());
    }
    boolean notRun = extent != null && !extent.ran().contains(named.get(0).id());
    return new UserError(
        "%s %s in the last grading; ./lab test --only %1$s runs it"
            .formatted(mistake, notRun ? "didn't run" : "didn't fail"));
  }

  private static String passedTests(WhyFile.@Nullable Extent extent) {
    return extent == null
        ? "the last grading found none"
        : "the last grading ran %s, which passed: %s"
            .formatted(
                ScoredBug.counted(extent.ran().size(), "test"), ScoredBug.named(extent.ran()));
  }
}
