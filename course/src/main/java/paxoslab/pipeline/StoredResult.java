package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import paxoslab.course.grading.Repricing;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.Replacement;
import paxoslab.course.results.ResultFolder;

/**
 * A result, and the folder with its files.
 *
 * @param isRepriced true if its file there has another rubric's points
 */
record StoredResult(GradeResult result, Path files, boolean isRepriced) {
  /** A folder's results as they are, by name. */
  static Map<String, StoredResult> in(ResultFolder folder) throws IOException {
    Map<String, StoredResult> all = new TreeMap<>();
    for (String name : folder.names()) {
      read(folder, name).ifPresent(stored -> all.put(name, stored));
    }
    return all;
  }

  static Optional<StoredResult> read(ResultFolder folder, String name) throws IOException {
    return folder.read(name).map(result -> new StoredResult(result, folder.of(name), false));
  }

  /** This result with new points, if they follow from its saved verdicts. */
  StoredResult repriced(Repricing points) {
    return points.of(result).map(repriced -> new StoredResult(repriced, files, true)).orElse(this);
  }

  /** Of two results with the same inputs, one may be worse only because of its machine. */
  int completeness() {
    return switch (result.status()) {
      case CRASHED -> -1;
      case OUT_OF_TIME -> result.earned();
      default -> Integer.MAX_VALUE;
    };
  }

  /** Copies results into a folder, each under its key. */
  static void copy(Map<String, StoredResult> results, ResultFolder into) throws IOException {
    try (Replacement replacement = new Replacement(into, results.keySet())) {
      for (Map.Entry<String, StoredResult> entry : results.entrySet()) {
        Path copy = replacement.begin(entry.getKey(), entry.getValue().files);
        GradeResult result = entry.getValue().result;
        if (entry.getValue().isRepriced || !result.submission().equals(entry.getKey())) {
          ResultFolder.write(ResultFolder.fileIn(copy), result.named(entry.getKey()));
        }
        replacement.put(entry.getKey());
      }
    }
  }
}
