package paxoslab.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The lines at which a solution with a seeded bug differs from the correct one, numbered as in the
 * buggy source.
 *
 * @param written by file: the lines that are new or different
 * @param missing by file: the lines after which only something is missing
 */
record ChangedLines(Map<String, List<Integer>> written, Map<String, List<Integer>> missing) {
  private static final Pattern LINE = Pattern.compile("([\\w$]+\\.java):(\\d+)");

  /** A line with nothing but brackets says nothing that could be wrong. */
  private static final Pattern SAYS_SOMETHING = Pattern.compile("\\w");

  static ChangedLines between(Map<String, String> correct, Map<String, String> faulty) {
    ChangedLines changes = new ChangedLines(new HashMap<>(), new HashMap<>());
    faulty.forEach((file, text) -> {
      if (!text.equals(correct.get(file))) {
        changes.compare(file, lines(correct.getOrDefault(file, "")), lines(text));
      }
    });
    return changes;
  }

  private static List<String> lines(String text) {
    return text.lines().map(String::strip).toList();
  }

  /** Walks along the longest common subsequence of both. */
  private void compare(String file, List<String> old, List<String> now) {
    int[][] common = new int[old.size() + 1][now.size() + 1];
    for (int i = old.size() - 1; i >= 0; i--) {
      for (int j = now.size() - 1; j >= 0; j--) {
        common[i][j] =
            old.get(i).equals(now.get(j))
                ? common[i + 1][j + 1] + 1
                : Math.max(common[i + 1][j], common[i][j + 1]);
      }
    }
    List<Integer> lines = new ArrayList<>();
    List<Integer> gaps = new ArrayList<>();
    int i = 0;
    int j = 0;
    while (i < old.size() || j < now.size()) {
      if (i < old.size() && j < now.size() && old.get(i).equals(now.get(j))) {
        i++;
        j++;
      } else if (j == now.size() || (i < old.size() && common[i + 1][j] >= common[i][j + 1])) {
        if (SAYS_SOMETHING.matcher(old.get(i)).find()) {
          gaps.add(j);
        }
        i++;
      } else {
        j++;
        if (SAYS_SOMETHING.matcher(now.get(j - 1)).find()) {
          lines.add(j);
        }
      }
    }
    // Of a line that was replaced, the new one counts.
    gaps.removeIf(gap -> lines.contains(gap) || lines.contains(gap + 1));
    written.put(file, lines);
    missing.put(file, gaps.stream().distinct().toList());
  }

  /** True if the fault only takes lines away, so that no line is wrong. */
  boolean isOmission() {
    return written.values().stream().allMatch(List::isEmpty);
  }

  /**
   * How many lines there are from this one to the nearest change; both neighbours of a missing line
   * are one away.
   *
   * @param where as in a finding; may be null
   * @return empty if it is in another file, or names none
   */
  OptionalInt distance(@Nullable String where) {
    Matcher named = LINE.matcher(String.valueOf(where));
    if (!named.find()) {
      return OptionalInt.empty();
    }
    int line = Integer.parseInt(named.group(2));
    List<Integer> all = new ArrayList<>();
    written.getOrDefault(named.group(1), List.of()).forEach(at -> all.add(Math.abs(line - at)));
    missing
        .getOrDefault(named.group(1), List.of())
        .forEach(after -> all.add(line <= after ? after - line + 1 : line - after));
    return all.stream().mapToInt(distance -> distance).min();
  }
}
