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
  /** What a command has recorded. It lies in the lab's folder until the command has ended. */
  public static final String UNDO_FILE = ".undo.json";

  private static final String OPEN_MARKER = ".open";

  private static final String RESTORED_MARKER = ".restored";

  /**
   * True if a folder's results have been brought back. Doing so again would undo later commands.
   */
  public static boolean wasRestored(ResultFolder backup) {
    return Files.exists(backup.root().resolve(RESTORED_MARKER));
  }

  public static void markRestored(ResultFolder backup) throws IOException {
    WholeFile.write(backup.root().resolve(RESTORED_MARKER), "");
  }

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

  /** Opens a folder for a command that replaced no result, so that it can still be undone. */
  public void openIfNone(boolean isFirstCommand) throws IOException {
    if (recent().isEmpty()) {
      open(isFirstCommand ? new ResultFolder(parentFolder().resolve("0")) : folderFor(List.of()));
    }
  }

  /** A new folder gets a copy of the saved roster, which has the dates of the replaced results. */
  private void open(ResultFolder folder) throws IOException {
    WholeFile.write(folder.root().resolve(OPEN_MARKER), "");
    Files.createDirectories(folder.root().resolve("submissions"));
    if (Files.exists(results.rosterFile())) {
      WholeFile.writeDurably(folder.rosterFile(), Files.readAllBytes(results.rosterFile()));
    }
  }

  /** Moves a result into a folder. */
  void keep(String submission, ResultFolder folder) throws IOException {
    if (!isOpen(folder)) {
      open(folder);
    }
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

  /** Ends a command, and gives its folders the record of what it changed. */
  public void closeRecent() throws IOException {
    Path undo = results.root().resolve(UNDO_FILE);
    for (ResultFolder folder : recent()) {
      if (Files.exists(undo)) {
        WholeFile.writeDurably(folder.root().resolve(UNDO_FILE), Files.readAllBytes(undo));
      }
      HeldFiles.delete(folder.root().resolve(OPEN_MARKER));
    }
    HeldFiles.delete(undo);
  }
}
