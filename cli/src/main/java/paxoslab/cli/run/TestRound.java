package paxoslab.cli.run;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Progress;
import paxoslab.cli.common.RootCommand;
import paxoslab.cli.common.Surroundings;
import paxoslab.cli.explore.ExtraSearch;
import paxoslab.cli.run.TestRequest.Output;
import paxoslab.cli.run.TestRequest.Stopping;
import paxoslab.host.CarrierPool;
import paxoslab.host.HostFactory;
import paxoslab.intake.LeftOut;
import paxoslab.report.BaseComparison;
import paxoslab.report.FailedTests;
import paxoslab.report.Grader;
import paxoslab.report.Grading;
import paxoslab.report.GradingListener;
import paxoslab.report.Palette;
import paxoslab.report.Report;
import paxoslab.report.ResultsFile;
import paxoslab.report.RunAgain;
import paxoslab.report.ScoredBug;
import paxoslab.rules.Rules;
import paxoslab.runner.ExplanationBudget;
import paxoslab.runner.FailureBudget;
import paxoslab.runner.FailureShortener;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.PeerOutput;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;

/**
 * One round of {@code ./lab test}: it compiles a solution, runs the selected tests, and prints the
 * report. The command normally has one round; with {@code --watch} it has one after each save.
 *
 * <p>The constructor compiles the solution for each selected lab, and orders the tests. {@link
 * #run} then passes the tests to a {@link Grader}. A {@link Listener} records each result as it
 * arrives, and shows the first failure while the other tests are still running. {@link RoundFiles}
 * writes the files.
 *
 * <p>A {@link LessonMethod} is a test, and an <i>own test</i> is one that the user wrote. A lab's
 * <i>base</i> is the consensus implementation that its servers run on, if they need one.
 */
final class TestRound {
  private static final int MAX_LISTED_FILES = 10;

  private static final String STOPPED_EARLY =
      "Stopped, because the failing runs take long. --keep-going runs all tests.\n";

  private final RootCommand rootCommand;
  private final Surroundings surroundings;
  private final TestRequest request;

  /** Receives messages for the user that are not part of the report. */
  private final Consumer<String> notices;

  private final RoundFiles files;

  /** Supplies the report's section on the text that the solution printed. */
  private final PeerOutput peerOutput = new PeerOutput();

  /**
   * Repeats failed tests on the reference base, to see whether the student's base may be the cause.
   */
  private final BaseComparison baseComparison = new BaseComparison(this::passesOnReference);

  private final BuiltLabs labs;

  /** The compiled solution of the first lab. The results are saved under its name and checksum. */
  private final Solution solution;

  private final Report report;

  /** The tests to run. Under {@code --watch}, those that failed last time come first. */
  private final List<LessonMethod> testsToRun;

  private final RunOptions options;
  private final FailureBudget failureBudget;

  /** The result whose run the report lists event by event; see {@link #shouldNarrate}. */
  private @Nullable LessonResult narratedResult;

  TestRound(RootCommand rootCommand, TestRequest request, Consumer<String> notices)
      throws IOException {
    this.rootCommand = rootCommand;
    this.surroundings = rootCommand.surroundings();
    this.request = request;
    this.notices = notices;
    files = new RoundFiles(surroundings, request);
    files.clearPreviousRound(); // First, so that a compile error leaves no stale report.
    labs = new BuiltLabs(request, surroundings.root(), notices, this::printLeftOutFiles);
    solution = labs.labOf(labs.tests().getFirst()).solution;
    report =
        new Report(
            surroundings.palette(),
            rerunCommandsWithBase(),
            files.traces()::traceOf,
            request.hints(),
            labs.sourceLines(),
            baseComparison::note);
    // For each test that failed last time, the seeds with which it failed.
    Map<LessonMethod, List<Long>> failedSeeds =
        request.onlyFailed() || request.isWatched()
            ? FailedTests.in(surroundings.output()).failedSeeds(labs.tests(), solution.name())
            : Map.of();
    testsToRun = chooseTests(List.copyOf(failedSeeds.keySet()));
    boolean repeatsSeeds = request.onlyFailed() && request.options().hasDefaultSeeds();
    options = repeatsSeeds ? request.options().including(failedSeeds) : request.options();
    // Reports send the user to a single test for its whole explanation.
    boolean mayStop = request.stopping() != Stopping.NEVER && testsToRun.size() > 1;
    failureBudget = mayStop ? FailureBudget.usual() : FailureBudget.unlimited();
  }

