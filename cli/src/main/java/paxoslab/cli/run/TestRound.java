package paxoslab.cli.run;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.child.ChildHosts;
import paxoslab.child.ChildLimits;
import paxoslab.child.Jail;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.FileErrors;
import paxoslab.cli.common.Progress;
import paxoslab.cli.common.RootCommand;
import paxoslab.cli.common.Surroundings;
import paxoslab.cli.explore.ExtraSearch;
import paxoslab.cli.run.TestRequest.Output;
import paxoslab.host.CarrierPool;
import paxoslab.host.Processors;
import paxoslab.host.StuckThreads;
import paxoslab.intake.LeftOut;
import paxoslab.os.HeldFiles;
import paxoslab.report.BaseComparison;
import paxoslab.report.CodeLines;
import paxoslab.report.FailedTests;
import paxoslab.report.Grader;
import paxoslab.report.Grading;
import paxoslab.report.GradingListener;
import paxoslab.report.LastPoints;
import paxoslab.report.LastResults;
import paxoslab.report.Palette;
import paxoslab.report.Report;
import paxoslab.report.ResultsFile;
import paxoslab.report.RunAgain;
import paxoslab.report.TraceFolder;
import paxoslab.report.WhyFile;
import paxoslab.rules.Rules;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.PeerOutput;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.runner.Shortener;
import paxoslab.solution.Solution;
import paxoslab.solution.Sources;

/** Compiles a solution, runs tests on it, and writes the report and its files. */
final class TestRound {
  private static final int MOST_LISTED = 10;

  /** Each stuck task takes 20 s to detect, and then slows down all later tests. */
  private static final int MOST_STUCK = 3;

  private final RootCommand lab;
  private final Surroundings surroundings;
  private final TestRequest request;
  private final Consumer<String> notices;
  private final TraceFolder traces;
  private final List<WhyFile> why = new ArrayList<>();
  private final LastResults last;
  private final PeerOutput printed = new PeerOutput();
  private final BaseComparison bases = new BaseComparison(this::passesOnReference);
  private final List<TestedLab> labs = new ArrayList<>();

  /** The first lab's solution, which names the round. */
  private final Solution solution;

  private final Report report;

  /** The tests to run, in the order in which to run them. */
  private final List<LessonMethod> order;

  private final RunOptions options;

  /** The first file that could not be written. */
  private @Nullable IOException unwritten;

  /** The user's own test, if it ran alone and only its run can explain the result. */
  private @Nullable LessonResult narrated;

  /** Compiles the solution. The previous report goes first, so that it can't outlive an error. */
  TestRound(RootCommand lab, TestRequest request, Consumer<String> notices) throws IOException {
    this.lab = lab;
    this.surroundings = lab.surroundings();
    this.request = request;
    this.notices = notices;
    traces = new TraceFolder(TraceFolder.of(surroundings.root()));
    last = new LastResults(surroundings.output().resolve("results.json"));
    if (request.isGraded()) {
      write(last::putAside);
    }
    if (!request.keepsReport()) {
      why.add(WhyFile.in(surroundings.output()));
    }
    if (isWatched()) {
      why.add(WatchLoop.report(surroundings));
    }
    why.forEach(file -> write(file::delete));
    Map<String, String> quoted = new HashMap<>();
    for (TestRequest.LabTests selected : request.labs()) {
      Sources sources =
          selected
              .assignment()
              .sources(request.solution(), selected.base() == null, surroundings.root());
      // Before it is compiled: a missing class may be in a file that doesn't count.
      list(sources.leftOut(), isJson() ? surroundings.err() : surroundings.out());
      labs.add(new TestedLab(request, selected, sources, surroundings.root(), notices));
      // A line can't be quoted if two labs have different files of its name.
      sources
          .quoted()
          .forEach(
              (file, text) ->
                  quoted.merge(file, text, (first, second) -> first.equals(second) ? first : ""));
    }
    solution = labs.get(0).solution;
    List<@Nullable String> chosenBases =
        request.labs().stream().map(TestRequest.LabTests::base).distinct().toList();
    String base = chosenBases.size() == 1 ? chosenBases.get(0) : null;
    report =
        new Report(
            surroundings.palette(),
            base == null ? again() : again().onPeersOf(base),
            traces::traceOf,
            request.hints(),
            new CodeLines(quoted),
            bases::note);
    Map<LessonMethod, List<Long>> failures =
        request.onlyFailed() || isWatched()
            ? FailedTests.in(surroundings.output()).among(request.tests(), solution.name())
            : Map.of();
    order = order(List.copyOf(failures.keySet()));
    boolean repeatsSeeds = request.onlyFailed() && request.options().hasDefaultSeeds();
    options = repeatsSeeds ? request.options().including(failures) : request.options();
  }

