package paxoslab.course.download;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import paxoslab.bundle.ZipFile;
import paxoslab.intake.Intake;

/** Writes one submission's files from a learning platform's download as a single archive. */
final class SubmissionPacker {
  /** Replaces the content of a file that the grader would ignore anyway. */
  private static final String PLACEHOLDER = "See the download.\n";

  private SubmissionPacker() {}

  /**
   * Writes an archive with the submission's name into a folder, and returns its path. If the
   * student uploaded one archive and no loose sources, that archive is copied. Otherwise the files
   * go into a new zip.
   *
   * @param isOnlineText true if the files hold text that the student typed on the platform, which
   *     is kept for the staff to review
   */
  static Path pack(
      String name, SortedMap<String, Download.Content> files, boolean isOnlineText, Path folder)
      throws IOException {
    List<Map.Entry<String, Download.Content>> archives =
        files.entrySet().stream()
            .filter(file -> !Submissions.archiveSuffix(file.getKey()).isEmpty())
            .toList();
    if (archives.size() == 1
        && files.keySet().stream().noneMatch(SubmissionFolderDetector::isSource)) {
      Path target = folder.resolve(name + Submissions.archiveSuffix(archives.getFirst().getKey()));
      try (InputStream in = archives.getFirst().getValue().open()) {
        Files.copy(in, target, StandardCopyOption.REPLACE_EXISTING);
      }
      return target;
    }
    SortedMap<String, byte[]> contents = new TreeMap<>();
    for (Map.Entry<String, Download.Content> file : files.entrySet()) {
      boolean isNeeded = isOnlineText || Intake.isSourceOrSupportedArchive(file.getKey());
      // One byte beyond the limit lets the grader notice that a file is too large.
      byte[] bytes =
          isNeeded
              ? file.getValue().bytes(Intake.MAX_BYTES_READ + 1)
              : PLACEHOLDER.getBytes(StandardCharsets.UTF_8);
      contents.put(file.getKey(), bytes);
    }
    Path target = folder.resolve(name + ".zip");
    ZipFile.write(target, ZipFile.pack(contents), true);
    return target;
  }
}
