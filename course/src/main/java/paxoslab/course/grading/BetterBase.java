package paxoslab.course.grading;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.Status;

/**
 * Grades a submission on the reference implementation of its base protocol, then on the student's
 * own if that could earn more, and keeps the better result.
 */
public final class BetterBase {
  /** Grades the submission once. */
  public interface Attempt {
    /** Writes the result's traces and diagrams into the folder. */
    GradeResult grade(GradingSettings job, Path folder) throws IOException;
  }

  private BetterBase() {}

  /** Writes the result that counts to the file, with its traces and diagrams beside it. */
  public static void grade(GradingSettings job, Path file, Attempt attempt) throws IOException {
    long began = System.nanoTime();
    Attempts attempts = new Attempts(job, file);
    try {
      GradeResult result = attempt.grade(job, Files.createDirectories(attempts.first()));
      if (job.orOwn() && result.status() == Status.GRADED && result.earned() < result.points()) {
        long left = job.limitSeconds() - TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
        GradingSettings own = job.onOwnPeers((int) Math.max(0, left));
        attempts.finish(result, attempt.grade(own, Files.createDirectories(attempts.second())));
      } else {
        attempts.finish(result);
      }
    } finally {
      attempts.delete();
    }
  }
}
