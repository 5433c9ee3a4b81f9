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

/**
 * Chooses the ranges of source code that the debugger shows: the lines that ran, with a few lines
 * of context.
 */
final class Excerpts {
  /**
   * The number of lines shown after one that ran, so that a branch that wasn't taken is visible.
   */
  private static final int CONTEXT_LINES_AFTER = 2;

  /** Excerpts that are at most this many lines apart can be merged. */
  private static final int MAX_MERGED_GAP = 6;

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
        byFile.computeIfAbsent(place.file(), _ -> new TreeSet<>()).add(place.line());
      }
    }
    List<Excerpt> excerpts = new ArrayList<>();
    byFile.forEach((file, lines) ->
        excerpts.addAll(inFile(file, lines, sources.getOrDefault(file, List.of()))));
    return places.stream()
        .flatMap(place -> excerpts.stream().filter(excerpt -> excerpt.contains(place)))
        .distinct()
        .toList();
  }

  private static List<Excerpt> inFile(
      String file, NavigableSet<Integer> lines, List<String> source) {
    List<Excerpt> excerpts = new ArrayList<>();
    for (int line : lines) {
      // Line numbers start at 1, so source.get(n) is the line after line n.
      int first = line > 1 && isCode(source.get(line - 2)) ? line - 1 : line;
      int last = line;
      while (last < source.size()
          && isCode(source.get(last))
          && (last < line + CONTEXT_LINES_AFTER || continuesOnNextLine(source.get(last - 1)))) {
        last++;
      }
      if (!excerpts.isEmpty() && shouldMerge(excerpts.getLast().last, first, source)) {
        first = excerpts.removeLast().first;
      }
      excerpts.add(new Excerpt(file, first, last));
    }
    return excerpts;
  }

  /**
   * Nearby excerpts merge unless a blank line separates them. That usually marks another method,
   * and methods should appear in the order in which they ran.
   */
  private static boolean shouldMerge(int last, int first, List<String> source) {
    return first - last <= MAX_MERGED_GAP
        && IntStream.range(last, first - 1).noneMatch(i -> source.get(i).isBlank());
  }

  private static boolean isCode(String line) {
    String text = line.strip();
    return !text.isEmpty() && !text.startsWith("/*") && !text.startsWith("*");
  }

  /** True if the statement on this line of Java continues on the next. */
  static boolean continuesOnNextLine(String line) {
    String code = line.replaceFirst("(^|\\s)//.*", "").strip();
    return !code.isEmpty() && ";{}:".indexOf(code.charAt(code.length() - 1)) < 0;
  }
}