  /**
   * Returns only the tests that failed last time if the user asked for that; otherwise all, with
   * those first.
   */
  private List<LessonMethod> chooseTests(List<LessonMethod> failedLastTime) {
    if (!request.onlyFailed()) {
      return Stream.concat(failedLastTime.stream(), labs.tests().stream()).distinct().toList();
    } else if (failedLastTime.isEmpty()) {
      notices.accept("none of these tests failed last time, so all of them run");
      return labs.tests();
    }
    return failedLastTime;
  }

  /** Returns the command's exit status. A round that stopped early counts as failed. */
  int exitStatus(Grading grading) {
    return grading.passed() == testsToRun.size() ? ExitStatus.PASSED : ExitStatus.FAILED;
  }

  /**
   * Runs the tests, and prints the report unless the round is cancelled.
   *
   * @param cancelled polled before each run, possibly from several threads
   * @return the results of the tests that ran
   */
  Grading run(BooleanSupplier cancelled) throws IOException {
    RoundRecord results =
        new RoundRecord(
            files.beginWhyFiles(),
            solution,
            labs.tests(),
            options,
            failureBudget,
            request.unsafeLimits(),
            report,
            surroundings);
    Progress progress = new Progress(surroundings);
    Listener listener = new Listener(progress, results, cancelled);
    if (options.debugged()) {
      listener.show(RunOptions.DEBUGGER_NOTICE + "\n\n");
    }
    try (results;
        progress) {
      gradeAllLabs(listener);
    } finally {
      files.tryWrite(results::saveFinal);
    }
    Grading grading = results.grading();
    if (grading.isComplete() || !cancelled.getAsBoolean()) {
      if (request.isWatched() && listener.hasShownFailure) {
        WatchLoop.clearScreen(surroundings); // The report repeats that failure.
      } else if (listener.hasShownFailure) {
        listener.show(results.relateFirstFailure(grading));
      }
      print(grading.isComplete() ? saveAndFormat(grading) : report.text(grading));
    }
    if (failureBudget.isSpent() && !grading.isComplete() && !cancelled.getAsBoolean()) {
      print(STOPPED_EARLY);
    }
    files.rethrowFirstError();
    labs.throwIfIncomplete();
    return grading;
  }

  /**
   * Searches random runs for a few seconds, for bugs that the tests missed, if the lab supports
   * that.
   */
  void runExtraSearch() throws IOException {
    LessonMethod test = request.tests().getFirst();
    if (ExtraSearch.isAvailableFor(test) && !options.debugged()) {
      ExtraSearch search =
          new ExtraSearch(
              solution,
              surroundings.palette(),
              rerunCommands(),
              request.hints(),
              files.traces(),
              surroundings.output());
      try (Progress progress = new Progress(surroundings)) {
        print(search.run(test, report, ExtraSearch.startTimeBudget(), progress));
      }
    }
  }

  /** The command that runs some tests with this round's solution and base. */
  String commandFor(String selection) {
    return report.again().only(selection);
  }

  private void gradeAllLabs(Listener listener) {
    for (TestedLab lab : testsToRun.stream().map(labs::labOf).distinct().toList()) {
      gradeLab(lab, listener);
    }
  }

  private void gradeLab(TestedLab lab, Listener listener) {
    List<LessonMethod> tests = testsToRun.stream().filter(test -> labs.labOf(test) == lab).toList();
    try (HostFactory hosts = lab.placement.hosts(lab.solution)) {
      new Grader(lab.solution, options, hosts)
          .grade(tests, listener, request.jobs(), lab.explanations);
    }
  }

