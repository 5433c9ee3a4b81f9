package paxoslab.course.download;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import paxoslab.course.results.ResultFolder;
import paxoslab.os.HeldFiles;
import paxoslab.trace.files.Folders;
import paxoslab.trace.files.WrittenFiles;

/**
 * The subfolder of the results that has an archive of each submission in a platform's download. A
 * directory with a submission's name is a version that the staff repaired, and it is used until the
 * student resubmits. New archives are staged in a scratch folder until {@link #commit}, so a
 * rejected command replaces none.
 */
public final class HandedInFolder implements Closeable {
  static final String NAME = "handed-in";

  private final ResultFolder results;
  private final Path folder;
  private final Path scratch;

  /** The submission name of each staged archive. */
  private final Map<Path, String> staged = new LinkedHashMap<>();

  public HandedInFolder(ResultFolder results) {
    this.results = results;
    folder = results.root().resolve(NAME);
    scratch = folder.resolve(".unpacking");
  }

  /** Creates an empty folder for new archives. */
  Path newScratchFolder() throws IOException {
    return Files.createTempDirectory(Files.createDirectories(scratch), "");
  }

  public Optional<Path> repairedCopy(String name) {
    return Optional.of(folder.resolve(name)).filter(Files::isDirectory);
  }

  public Optional<Path> archive(String name) {
    return Submissions.ARCHIVE_SUFFIXES.stream()
        .map(suffix -> folder.resolve(name + suffix))
        .filter(Files::isRegularFile)
        .findFirst();
  }

  /**
   * Copies a submission's archive from another results folder, and {@link #stage stages} the copy.
   */
  public Path stageCopy(String name, Path archive) throws IOException {
    return stage(name, Files.copy(archive, newScratchFolder().resolve(archive.getFileName())));
  }

  /**
   * Stages an archive that is in a scratch folder. Returns the path to grade: the staff's repaired
   * copy of this version if there is one, or else the archive.
   */
  Path stage(String name, Path archive) throws IOException {
    staged.values().remove(name);
    staged.put(archive, name);
    return repairedCopy(name).isEmpty() || isNewVersion(archive) ? archive : folder.resolve(name);
  }

  private boolean isNewVersion(Path archive) throws IOException {
    return Files.exists(committedPath(archive))
        && Files.mismatch(committedPath(archive), archive) >= 0;
  }

  /** Where a submission is after {@link #commit}. */
  public Path committedPath(Path submission) {
    boolean isStaged =
        submission.toAbsolutePath().normalize().startsWith(scratch.toAbsolutePath().normalize());
    return isStaged ? folder.resolve(submission.getFileName()) : submission;
  }

  /**
   * Moves the staged archives into place. If one replaces a version that the staff repaired, the
   * repair is moved to {@code .mended}.
   */
  public void commit(Consumer<String> notes) throws IOException {
    for (Map.Entry<Path, String> entry : staged.entrySet()) {
      Path archive = entry.getKey();
      String name = entry.getValue();
      if (repairedCopy(name).isPresent() && isNewVersion(archive)) {
        Path aside = Files.createDirectories(folder.resolve(".mended")).resolve(name);
        for (int i = 2; Files.exists(aside); i++) {
          aside = aside.resolveSibling(name + "-" + i);
        }
        HeldFiles.move(folder.resolve(name), aside);
        notes.accept(
            "%s has handed in a new version; the repaired version is in %s".formatted(name, aside));
      }
      new WrittenFiles(folder, name, results.userFiles()).moveIn(committedPath(archive), archive);
    }
    close();
  }

  /** Deletes the archives that are still staged, including those that a killed command left. */
  @Override
  public void close() throws IOException {
    staged.clear();
    Folders.delete(scratch);
  }
}
