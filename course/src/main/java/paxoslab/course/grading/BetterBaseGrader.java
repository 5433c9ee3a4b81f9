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
public final class BetterBaseGrader {
  /** Grades the submission once. */
  public interface Attempt {
    /** Writes the result's traces and diagrams into the folder. */
    GradeResult grade(GradingSettings settings, Path folder) throws IOException;
  }

  private BetterBaseGrader() {}

  /** Writes the result that counts to the file, with its traces and diagrams beside it. */
  public static void grade(GradingSettings settings, Path file, Attempt attempt)
      throws IOException {
    long startNanos = System.nanoTime();
    GradingAttempts attempts = new GradingAttempts(settings, file);
    try {
      GradeResult result = attempt.grade(settings, Files.createDirectories(attempts.first()));
      if (settings.alsoOnOwnPeers()
          && result.status() == Status.GRADED
          && result.safety(settings.rubric()).earned() < result.points()) {
        long secondsLeft =
            settings.limitSeconds()
                - TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
        GradingSettings onOwnBase = settings.onOwnPeers((int) Math.max(0, secondsLeft));
        attempts.finish(
            result, attempt.grade(onOwnBase, Files.createDirectories(attempts.second())));
      } else {
        attempts.finish(result);
      }
    } finally {
      attempts.delete();
    }
  }
}