  /** Saves the results of a round in which every selected test ran, and returns its report. */
  private String saveAndFormat(Grading grading) {
    String json = new ResultsFile(surroundings.root(), files.traces()::traceOf).json(grading);
    // A note on the points lost since the previous round, if any.
    String lostPointsNote = request.isGraded() ? files.saveResults(grading, json, options) : "";
    if (request.isJson()) {
      return json;
    }
    String narration = narratedResult == null ? "" : report.story(narratedResult);
    if (!grading.allPassed()) {
      return narration + report.text(grading, lostPointsNote + peerOutputSection().stripLeading());
    }
    String summary = report.text(grading);
    // A narrated run is long, and only the end of the output stays on the screen.
    return narration.isEmpty()
        ? summary + peerOutputSection()
        : narration + peerOutputSection() + summary;
  }

  private String peerOutputSection() {
    if (options.debugged()) {
      return ""; // Each line was shown when it was printed.
    }
    // Only a single test's output needs a rerun, so the first lab is the right one.
    TestedLab lab = labs.labOf(testsToRun.getFirst());
    try (CarrierPool pool = new CarrierPool();
        HostFactory hosts = lab.placement.hosts(lab.solution)) {
      return peerOutput.text(
          _ -> new LessonRunner(lab.solution, pool, hosts), report.again()::only);
    }
  }

  private boolean passesOnReference(LessonMethod test) {
    return !options.debugged() && labs.labOf(test).passesOnReference(test, options);
  }

  /** Returns the builder of the commands that a report suggests for repeating or viewing a run. */
  private RunAgain rerunCommands() {
    return new RunAgain(surroundings.root(), surroundings.directory(), request.solution());
  }

  /**
   * As {@link #rerunCommands}, but the commands name the chosen base if all labs have the same one.
   */
  private RunAgain rerunCommandsWithBase() {
    List<@Nullable String> bases =
        request.labs().stream().map(TestRequest.LabTests::base).distinct().toList();
    String sharedBase = bases.size() == 1 ? bases.getFirst() : null;
    RunAgain commands =
        sharedBase == null ? rerunCommands() : rerunCommands().onPeersOf(sharedBase);
    return commands.under(request.sandbox());
  }

  private void print(String text) {
    surroundings.out().print(text);
    surroundings.out().flush();
  }

  /**
   * Lists the submitted files that the grader ignores, and those that it adjusted so that they
   * count, with the reasons.
   */
  private void printLeftOutFiles(List<LeftOut> leftOut) {
    PrintWriter out = request.isJson() ? surroundings.err() : surroundings.out();
    // Under --watch an editor is open, and its swap, lock and backup files are not worth listing.
    List<LeftOut> listed =
        leftOut.stream()
            .filter(file -> !request.isWatched() || SourceWatcher.isSource(file.path()))
            .toList();
    listed.stream()
        .limit(MAX_LISTED_FILES)
        .forEach(file -> out.println((file.counts() ? "note      " : "left out  ") + file));
    if (listed.size() > MAX_LISTED_FILES) {
      out.println("left out  and " + (listed.size() - MAX_LISTED_FILES) + " more");
    }
  }

  /**
   * Returns true if an own test ran alone, and either passed or failed one of its assertions. There
   * is then no violated invariant to explain, so the report shows the run itself.
   */
  private boolean shouldNarrate(LessonResult result) {
    return TestRequest.isOneOwnTest(request.tests())
        && (result.passed() || failedAssertion(result));
  }

  /** True if one of the test's assertions failed, which is reported as the rule {@code LESSON}. */
  private static boolean failedAssertion(LessonResult result) {
    return result
        .firstFailure()
        .flatMap(SeedRun::failure)
        .filter(violation -> violation.violates(Rules.LESSON))
        .isPresent();
  }

