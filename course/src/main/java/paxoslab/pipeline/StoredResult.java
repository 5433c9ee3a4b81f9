package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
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
    for (GradeResult result : folder.all()) {
      all.put(result.submission(), new StoredResult(result, folder.of(result.submission()), false));
    }
    return all;
  }

  /** The same with new points, where they follow from the saved verdicts. */
  static Map<String, StoredResult> in(ResultFolder folder, Repricing points) throws IOException {
    Map<String, StoredResult> all = in(folder);
    if (points.changesOnlyPoints()) {
      all.replaceAll(
          (name, old) ->
              points.of(old.result).map(now -> new StoredResult(now, old.files, true)).orElse(old));
    }
    return all;
  }

  /** Copies results into a folder, each under its key. */
  static void copy(Map<String, StoredResult> results, ResultFolder into) throws IOException {
    try (Replacement place = new Replacement(into, results.keySet())) {
      for (Map.Entry<String, StoredResult> each : results.entrySet()) {
        Path made = place.begin(each.getKey(), each.getValue().files);
        if (each.getValue().isRepriced) {
          ResultFolder.write(ResultFolder.fileIn(made), each.getValue().result);
        }
        place.put(each.getKey());
      }
    }
  }
}