  private List<LessonMethod> order(List<LessonMethod> failures) {
    if (!request.onlyFailed()) {
      return Stream.concat(failures.stream(), request.tests().stream()).distinct().toList();
    } else if (failures.isEmpty()) {
      notices.accept("none of these tests failed last time, so all of them run");
      return request.tests();
    }
    return failures;
  }

  /** Success only if every test that was to run has passed. */
  int status(Grading grading) {
    return grading.passed() == order.size() ? ExitStatus.PASSED : ExitStatus.FAILED;
  }

  /**
   * Runs the tests, and prints the report unless the round is cancelled.
   *
   * @param cancelled is asked before each run, also by parallel jobs
   * @return the results of the tests that ran
   */
  Grading run(BooleanSupplier cancelled) throws IOException {
    why.forEach(file -> write(file::begin));
    RoundRecord soFar = new RoundRecord(why, solution, request.tests(), report, surroundings);
    Progress progress = new Progress(surroundings);
    Listener listener = new Listener(progress, soFar, cancelled);
    try (soFar;
        progress) {
      grade(listener);
    } finally {
      write(() -> soFar.save(false));
    }
    Grading grading = soFar.grading();
    if (grading.isComplete() || !cancelled.getAsBoolean()) {
      if (isWatched() && listener.hasShownFailure) {
        WatchLoop.clearScreen(surroundings); // The report repeats that failure.
      }
      print(grading.isComplete() ? complete(grading) : report.text(grading));
    }
    if (listener.isHopeless && !grading.isComplete() && !isWatched()) {
      notices.accept(
          "stopped early, because loops inside the JDK still use the processors; ./lab test --child runs all tests");
    }
    if (unwritten != null) {
      throw unwritten;
    }
    return grading;
  }

  /** Spends some seconds on random runs, where the lab has them. */
  void searchFurther() throws IOException {
    LessonMethod test = request.tests().get(0);
    if (ExtraSearch.existFor(test)) {
      ExtraSearch further =
          new ExtraSearch(
              solution,
              surroundings.palette(),
              again(),
              request.hints(),
              traces,
              surroundings.output());
      try (Progress progress = new Progress(surroundings)) {
        print(further.play(test, report, ExtraSearch.forSomeSeconds(), progress));
      }
    }
  }

  private void grade(Listener listener) {
    Processors.pin(0);
    // Forbidden code in any lab stops the round, as a compile error does.
    List<TestedLab> forbidden =
        order.stream()
            .map(this::labOf)
            .filter(tested -> !tested.solution.refusals().isEmpty())
            .toList();
    for (TestedLab tested : order.stream().map(this::labOf).distinct().toList()) {
      if (forbidden.isEmpty() || forbidden.contains(tested)) {
        grade(tested.solution, order.stream().filter(tested::has).toList(), listener);
      }
    }
  }

  private void grade(Solution solution, List<LessonMethod> tests, Listener listener) {
    if (request.child()) {
      Jail jail = Jail.best();
      notices.accept(jail.describe());
      try (ChildHosts hosts = new ChildHosts(solution, jail, ChildLimits.DEFAULT)) {
        new Grader(solution, options, hosts).grade(tests, listener);
      }
    } else {
      new Grader(solution, options).grade(tests, listener, request.jobs());
    }
  }

  /** Saves the points of a grading in which every selected test ran, and returns its report. */
  private String complete(Grading grading) {
    String json = new ResultsFile(surroundings.root(), traces::traceOf).json(grading);
    StringBuilder fell = new StringBuilder();
    if (request.isGraded()) {
      write(() -> last.replace(json));
      Path points = surroundings.output().resolve("points.json");
      if (options.hasDefaultSeeds()
          && request.labs().stream().allMatch(selected -> selected.base() == null)) {
        write(() -> fell.append(new LastPoints(points).update(grading)));
      } else {
        write(() -> HeldFiles.delete(points)); // The next report can't be compared with this.
      }
    }
    if (isJson()) {
      return json;
    }
    String story = narrated == null ? "" : report.story(narrated);
    if (!grading.allPassed()) {
      return story + report.text(grading, fell + peerOutput().stripLeading());
    }
    String text = report.text(grading);
    // Under --watch, only the end of a long output stays on the screen.
    return (isWatched() ? story + text : text + story) + peerOutput();
  }

  private String peerOutput() {
    if (request.child()) {
      return ""; // Such code must not run in this process.
    }
    try (CarrierPool pool = new CarrierPool()) {
      return printed.text(
          () -> new LessonRunner(labOf(order.get(0)).solution, pool), report.again()::only);
    }
  }

