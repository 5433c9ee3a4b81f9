package paxoslab.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import paxoslab.os.HeldFiles;
import paxoslab.util.files.WholeFile;

/**
 * Replaces {@code results.json} safely. During a grading, the previous results are kept under
 * another name. So an aborted grading doesn't appear to have earned their points, and a failed
 * write, as on a full disk, doesn't lose them.
 */
public record LastResults(Path file) {
  private Path backupFile() {
    return file.resolveSibling("results-before.json");
  }

  /** Moves the previous results aside; renaming needs no free disk space. */
  public void putAside() throws IOException {
    if (Files.exists(file)) {
      HeldFiles.move(file, backupFile(), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** Writes new results, or restores the previous ones if that fails. */
  public void replace(String results) throws IOException {
    replace(out -> out.write(results.getBytes(StandardCharsets.UTF_8)));
  }

  void replace(WholeFile.Content results) throws IOException {
    try {
      WholeFile.write(file, results);
    } catch (IOException e) {
      if (Files.exists(backupFile())) {
        HeldFiles.move(backupFile(), file);
      }
      throw e;
    }
    HeldFiles.delete(backupFile());
  }
}
