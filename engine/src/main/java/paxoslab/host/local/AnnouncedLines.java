package paxoslab.host.local;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Location;

/**
 * Decodes the lines that a student's rewritten code announces to the guard. They are string
 * constants of its classes, so there are few, and all events at one line share an object.
 */
final class AnnouncedLines {
  private static final Map<String, Location> DECODED = new ConcurrentHashMap<>();

  private AnnouncedLines() {}

  static @Nullable Location decode(@Nullable String constant) {
    return constant == null ? null : DECODED.computeIfAbsent(constant, Location::parse);
  }
}