  /** Saves and shows each result as it arrives, and tells the grader when to stop early. */
  private final class Listener implements GradingListener {
    private final Progress progress;
    private final RoundRecord results;
    private final BooleanSupplier cancelled;
    private volatile boolean anyTestFailed;
    private int finishedTests;
    private boolean hasShownFailure;
    private boolean hasCurrentFailure;

    Listener(Progress progress, RoundRecord results, BooleanSupplier cancelled) {
      this.progress = progress;
      this.results = results;
      this.cancelled = cancelled;
    }

    @Override
    public void begins(LessonMethod test, int index, int total) {
      progress.begins(test, index, total);
      rootCommand.resultListener().begins(test);
    }

    /** Called on a parallel job's thread when it reaches a test ahead of {@link #begins}. */
    @Override
    public void reaches(LessonMethod test, int index, int total) {
      progress.begins(test, index, total);
    }

    /** Maven needs every result without delay, and {@code --watch} needs the first. */
    @Override
    public boolean isUrgent(LessonMethod test) {
      return request.output() == Output.MAVEN
          || (request.isWatched() && test == testsToRun.getFirst());
    }

    @Override
    public FailureBudget failureBudget() {
      return failureBudget;
    }

    @Override
    public boolean stops() {
      return (anyTestFailed && request.failFast()) || cancelled.getAsBoolean();
    }

    /**
     * Announces the first verdict under {@code --watch}, or the first failure, before the slow
     * search for an explanation.
     */
    @Override
    public void decided(LessonResult result) {
      String id = result.lesson().id();
      if (isFirstWatchedVerdict(result)) {
        Palette palette = surroundings.palette();
        show(result.passed() ? palette.good(id + " passes.") : palette.bad(id + " fails."));
        show("\n\n");
      } else if (mayAnnounceFailureOf(result)) {
        result
            .firstFailure()
            .flatMap(SeedRun::failure)
            .filter(FailureShortener::isShrinkable)
            .ifPresent(violation -> show(Progress.verdict(id, violation)));
      }
    }

    private boolean isFirstWatchedVerdict(LessonResult result) {
      boolean hasRun = !labs.labOf(result.lesson()).usesForbiddenCode();
      return request.isWatched() && finishedTests == 0 && hasRun;
    }

    /** True if a failure would be the first that the student should work on. */
    private boolean mayAnnounceFailureOf(LessonResult result) {
      boolean isFirstToFix = !hasCurrentFailure && (isCurrent(result) || request.failFast());
      return isFirstToFix && !request.isJson() && !options.debugged();
    }

    @Override
    public void ended(LessonResult result) {
      LessonResult saved = results.add(result);
      files.saveTraces(saved);
      if (ExplanationBudget.allowsRepeating(result)) {
        baseComparison.add(result);
      }
      // Present only for the round's first failure.
      Optional<String> firstFailureText = results.describe(saved);
      peerOutput.add(result);
      narratedResult = shouldNarrate(result) ? result : null;
      anyTestFailed |= !result.passed();
      hasCurrentFailure |= !result.passed() && isCurrent(result);
      finishedTests++;
      if (firstFailureText.isPresent() && willRunMoreTests()) {
        showEarly(firstFailureText.get());
      }
      rootCommand.resultListener().ended(result, labs.labOf(result.lesson()).solution, report);
    }

    private boolean willRunMoreTests() {
      return finishedTests < testsToRun.size() && !stops() && !failureBudget.isSpent();
    }

    /** False for a test that the student can't pass yet, if others were selected too. */
    private boolean isCurrent(LessonResult result) {
      return testsToRun.size() == 1 || !ScoredBug.needsSecondStep(result.lesson());
    }

    /** Shows a failure, and saves it for {@code ./lab why}, while the remaining tests run. */
    private void showEarly(String failure) {
      files.tryWrite(results::saveInterim);
      if (!request.isJson() && request.isGraded()) {
        show(failure + (request.isWatched() ? WatchLoop.WHILE_RUNNING : "") + "\n");
        hasShownFailure = true;
      }
    }

    private void show(String text) {
      progress.clear();
      rootCommand.resultListener().show(text, surroundings.err());
    }
  }
}
