package paxoslab.course.grading;

import java.time.Duration;
import paxoslab.course.Submission;
import paxoslab.course.results.GradeResult;

/** Receives the progress of a grading round, from one thread at a time. */
public interface RoundListener {
  /** The round can be ended early by running {@code stop}, from any thread. */
  default void roundBegins(int submissions, Runnable stop) {}

  default void stopped() {}

  /** The round is over, whether it finished, was stopped or failed. */
  default void roundEnds() {}

  default void begins(Submission submission) {}

  /** A worker has finished {@code done} of its {@code total} test parts. */
  default void progresses(Submission submission, int done, int total) {}

  /** A submission is graded and its result is saved. */
  default void ended(GradeResult result, Duration took) {}
}
