package paxoslab.report;

import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;

/** Receives the progress of a grading. By default each method does nothing. */
public interface GradingListener {
  GradingListener SILENT = new GradingListener() {};

  default void begins(LessonMethod lesson, int index, int of) {}

  /** Parallel jobs have reached a test that has not begun yet. Called on their threads. */
  default void reaches(LessonMethod lesson, int index, int of) {}

  /** A lesson was played; those events of its runs that were kept are still there. */
  default void ended(LessonResult result) {}
}
