package paxoslab.solution;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import paxoslab.wire.Location;
import paxoslab.wire.Place;

/** Looks up the source code at a location such as {@code PaxosPeer.start, PaxosPeer.java:41}. */
public final class SourceLine {
  private SourceLine() {}

  /**
   * The line without its indentation; empty if the files don't have it.
   *
   * @param files texts by file name
   */
  public static Optional<String> at(Location location, Map<String, String> files) {
    return Place.of(location).flatMap(place -> at(place, files));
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
  public static Optional<String> withCondition(Location location, Map<String, String> files) {
    Place place = Place.of(location).orElse(null);
    if (place == null) {
      return Optional.empty();
    }
    List<String> lines = lines(place, files).toList();
    return at(place, files).map(line -> line + restOfCondition(lines, place.line(), _ -> true));
  }

  /**
   * Returns the following lines that continue a line with {@code &&} or {@code ||}, each preceded
   * by a space. Reports quote the whole condition, because quoting a part would suggest that this
   * part decided the outcome.
   *
   * @param lineNumber the number of the first line, counted from 1
   * @param mayInclude tests the number of each following line; the result ends before the first
   *     that fails
   */
  public static String restOfCondition(
      List<String> lines, int lineNumber, IntPredicate mayInclude) {
    StringBuilder rest = new StringBuilder();
    for (int next = lineNumber + 1;
        next > 1 && next <= lines.size() && mayInclude.test(next);
        next++) {
      String previous = lines.get(next - 2).strip();
      String line = lines.get(next - 1).strip();
      boolean continuesCondition =
          Stream.of("&&", "||").anyMatch(op -> previous.endsWith(op) || line.startsWith(op));
      if (previous.contains("//") || !continuesCondition) {
        break;
      }
      rest.append(' ').append(line);
    }
    return rest.toString();
  }
}
