package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import paxoslab.course.grading.Repricing;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.results.ResultReplacer;

/**
 * A submission's test result, and the directory in which it is stored.
 *
 * @param directory the directory with {@code result.json} and the failures' traces
 * @param isRepriced true if the points were recomputed for a new rubric, so that {@code
 *     result.json} is out of date
 */
record StoredResult(GradeResult result, Path directory, boolean isRepriced) {
  /** Reads all results in a folder, by name. */
  static Map<String, StoredResult> readAll(ResultFolder folder) throws IOException {
    Map<String, StoredResult> results = new TreeMap<>();
    for (String name : folder.names()) {
      read(folder, name).ifPresent(stored -> results.put(name, stored));
    }
    return results;
  }

  static Optional<StoredResult> read(ResultFolder folder, String name) throws IOException {
    return folder.read(name).map(result -> new StoredResult(result, folder.folderOf(name), false));
  }

  /**
   * This result with a new rubric's points; unchanged if they can't be computed without running the
   * tests.
   */
  StoredResult repriced(Repricing repricing) {
    return repricing
        .reprice(result)
        .map(repriced -> new StoredResult(repriced, directory, true))
        .orElse(this);
  }

  /**
   * Ranks two results of the same submission and settings, which can differ if a machine crashed or
   * was too slow. Higher is better.
   */
  int completeness() {
    return switch (result.status()) {
      case CRASHED -> -1;
      case OUT_OF_TIME -> result.earned();
      default -> Integer.MAX_VALUE;
    };
  }

  /** Copies results into a folder, each under its key. */
  static void copy(Map<String, StoredResult> results, ResultFolder into) throws IOException {
    try (ResultReplacer replacement = new ResultReplacer(into, results.keySet())) {
      for (Map.Entry<String, StoredResult> entry : results.entrySet()) {
        Path copy = replacement.begin(entry.getKey(), entry.getValue().directory);
        GradeResult result = entry.getValue().result;
        if (entry.getValue().isRepriced || !result.submission().equals(entry.getKey())) {
          ResultFolder.write(ResultFolder.resultFileIn(copy), result.withName(entry.getKey()));
        }
        replacement.commit(entry.getKey());
      }
    }
  }
}
