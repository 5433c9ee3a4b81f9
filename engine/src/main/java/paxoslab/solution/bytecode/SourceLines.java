package paxoslab.solution.bytecode;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the line that declares a record's component, because class files have lines only for code.
 *
 * @param texts sources by file name; none if only classes are at hand
 */
record SourceLines(Map<String, String> texts) {
  /** The line that declares a record's component, or else the record; 0 without its source. */
  int lineOfComponent(String file, String owner, String component) {
    List<String> lines = texts.getOrDefault(file, "").lines().toList();
    int from = beginOf(owner, lines);
    String declared = ".*[\\w>\\]]\\s+" + Pattern.quote(component) + "\\s*[,)].*";
    return first(lines, from, declared).orElse(lines.isEmpty() ? 0 : from + 1);
  }

  /**
   * The index of the line in which a class begins: an inner class is searched for in its outer one.
   */
  private static int beginOf(String owner, List<String> lines) {
    int at = 0;
    for (String part : owner.substring(owner.lastIndexOf('/') + 1).split("\\$", -1)) {
      // A local class has a number before its name, and an anonymous one nothing after it.
      String name = part.replaceFirst("^\\d+", "");
      if (!name.isEmpty()) {
        String declaration = "\\b(?:class|enum|record|interface)\\s+" + Pattern.quote(name) + "\\b";
        at = first(lines, at, ".*" + declaration + ".*").orElse(at + 1) - 1;
      }
    }
    return at;
  }

  /** The first line that matches; lines are counted from 1, their places in the list from 0. */
  private static OptionalInt first(List<String> lines, int from, String regex) {
    Pattern wanted = Pattern.compile(regex);
    return IntStream.range(from, lines.size())
        .filter(i -> wanted.matcher(lines.get(i)).matches())
        .map(i -> i + 1)
        .findFirst();
  }
}
