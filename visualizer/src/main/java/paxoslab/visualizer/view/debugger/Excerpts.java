package paxoslab.visualizer.view.debugger;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import paxoslab.wire.Place;

/** Chooses the pieces of source code that show a step: its lines, and those that it skipped. */
final class Excerpts {
  /** Lines after one that ran: they show the branch that it didn't take. */
  private static final int AFTER = 2;

  /** A shorter gap between two excerpts is shown too. */
  private static final int GAP = 6;

  /** Consecutive lines of a file, including both ends. */
  record Excerpt(String file, int first, int last) {
    boolean contains(Place place) {
      return place.file().equals(file) && first <= place.line() && place.line() <= last;
    }
  }

  private Excerpts() {}

  /** The excerpts that contain the places, in the order of their first place. */
  static List<Excerpt> around(Collection<Place> places, Map<String, List<String>> sources) {
    Map<String, NavigableSet<Integer>> byFile = new HashMap<>();
    for (Place place : places) {
      if (place.line() >= 1
          && place.line() <= sources.getOrDefault(place.file(), List.of()).size()) {
        byFile.computeIfAbsent(place.file(), any -> new TreeSet<>()).add(place.line());
      }
    }
    List<Excerpt> all = new ArrayList<>();
    byFile.forEach(
        (file, lines) -> all.addAll(inFile(file, lines, sources.getOrDefault(file, List.of()))));
    return places.stream()
        .flatMap(place -> all.stream().filter(one -> one.contains(place)))
        .distinct()
        .toList();
  }

  private static List<Excerpt> inFile(
      String file, NavigableSet<Integer> lines, List<String> source) {
    List<Excerpt> excerpts = new ArrayList<>();
    for (int line : lines) {
      int first = line > 1 && isCode(source.get(line - 2)) ? line - 1 : line;
      int last = line;
      while (last < source.size()
          && isCode(source.get(last))
          && (last < line + AFTER || continues(source.get(last - 1)))) {
        last++;
      }
      int previous = excerpts.size() - 1;
      if (previous >= 0 && joins(excerpts.get(previous).last, first, source)) {
        first = excerpts.remove(previous).first;
      }
      excerpts.add(new Excerpt(file, first, last));
    }
    return excerpts;
  }

  /** An empty line between two excerpts usually separates methods, which run in their own order. */
  private static boolean joins(int last, int first, List<String> source) {
    return first - last <= GAP
        && IntStream.range(last, first - 1).noneMatch(i -> source.get(i).isBlank());
  }

  private static boolean isCode(String line) {
    String text = line.strip();
    return !text.isEmpty() && !text.startsWith("/*") && !text.startsWith("*");
  }

  /** True if the statement on this line of Java continues on the next. */
  static boolean continues(String line) {
    String code = line.replaceFirst("(^|\\s)//.*", "").strip();
    return !code.isEmpty() && ";{}:".indexOf(code.charAt(code.length() - 1)) < 0;
  }
}
