package paxoslab.solution.bytecode;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Parses compact tables of class and member names. A line holds either one name, or a prefix
 * followed by several endings. For example, {@code java/io/ Reader Writer} stands for {@code
 * java/io/Reader} and {@code java/io/Writer}.
 */
final class NameTable {
  private NameTable() {}

  static Set<String> names(String table) {
    Set<String> names = new LinkedHashSet<>();
    for (String line : table.lines().toList()) {
      List<String> words = Arrays.asList(line.strip().split(" ", -1));
      if (words.size() == 1) {
        names.add(words.getFirst());
      }
      words.stream().skip(1).forEach(word -> names.add(words.getFirst() + word));
    }
    return names;
  }

  /**
   * Parses a table in which each unindented line is the advice for the names indented below it.
   * Returns the advice by name.
   */
  static Map<String, String> advice(String table) {
    Map<String, String> byName = new LinkedHashMap<>();
    String advice = "";
    for (String line : table.lines().toList()) {
      if (!line.startsWith(" ")) {
        advice = line;
      } else {
        for (String name : names(line)) {
          byName.put(name, advice);
        }
      }
    }
    return byName;
  }
}
