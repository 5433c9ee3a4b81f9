package paxoslab.course.grading;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import paxoslab.course.Submission;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.results.ResultFolder;
import paxoslab.os.HeldFiles;
import paxoslab.util.files.Folders;

/**
 * The work in progress on one submission. {@link BetterBaseGrader} may grade it twice: on the
 * reference consensus protocol, and then on the student's own. Each attempt has a folder with the
 * result so far and its traces, so the finished tests survive a killed worker.
 *
 * @param file the submission's result file
 */
record GradingAttempts(GradingSettings settings, Path file) {
  private static final String SO_FAR = "so-far.json";

  private Path attemptsFolder() {
    return file.resolveSibling(".attempts");
  }

  /** The folder for the first attempt, which is often the only one. */
  Path first() {
    return attemptsFolder().resolve("first");
  }

  /** The folder for grading again on the student's own base. */
  Path second() {
    return attemptsFolder().resolve("second");
  }

  /** Saves the result that an attempt has if it gets no further. */
  static void save(Path folder, GradeResult soFar) throws IOException {
    ResultFolder.write(folder.resolve(SO_FAR), soFar);
  }

  /**
   * Writes the better result, and moves its traces beside it. If the second attempt ran out of
   * time, it might have earned more, so the staff must decide.
   */
  GradeResult finish(GradeResult first, GradeResult second) throws IOException {
    if (second.safety(settings.rubric()).earned() > first.safety(settings.rubric()).earned()) {
      return finish(second.with(first.inputs(), second.parts()), second());
    } else if (second.status() == Status.OUT_OF_TIME) {
      String reason =
          "all tests ran on the reference base, but the time limit of %d s ended while they ran on the submission's own";
      return finish(first.outOfTime(reason.formatted(settings.limitSeconds())), first());
    }
    return finish(first);
  }

  /** Writes the result of the only attempt, and moves its traces beside it. */
  GradeResult finish(GradeResult only) throws IOException {
    return finish(only, first());
  }

  private GradeResult finish(GradeResult result, Path folder) throws IOException {
    Files.createDirectories(folder);
    for (Path source : Folders.entries(folder)) {
      if (!source.endsWith(SO_FAR)) {
        Path target = file.resolveSibling(source.getFileName());
        HeldFiles.move(source, target, StandardCopyOption.REPLACE_EXISTING);
      }
    }
    ResultFolder.write(file, result);
    delete();
    return result;
  }

  /** Writes the result of a worker that was killed at the time limit. */
  GradeResult finishKilled(Submission submission) throws IOException {
    String reason = "the time limit of %d s ended before any test finished";
    GradeResult notRun =
        settings.notRun(submission, Status.OUT_OF_TIME, reason.formatted(settings.limitSeconds()));
    GradeResult first = soFar(first(), submission).orElse(notRun);
    return Files.isDirectory(second())
        ? finish(first, soFar(second(), submission).orElse(notRun))
        : finish(first);
  }

  private static Optional<GradeResult> soFar(Path folder, Submission submission)
      throws IOException {
    return ResultFolder.read(folder.resolve(SO_FAR), submission.name());
  }

  void delete() throws IOException {
    Folders.delete(attemptsFolder());
  }
}
