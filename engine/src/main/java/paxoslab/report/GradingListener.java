package paxoslab.report;

import paxoslab.runner.FailureBudget;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;

/** Receives the progress of a grading. By default each method does nothing. */
public interface GradingListener {
  GradingListener SILENT = new GradingListener() {};

  default void begins(LessonMethod lesson, int index, int of) {}

  /** Parallel jobs have reached a test that has not begun yet. Called on their threads. */
  default void reaches(LessonMethod lesson, int index, int of) {}

  /** A test's verdict is known. Explaining a failure may take a few more seconds. */
  default void decided(LessonResult result) {}

  /** A lesson was played; those events of its runs that were kept are still there. */
  default void ended(LessonResult result) {}

  /** True if parallel jobs must report this test before they begin later ones. */
  default boolean isUrgent(LessonMethod lesson) {
    return false;
  }

  /** The budget for failing runs; once it is spent, the grading ends with the current test. */
  default FailureBudget failureBudget() {
    return FailureBudget.unlimited();
  }

  /**
   * True to end the grading with the results so far. Called before each run, also by parallel jobs.
   */
  default boolean stops() {
    return false;
  }
}
