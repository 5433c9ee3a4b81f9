package paxoslab.pipeline;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.VersionDecision;
import paxoslab.util.files.WrittenFiles;

/**
 * A lab's {@value #FILE}, which lists the submitted versions that may count for a grade but have no
 * result, for example after an interruption. If the staff delete the file, the grader forgets these
 * versions.
 */
public record UngradedList(ResultFolder results) {
  private static final String FILE = "ungraded.txt";

  public Path file() {
    return results.root().resolve(FILE);
  }

  /** Writes the file, or removes it if the list is empty. */
  void write(List<VersionDecision> ungraded) throws IOException {
    WrittenFiles written = new WrittenFiles(results.root(), FILE, results.userFiles());
    if (!ungraded.isEmpty()) {
      String lines =
          ungraded.stream()
              .map(version ->
                  version.student().distinguishingName() + ": " + version.files().name() + "\n")
              .collect(Collectors.joining());
      written.replace(results.root(), Map.of(FILE, lines.getBytes(StandardCharsets.UTF_8)));
    } else if (written.hasManifest()) {
      written.keepOnly(List.of());
    }
  }
}
