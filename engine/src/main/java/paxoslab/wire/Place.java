package paxoslab.wire;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A line of a source file, numbered from 1. */
public record Place(String file, int line) implements Location {
  private static final String METHOD = "[\\w$]+\\.[\\w$<>]+|the \\w+(?: \\w+)? of [\\w$.]+";
  private static final String FILE_AND_LINE = "([^\\s:,(\"]+\\.java):(\\d{1,8})";
  private static final Pattern PLACE = Pattern.compile(FILE_AND_LINE);
  private static final Pattern LOCATION_IN_TEXT =
      Pattern.compile("(?:(?:" + METHOD + "), )?" + FILE_AND_LINE);

  /** Reads a text such as {@code Peer.java:41}; empty if it is anything else. */
  public static Optional<Place> parse(String text) {
    Matcher place = PLACE.matcher(text);
    return place.matches()
        ? Optional.of(new Place(place.group(1), Integer.parseInt(place.group(2))))
        : Optional.empty();
  }

  /** The line of a location that may be unknown; empty also if it names none. */
  public static Optional<Place> of(@Nullable Location location) {
    return location == null ? Optional.empty() : location.place();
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
