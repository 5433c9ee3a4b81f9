package paxoslab.intake;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Shortens a list of skipped files. A folder that has many skipped files, and none of the
 * solution's sources, is collapsed into one entry.
 */
final class SkippedFilesSummary {
  private static final int MIN_FILES_TO_COLLAPSE = 10;

  private SkippedFilesSummary() {}

  /**
   * Returns the reasons for skipping by path, with each collapsed folder in place of its files.
   *
   * @param chosen the solution's sources
   */
  static Map<String, String> collapseFolders(
      Map<String, String> reasonByPath, List<SourceFile> chosen) {
    Map<String, Integer> countByFolder = new TreeMap<>();
    for (String path : reasonByPath.keySet()) {
      for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
        countByFolder.merge(path.substring(0, slash + 1), 1, Integer::sum);
      }
    }
    countByFolder.values().removeIf(count -> count < MIN_FILES_TO_COLLAPSE);
    chosen.forEach(source -> countByFolder.keySet().removeIf(source.path()::startsWith));
    Map<String, String> collapsed = new TreeMap<>(reasonByPath);
    countByFolder.forEach((folder, count) -> {
      // A folder inside one that is already collapsed has no files left.
      if (collapsed.keySet().removeIf(path -> path.startsWith(folder))) {
        collapsed.put(folder, count + " files that don't count");
      }
    });
    return collapsed;
  }
}
