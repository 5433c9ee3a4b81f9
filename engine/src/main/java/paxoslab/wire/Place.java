package paxoslab.wire;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A line of a source file, numbered from 1. Traces and results store it in a string called a
 * <em>location</em>, which may begin with the method: {@code Peer.start, Peer.java:41}.
 */
public record Place(String file, int line) {
  private static final String METHOD_SEPARATOR = ", ";
  private static final String METHOD = "[\\w$]+\\.[\\w$<>]+|the \\w+(?: \\w+)? of [\\w$.]+";
  private static final String FILE_AND_LINE = "([^\\s:,(\"]+\\.java):(\\d{1,8})";
  private static final Pattern PLACE_AT_END = Pattern.compile(FILE_AND_LINE + "$");
  private static final Pattern LOCATION_IN_TEXT =
      Pattern.compile("(?:(?:" + METHOD + ")" + METHOD_SEPARATOR + ")?" + FILE_AND_LINE);

  /** The place at the end of a location; empty if the location names no line. */
  public static Optional<Place> parse(@Nullable String location) {
    Matcher place = PLACE_AT_END.matcher(location == null ? "" : location);
    return place.find()
        ? Optional.of(new Place(place.group(1), Integer.parseInt(place.group(2))))
        : Optional.empty();
  }

  /** A location without its method, such as {@code Peer.java:41}, even if it names no line. */
  public static String withoutMethod(String location) {
    int end = location.lastIndexOf(METHOD_SEPARATOR);
    return end < 0 ? location : location.substring(end + METHOD_SEPARATOR.length());
  }

  /** A location's method, such as {@code Peer.start}; the whole location if it names none. */
  public static String methodOf(String location) {
    int end = location.lastIndexOf(METHOD_SEPARATOR);
    return end < 0 ? location : location.substring(0, end);
  }

  /** Replaces each location in a text, such as the message of a student's exception. */
  public static String replaceAll(String text, String replacement) {
    return LOCATION_IN_TEXT.matcher(text).replaceAll(Matcher.quoteReplacement(replacement));
  }

  @Override
  public String toString() {
    return file + ":" + line;
  }
}
