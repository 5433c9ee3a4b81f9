package paxoslab.intake;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Shortens a list of skipped files: a folder with many of them and no used source gets one line.
 */
final class SkippedFilesSummary {
  private static final int MANY = 10;

  private SkippedFilesSummary() {}

  /**
   * Returns the list by path, with those folders in place of their files.
   *
   * @param chosen the solution's sources
   */
  static Map<String, String> of(Map<String, String> files, List<SourceFile> chosen) {
    Map<String, Integer> inFolder = new TreeMap<>();
    for (String path : files.keySet()) {
      for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
        inFolder.merge(path.substring(0, slash + 1), 1, Integer::sum);
      }
    }
    inFolder.values().removeIf(count -> count < MANY);
    chosen.forEach(source -> inFolder.keySet().removeIf(source.path()::startsWith));
    Map<String, String> folded = new TreeMap<>(files);
    inFolder.forEach(
        (folder, count) -> {
          // A folder inside one that is already collapsed has no files left.
          if (folded.keySet().removeIf(path -> path.startsWith(folder))) {
            folded.put(folder, count + " files that don't count");
          }
        });
    return folded;
  }
}
