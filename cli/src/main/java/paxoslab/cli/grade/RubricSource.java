package paxoslab.cli.grade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.Surroundings;
import paxoslab.cli.common.UserError;
import paxoslab.course.CourseException;
import paxoslab.migration.FolderMigration;
import paxoslab.migration.FolderMigration.AmendedRubric;
import paxoslab.report.Shell;
import paxoslab.store.Assignment;

/**
 * The file that a command reads its rubric from. If the user named none, callers offer defaults,
 * and the first one wins. A results folder may replace the file with an amended copy.
 */
public final class RubricSource {
  private final Surroundings surroundings;
  private @Nullable Path path;

  /** The user's file, if {@link #path} is an amended copy of it. */
  private @Nullable Path original;

  RubricSource(Surroundings surroundings, @Nullable Path named) {
    this.surroundings = surroundings;
    path = named == null ? null : surroundings.file(named);
  }

  RubricSource copy() {
    RubricSource copy = new RubricSource(surroundings, path);
    copy.original = original;
    return copy;
  }

  /** The file to read; null if the built-in defaults apply. */
  @Nullable Path path() {
    return path;
  }

  /** The file that messages name. */
  @Nullable Path usersFile() {
    return original == null ? path : original;
  }

  /**
   * Uses the project's course file, or else the one in the working directory, unless the user named
   * a rubric.
   *
   * @param submissions the paths being graded; a course file inside a submission is never used
   */
  public void defaultToCourseFile(List<Path> submissions) throws IOException {
    Path projectFile = surroundings.root().resolve(CourseFile.NAME);
    Path localFile = surroundings.directory().resolve(CourseFile.NAME);
    boolean hasTrustedLocalFile =
        Files.isRegularFile(localFile) && !isWorkingDirectoryInside(submissions);
    Path file = !Files.isRegularFile(projectFile) && hasTrustedLocalFile ? localFile : projectFile;
    if (path != null) {
      warnIfReplaced(file, path);
    } else if (Files.isRegularFile(file) && defaultTo(file)) {
      if (hasTrustedLocalFile && Files.mismatch(file, localFile) >= 0) {
        throw new UserError(
            "%s and %s differ; name the one that counts with --rubric".formatted(file, localFile));
      }
      surroundings
          .err()
          .println("using " + surroundings.named(file) + "; --rubric chooses another file");
    }
  }

  private void warnIfReplaced(Path course, Path rubric) throws IOException {
    if (Files.isRegularFile(course)
        && Files.isRegularFile(rubric)
        && Files.mismatch(course, rubric) >= 0) {
      String name = surroundings.named(course);
      surroundings.tell(
          "warning: %s replaces %s, whose settings are all ignored"
              .formatted(surroundings.named(rubric), name));
      surroundings.err().println("  to use them, give --rubric " + Shell.ofProcess().path(name));
    }
  }

  /**
   * Checks the directory rather than the course file in it, because a student's file may link
   * anywhere.
   */
  private boolean isWorkingDirectoryInside(List<Path> submissions) throws IOException {
    for (Path submission : submissions) {
      if (Files.isDirectory(submission)
          && surroundings.directory().toRealPath().startsWith(submission.toRealPath())) {
        return true;
      }
    }
    return false;
  }

  /** Uses this rubric unless one is already set; returns true if it is used. */
  boolean defaultTo(Path file) {
    if (path != null) {
      return false;
    }
    path = file;
    return true;
  }

  /**
   * Adds the settings that a results folder keeps, if there are any. Returns a note that names
   * them.
   */
  Optional<String> amend(FolderMigration migration, Path results) throws IOException {
    Path file = path;
    AmendedRubric amended = file == null ? null : migration.amend(file).orElse(null);
    if (file == null || amended == null) {
      return Optional.empty();
    }
    original = file;
    path = amended.file();
    return Optional.of(
        "%s keeps settings that %s doesn't state; add them, so that students and other folders get them too: %s"
            .formatted(
                surroundings.named(results),
                surroundings.named(file),
                String.join("; ", amended.additions())));
  }

  /** Reads the file. Errors have the name and lines of the user's file, not of a copy. */
  CourseFile read(@Nullable Assignment gradedLab) throws IOException {
    try {
      return path == null
          ? CourseFile.DEFAULT
          : CourseFile.read(path, surroundings.root(), gradedLab);
    } catch (CourseException e) {
      if (original != null) {
        var unused = CourseFile.read(original, surroundings.root(), gradedLab);
      }
      throw e;
    }
  }
}