  private TestedLab labOf(LessonMethod test) {
    return labs.stream().filter(tested -> tested.has(test)).findFirst().orElseThrow();
  }

  private boolean passesOnReference(LessonMethod test) {
    return labOf(test).passesOnReference(test, options);
  }

  private RunAgain again() {
    return new RunAgain(surroundings.root(), surroundings.directory(), request.solution());
  }

  private boolean isWatched() {
    return request.output() == Output.WATCH;
  }

  private boolean isJson() {
    return request.output() == Output.JSON;
  }

  private void print(String text) {
    surroundings.out().print(text);
    surroundings.out().flush();
  }

  /** Writes a file of the report. If that fails the user still gets the report, then the reason. */
  private void write(FileErrors.Work file) {
    try {
      file.run();
    } catch (IOException e) {
      unwritten = unwritten == null ? e : unwritten;
    }
  }

  /** Lists files of a submission that don't count, or not as they are, with the reasons. */
  private void list(List<LeftOut> all, PrintWriter to) {
    // An open editor keeps its swap, lock and backup files beside the sources.
    List<LeftOut> leftOut =
        all.stream().filter(file -> !isWatched() || SourceWatcher.isSource(file.path())).toList();
    leftOut.stream()
        .limit(MOST_LISTED)
        .forEach(file -> to.println((file.counts() ? "note      " : "left out  ") + file));
    if (leftOut.size() > MOST_LISTED) {
      to.println("left out  and " + (leftOut.size() - MOST_LISTED) + " more");
    }
  }

  /** True if the test's own expectation failed, so that only the run can show why. */
  private static boolean isExpectation(LessonResult result) {
    return result
        .firstFailure()
        .flatMap(SeedRun::failure)
        .filter(finding -> finding.rule().equals(Rules.LESSON.id()))
        .isPresent();
  }

  /** Saves and shows each result as it arrives. */
  private final class Listener implements GradingListener {
    private final Progress progress;
    private final RoundRecord soFar;
    private final BooleanSupplier cancelled;
    private final int stuckBefore = StuckThreads.running();
    private volatile boolean isHopeless;
    private volatile boolean failed;
    private int ended;
    private boolean hasShownFailure;

    Listener(Progress progress, RoundRecord soFar, BooleanSupplier cancelled) {
      this.progress = progress;
      this.soFar = soFar;
      this.cancelled = cancelled;
    }

    @Override
    public void begins(LessonMethod test, int index, int of) {
      progress.begins(test, index, of);
      lab.results().begins(test);
    }

    @Override
    public void reaches(LessonMethod test, int index, int of) {
      progress.begins(test, index, of);
    }

    @Override
    public boolean isUrgent(LessonMethod test) {
      return request.output() == Output.MAVEN || (isWatched() && test == order.get(0));
    }

    @Override
    public boolean stops() {
      return isHopeless || (failed && request.failFast()) || cancelled.getAsBoolean();
    }

    @Override
    public void decided(LessonResult result) {
      if (isWatched() && ended == 0 && solution.refusals().isEmpty()) {
        Palette palette = surroundings.palette();
        String id = result.lesson().id();
        show(result.passed() ? palette.good(id + " passes.") : palette.bad(id + " fails."));
        show("\n\n");
      } else if (!failed && !isJson()) {
        result
            .firstFailure()
            .flatMap(SeedRun::failure)
            .filter(Shortener::isShrinkable)
            .ifPresent(violation -> show(Progress.verdict(result.lesson().id(), violation)));
      }
    }

    @Override
    public void ended(LessonResult result) {
      write(() -> traces.put(result, request.options().keepTraces()));
      bases.add(result);
      String firstFailure = soFar.add(result);
      printed.add(result);
      boolean isAlone = TestRequest.isOneOwnTest(request.tests());
      narrated = isAlone && (result.passed() || isExpectation(result)) ? result : null;
      failed |= !result.passed();
      // JSON has no way to say that a test didn't run.
      isHopeless =
          !isJson()
              && !result.passed()
              && StuckThreads.running() - stuckBefore >= (isWatched() ? 1 : MOST_STUCK);
      ended++;
      if (!firstFailure.isEmpty() && ended < order.size() && !stops()) {
        showEarly(firstFailure);
      }
      lab.results().ended(result, labOf(result.lesson()).solution, report);
    }

    private void showEarly(String failure) {
      write(() -> soFar.save(true));
      if (!isJson() && request.isGraded()) {
        show(failure + (isWatched() ? WatchLoop.WHILE_RUNNING : "") + "\n");
        hasShownFailure = true;
      }
    }

    private void show(String text) {
      progress.clear();
      lab.results().show(text, surroundings.err());
    }
  }
}
