package paxoslab.course.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import paxoslab.os.HeldFiles;
import paxoslab.trace.files.Folders;
import paxoslab.trace.files.WholeFile;

/**
 * The numbered folders with the results that were replaced. Commands don't share one, so that each
 * can be undone alone. A folder stays open until the new grades are written, so a resumed command
 * continues it.
 */
public record EarlierResults(ResultFolder results) {
  private static final String OPEN = ".open";

  private Path all() {
    return results.root().resolve("earlier");
  }

  public boolean contains(ResultFolder other) throws IOException {
    return Files.isDirectory(all())
        && Files.isDirectory(other.root())
        && all().toRealPath().equals(other.root().toRealPath().getParent());
  }

  /** The folder that takes the results of these submissions. */
  public ResultFolder next(Collection<String> submissions) {
    for (int number = 1; ; number++) {
      ResultFolder folder = new ResultFolder(all().resolve(String.valueOf(number)));
      if (!Files.exists(folder.root())
          || (isOpen(folder) && submissions.stream().map(folder::of).noneMatch(Files::exists))) {
        return folder;
      }
    }
  }

  /** Moves a result into a folder, which also keeps the dates that it had. */
  void keep(String submission, ResultFolder folder) throws IOException {
    if (!isOpen(folder)) {
      WholeFile.write(folder.root().resolve(OPEN), "");
      if (Files.exists(results.roster())) {
        WholeFile.writeSafely(folder.roster(), Files.readAllBytes(results.roster()));
      }
    }
    Files.createDirectories(folder.of(submission).getParent());
    HeldFiles.move(results.of(submission), folder.of(submission));
  }

  private static boolean isOpen(ResultFolder folder) {
    return Files.exists(folder.root().resolve(OPEN));
  }

  /** The folders that were filled since the grades were last written, oldest first. */
  public List<ResultFolder> recent() throws IOException {
    return Folders.files(all(), 1, false).stream()
        .sorted(Comparator.comparing(path -> path.toString().length()))
        .map(ResultFolder::new)
        .filter(EarlierResults::isOpen)
        .toList();
  }

  public void closeRecent() throws IOException {
    for (ResultFolder folder : recent()) {
      HeldFiles.delete(folder.root().resolve(OPEN));
    }
  }
}
