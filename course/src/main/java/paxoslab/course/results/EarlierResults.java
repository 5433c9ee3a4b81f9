package paxoslab.course.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import paxoslab.os.HeldFiles;
import paxoslab.util.files.Folders;
import paxoslab.util.files.WholeFile;

/**
 * The folders {@code earlier/1}, {@code earlier/2} and so on, which keep the results that were
 * replaced. Each command gets its own, so that it can be undone separately. A marker file keeps a
 * folder open until the new grades are written, so a command that resumes after an interruption
 * continues to fill it.
 */
public record EarlierResults(ResultFolder results) {
  private static final String OPEN_MARKER = ".open";

  private Path parentFolder() {
    return results.root().resolve("earlier");
  }

  public boolean contains(ResultFolder other) throws IOException {
    return Files.isDirectory(parentFolder())
        && Files.isDirectory(other.root())
        && parentFolder().toRealPath().equals(other.root().toRealPath().getParent());
  }

  /**
   * The folder for the replaced results of these submissions: the first that is new, or is open and
   * has none of them.
   */
  public ResultFolder folderFor(Collection<String> submissions) {
    for (int number = 1; ; number++) {
      ResultFolder folder = new ResultFolder(parentFolder().resolve(String.valueOf(number)));
      if (!Files.exists(folder.root())
          || (isOpen(folder)
              && submissions.stream().map(folder::folderOf).noneMatch(Files::exists))) {
        return folder;
      }
    }
  }

  /**
   * Moves a result into a folder. A new folder also gets a copy of the saved roster, which has the
   * result's dates.
   */
  void keep(String submission, ResultFolder folder) throws IOException {
    if (!isOpen(folder)) {
      WholeFile.write(folder.root().resolve(OPEN_MARKER), "");
      if (Files.exists(results.rosterFile())) {
        WholeFile.writeDurably(folder.rosterFile(), Files.readAllBytes(results.rosterFile()));
      }
    }
    Files.createDirectories(folder.folderOf(submission).getParent());
    HeldFiles.move(results.folderOf(submission), folder.folderOf(submission));
  }

  private static boolean isOpen(ResultFolder folder) {
    return Files.exists(folder.root().resolve(OPEN_MARKER));
  }

  /** The folders that were filled since the grades were last written, oldest first. */
  public List<ResultFolder> recent() throws IOException {
    return Folders.files(parentFolder(), 1).stream()
        .sorted(Comparator.comparing(path -> path.toString().length()))
        .map(ResultFolder::new)
        .filter(EarlierResults::isOpen)
        .toList();
  }

  public void closeRecent() throws IOException {
    for (ResultFolder folder : recent()) {
      HeldFiles.delete(folder.root().resolve(OPEN_MARKER));
    }
  }
}
