package paxoslab.cli.run;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.cli.common.FileErrors;
import paxoslab.cli.common.Interruption;
import paxoslab.report.FailedTests;
import paxoslab.report.Grader;
import paxoslab.report.Grading;
import paxoslab.report.Report;
import paxoslab.report.WhyFile;
import paxoslab.runner.LessonResult;
import paxoslab.solution.Solution;

/**
 * Saves a partial report if the user interrupts a grading, so that {@code ./lab why} can explain
 * the tests that ran. It does nothing once it is closed.
 */
final class UnfinishedReport implements AutoCloseable {
  private final WhyFile file;
  private final Solution solution;
  private final int lessons;
  private final Report report;
  private final PrintWriter err;
  private final List<LessonResult> played = new ArrayList<>();
  private final Set<List<String>> mistakes = new HashSet<>();
  private final Map<String, WhyFile.Steps> steps = new LinkedHashMap<>();
  private final Interruption ctrlC = new Interruption(this::write, 0);
  private boolean closed;

  /**
   * Begins a grading.
   *
   * @param lessons the number of tests that will run
   */
  UnfinishedReport(WhyFile file, Solution solution, int lessons, Report report, PrintWriter err) {
    this.file = file;
    this.solution = solution;
    this.lessons = lessons;
    this.report = report;
    this.err = err;
  }

  synchronized void ended(LessonResult result) {
    played.add(Grader.withNewMistake(result, mistakes));
    if (!result.passed()) {
      // The events of its runs are available only now.
      steps.put(result.lesson().id(), report.steps(result));
    }
  }

  /** The report's hints for each test that has failed so far, by id. */
  synchronized Map<String, WhyFile.Steps> lessons() {
    return new LinkedHashMap<>(steps);
  }

  synchronized void write() {
    if (closed || played.isEmpty()) {
      return;
    }
    Grading grading = new Grading(solution.name(), solution.sha256(), played);
    try {
      file.write(report, grading, steps, lessons - played.size());
      FailedTests.in(file.file().resolveSibling("")).update(grading);
      err.printf(
          "%ninterrupted after %d of %d tests; ./lab why reports on those%n",
          played.size(), lessons);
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
