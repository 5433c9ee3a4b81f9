package paxoslab.course.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.Optional;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.os.HeldFiles;
import paxoslab.util.files.Folders;
import paxoslab.util.files.WrittenFiles;

/**
 * Moves each new result into a results folder once it is complete, and keeps the result that it
 * replaces. Until then the earlier result stays in place, even if the run is killed.
 */
public final class ResultReplacer implements AutoCloseable {
  private final ResultFolder results;
  private final Path stagingFolder;
  private final ResultFolder earlier;

  /** Prepares to replace the results of these submissions. */
  public ResultReplacer(ResultFolder results, Collection<String> submissions) {
    this.results = results;
    this.stagingFolder = results.root().resolve(".work");
    this.earlier = results.earlier().folderFor(submissions);
  }

  /** Creates an empty folder in which to write a submission's new result. */
  public Path begin(String submission) throws IOException {
    Path folder = stagingFolder.resolve(submission);
    Folders.delete(folder);
    return Files.createDirectories(folder);
  }

  /** Starts a new result as a copy of another result's files. */
  public Path begin(String submission, Path other) throws IOException {
    Path staged = begin(submission);
    for (Path file : Folders.entries(other).stream().filter(Files::isRegularFile).toList()) {
      Files.copy(file, staged.resolve(file.getFileName()));
    }
    return staged;
  }

  /** Moves a submission's finished result into place. */
  public synchronized void commit(String submission) throws IOException {
    Path staged = stagingFolder.resolve(submission);
    Path target = results.folderOf(submission);
    if (isUnchanged(submission)) {
      // Keep the folder, because it may hold notes on the traces.
      for (Path file : Folders.entries(staged)) {
        HeldFiles.move(
            file, target.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
      return;
    }
    if (results.read(submission).filter(old -> old.status() != Status.CRASHED).isPresent()) {
      results.earlier().keep(submission, earlier);
    } else if (Files.isDirectory(target)) {
      clearUnfinished(submission);
    }
    Files.createDirectories(target.getParent());
    HeldFiles.move(staged, target);
  }

  /** Removes a crashed or damaged result. Other files may be the staff's, so they are moved. */
  private void clearUnfinished(String submission) throws IOException {
    Path target = results.folderOf(submission);
    Path result = results.resultFile(submission);
    if (Folders.filesAndFolders(target, 1).stream().allMatch(result::equals)) {
      Folders.delete(target);
      return;
    }
    Path aside = Files.createDirectories(results.root().resolve("unfinished")).resolve(submission);
    if (Files.exists(aside)) {
      WrittenFiles.renameAsKept(aside);
    }
    HeldFiles.move(target, aside);
  }

  private boolean isUnchanged(String submission) throws IOException {
    Optional<GradeResult> old = results.read(submission);
    Path staged = ResultFolder.resultFileIn(stagingFolder.resolve(submission));
    return old.isPresent() && old.equals(ResultFolder.read(staged, submission));
  }

  /** Deletes the results that were started but not moved into place. */
  @Override
  public void close() throws IOException {
    Folders.delete(stagingFolder);
  }
}
