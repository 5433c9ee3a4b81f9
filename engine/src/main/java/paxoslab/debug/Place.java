package paxoslab.debug;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A line of a source file, numbered from 1. */
public record Place(String file, int line) {

  /** The place at the end of a trace's location, such as {@code Peer.start, Peer.java:41}. */
  public static Optional<Place> of(@Nullable String location) {
    return paxoslab.wire.Place.of(location).map(place -> new Place(place.file(), place.line()));
  }

  @Override
  public String toString() {
    return file + ":" + line;
  }
}
