package paxoslab.solution;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import paxoslab.wire.Place;

/** Looks up the code at a place such as {@code PaxosPeer.start, PaxosPeer.java:41}. */
public final class SourceLine {
  private SourceLine() {}

  /**
   * The line without its indentation; empty if the files don't have it.
   *
   * @param files texts by file name
   */
  public static Optional<String> at(String place, Map<String, String> files) {
    return Place.of(place).flatMap(found -> at(found, files));
  }

  private static Optional<String> at(Place place, Map<String, String> files) {
    if (place.line() < 1) {
      return Optional.empty();
    }
    return lines(place, files).skip(place.line() - 1L).findFirst().map(String::strip);
  }

  private static Stream<String> lines(Place place, Map<String, String> files) {
    return files.getOrDefault(place.file(), "").lines();
  }

  /** The source line at a place, followed by the lines that continue a condition in it. */
  public static Optional<String> withCondition(String place, Map<String, String> files) {
    Place found = Place.of(place).orElse(null);
    if (found == null) {
      return Optional.empty();
    }
    List<String> lines = lines(found, files).toList();
    return at(found, files).map(line -> line + restOfCondition(lines, found.line(), any -> true));
  }

  /**
   * The lines that continue a line with {@code &&} or {@code ||}, each after a space. Half of a
   * condition would suggest that this half decided it.
   *
   * @param number of the line, from 1
   * @param joins false for the number of a line at which to stop
   */
  public static String restOfCondition(List<String> lines, int number, IntPredicate joins) {
    StringBuilder rest = new StringBuilder();
    for (int next = number + 1; next > 1 && next <= lines.size() && joins.test(next); next++) {
      String before = lines.get(next - 2).strip();
      String line = lines.get(next - 1).strip();
      if (before.contains("//")
          || Stream.of("&&", "||").noneMatch(op -> before.endsWith(op) || line.startsWith(op))) {
        break;
      }
      rest.append(' ').append(line);
    }
    return rest.toString();
  }
}
