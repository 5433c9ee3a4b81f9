package paxoslab.cli.run;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import paxoslab.cli.common.FileErrors;
import paxoslab.cli.common.Interruption;
import paxoslab.cli.common.Surroundings;
import paxoslab.report.FailedTests;
import paxoslab.report.FirstFailure;
import paxoslab.report.Grader;
import paxoslab.report.Grading;
import paxoslab.report.Grading.LabLimit;
import paxoslab.report.Report;
import paxoslab.report.WhyFile;
import paxoslab.runner.FailureBudget;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.RunOptions;
import paxoslab.solution.Solution;

/**
 * Collects the results of one round of {@code ./lab test}, and saves them for {@code ./lab why} and
 * {@code --failed}. If the user presses Ctrl-C before this record is closed, it saves the results
 * so far.
 */
final class RoundRecord implements AutoCloseable {
  /** A run of up to this many events is written and described in milliseconds. */
  private static final int MAX_UNSHOWN_EVENTS = 10_000;

  private final List<WhyFile> whyFiles;
  private final Solution solution;
  private final List<String> selectedIds;
  private final boolean debugged;
  private final boolean keepsTraces;
  private final FailureBudget failureBudget;
  private final Function<LessonMethod, LabLimit> unsafeLimits;
  private final Report report;
  private final FirstFailure firstFailure = new FirstFailure();
  private final Surroundings surroundings;
  private final List<LessonResult> results = new ArrayList<>();

  /**
   * The keys of the distinct bugs so far. To save memory, a later failure with the same bug usually
   * drops its trace.
   */
  private final Set<List<String>> seenBugs = new HashSet<>();

  private final Map<String, List<String>> hintsByTestId = new LinkedHashMap<>();
  private final Interruption ctrlC = new Interruption(this::interrupted, /* maxWaitSeconds= */ 0);
  private boolean closed;

  /** The selected tests are in the order of the report. */
  RoundRecord(
      List<WhyFile> whyFiles,
      Solution solution,
      List<LessonMethod> selected,
      RunOptions options,
      FailureBudget failureBudget,
      Function<LessonMethod, LabLimit> unsafeLimits,
      Report report,
      Surroundings surroundings) {
    this.whyFiles = whyFiles;
    this.solution = solution;
    this.selectedIds = selected.stream().map(LessonMethod::id).toList();
    this.debugged = options.debugged();
    this.keepsTraces = options.keepTraces();
    this.failureBudget = failureBudget;
    this.unsafeLimits = unsafeLimits;
    this.report = report;
    this.surroundings = surroundings;
  }

  /**
   * Adds a result.
   *
   * @return the result whose trace to write. A long run of a known bug has lost its events, because
   *     the report doesn't show it, and writing and describing it would take seconds
   */
  synchronized LessonResult add(LessonResult result) {
    LessonResult kept = Grader.withNewMistake(result, seenBugs);
    results.add(kept);
    boolean isLong = result.told().filter(run -> run.length() > MAX_UNSHOWN_EVENTS).isPresent();
    return isLong && !keepsTraces ? kept : result;
  }

  /**
   * Describes the result that {@link #add} has returned, once its trace is written.
   *
   * @return the text to show now, if this is the round's {@link FirstFailure}
   */
  synchronized Optional<String> describe(LessonResult result) {
    result
        .firstFailure()
        .ifPresent(run -> {
          boolean lostEvents = run.events() > 0 && run.trace().events().isEmpty();
          hintsByTestId.put(
              result.lesson().id(), lostEvents ? postponed(result) : report.steps(result));
        });
    return Optional.of(firstFailure.announce(result, report)).filter(text -> !text.isEmpty());
  }

  /** Says which problem of the report the {@link FirstFailure} has become, unless that is clear. */
  synchronized String relateFirstFailure(Grading grading) {
    return firstFailure.relateTo(grading);
  }

  private List<String> postponed(LessonResult failed) {
    String command = report.again().only(failed.lesson().id());
    return List.of(
        "This test's run is long, so it is explained only when the test runs alone:\n  "
            + command
            + "\n");
  }

  synchronized Grading grading() {
    results.sort(Comparator.comparingInt(result -> selectedIds.indexOf(result.lesson().id())));
    return new Grading(
        solution.name(),
        solution.sha256(),
        results,
        selectedIds.size() - results.size(),
        failureBudget.hasSkippedSeeds(),
        firstFailure.announcedTestIds(),
        debugged,
        unsafeLimits);
  }

  /** Saves the results so far for {@code ./lab why}, with a note that more tests are running. */
  synchronized void saveInterim() throws IOException {
    writeWhyFiles(grading(), /* running= */ true);
  }

  /** Saves the results of a round that has ended, whether or not all tests ran. */
  synchronized void saveFinal() throws IOException {
    Grading grading = grading();
    writeWhyFiles(grading, /* running= */ false);
    FailedTests.in(surroundings.output()).update(grading);
  }

  private void writeWhyFiles(Grading grading, boolean running) throws IOException {
    for (WhyFile file : whyFiles) {
      file.write(report, grading, hintsByTestId, running);
    }
  }

  /** Handles Ctrl-C. */
  synchronized void interrupted() {
    if (closed || results.isEmpty() || whyFiles.isEmpty()) {
      return;
    }
    PrintWriter err = surroundings.err();
    try {
      saveFinal();
      err.printf(
          "%ninterrupted after %d of %d tests; ./lab why reports on those%n",
          results.size(), selectedIds.size());
    } catch (IOException e) {
      err.println("no report of the tests so far: " + FileErrors.describe(e));
    }
    err.flush();
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    ctrlC.close();
  }
}
