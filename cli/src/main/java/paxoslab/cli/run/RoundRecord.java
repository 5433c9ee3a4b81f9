package paxoslab.cli.run;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.cli.common.FileErrors;
import paxoslab.cli.common.Interruption;
import paxoslab.cli.common.Surroundings;
import paxoslab.report.FailedTests;
import paxoslab.report.FirstFailure;
import paxoslab.report.Grader;
import paxoslab.report.Grading;
import paxoslab.report.Report;
import paxoslab.report.WhyFile;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.solution.Solution;

/**
 * The one record of what a round of tests has run. The report, {@code ./lab why} and {@code
 * --failed} are derived from it. Until it is closed, Ctrl-C saves it.
 */
final class RoundRecord implements AutoCloseable {
  private final List<WhyFile> files;
  private final Solution solution;
  private final List<String> selected;
  private final Report report;
  private final FirstFailure firstFailure = new FirstFailure();
  private final Surroundings surroundings;
  private final List<LessonResult> results = new ArrayList<>();
  private final Set<List<String>> bugs = new HashSet<>();
  private final Map<String, WhyFile.Steps> steps = new LinkedHashMap<>();
  private final Interruption ctrlC = new Interruption(this::interrupted, 0);
  private boolean closed;

  /** The selected tests are in the order of the report. */
  RoundRecord(
      List<WhyFile> files,
      Solution solution,
      List<LessonMethod> selected,
      Report report,
      Surroundings surroundings) {
    this.files = files;
    this.solution = solution;
    this.selected = selected.stream().map(LessonMethod::id).toList();
    this.report = report;
    this.surroundings = surroundings;
  }

  /** Adds a result, and returns its description if it is the first failure; otherwise "". */
  synchronized String add(LessonResult result) {
    results.add(Grader.withNewMistake(result, bugs));
    if (!result.passed()) {
      // The events of its runs are available only now.
      steps.put(result.lesson().id(), report.steps(result));
    }
    return firstFailure.of(result, report);
  }

  synchronized Grading grading() {
    results.sort(Comparator.comparingInt(result -> selected.indexOf(result.lesson().id())));
    return new Grading(
        solution.name(),
        solution.sha256(),
        results,
        selected.size() - results.size(),
        firstFailure.numbered());
  }

  /** Saves the results so far; {@code running} is true if more will follow. */
  synchronized void save(boolean running) throws IOException {
    Grading grading = grading();
    for (WhyFile file : files) {
      file.write(report, grading, steps, running);
    }
    if (!running) {
      FailedTests.in(surroundings.output()).update(grading);
    }
  }

  synchronized void interrupted() {
    if (closed || results.isEmpty() || files.isEmpty()) {
      return;
    }
    PrintWriter err = surroundings.err();
    try {
      save(false);
      err.printf(
          "%ninterrupted after %d of %d tests; ./lab why reports on those%n",
          results.size(), selected.size());
    } catch (IOException e) {
      err.println("no report of the tests so far: " + FileErrors.inWords(e));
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
