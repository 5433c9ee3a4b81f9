package paxoslab.course.grading;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.trace.Folders;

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

  /** Returns the result that counts, and leaves its files in the folder. */
  public static GradeResult grade(GradingSettings job, Path folder, Attempt attempt)
      throws IOException {
    if (!job.orOwn()) {
      return attempt.grade(job, folder);
    }
    long began = System.nanoTime();
    Path both = Files.createTempDirectory(folder, ".bases");
    try {
      Path files = Files.createDirectory(both.resolve("reference"));
      GradeResult result = attempt.grade(job, files);
      if (result.status() == Status.GRADED && result.earned() < result.points()) {
        long left = job.limitSeconds() - TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
        Path ownFiles = Files.createDirectory(both.resolve("own"));
        GradeResult own = attempt.grade(job.onOwnPeers((int) Math.max(0, left)), ownFiles);
        // After a timeout the better result is unknown, so the staff must decide.
        if (own.earned() > result.earned() || own.status() == Status.OUT_OF_TIME) {
          result = own.with(result.basis(), own.parts());
          files = ownFiles;
        }
      }
      try (DirectoryStream<Path> all = Files.newDirectoryStream(files)) {
        for (Path file : all) {
          Files.move(file, folder.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
      }
      return result;
    } finally {
      Folders.delete(both);
    }
  }
}
