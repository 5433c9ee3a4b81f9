package paxoslab.debug;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A line of a source file, numbered from 1. */
public record Place(String file, int line) {
  private static final Pattern END = Pattern.compile("([^\\s:,]+\\.java):(\\d{1,8})$");

  /** The place at the end of a trace's location, such as {@code Peer.start, Peer.java:41}. */
  public static Optional<Place> of(@Nullable String location) {
    Matcher place = END.matcher(location == null ? "" : location);
    return place.find()
        ? Optional.of(new Place(place.group(1), Integer.parseInt(place.group(2))))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return file + ":" + line;
  }
}
