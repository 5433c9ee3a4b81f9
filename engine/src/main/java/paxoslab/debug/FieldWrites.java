package paxoslab.debug;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;

/**
 * An index of the {@link Turn}s in which a node wrote each field, not counting its construction.
 */
final class FieldWrites {
  private final List<Turn> turns;

  /**
   * Maps a path, such as {@code log[2]}, to the indexes of the turns that wrote it or a part of it.
   */
  private final Map<String, NavigableSet<Integer>> writers = new HashMap<>();

  FieldWrites(List<Turn> turns) {
    this.turns = turns;
    for (Turn turn : turns) {
      if (!turn.constructsNode) {
        turn.writes.forEach(write -> write.paths().forEach(path -> add(path, turn)));
      }
    }
  }

  /** Indexes a write under its path and each enclosing path, without their leading dot. */
  private void add(String path, Turn turn) {
    for (int end = 1; end <= path.length(); end++) {
      if (end == path.length() || path.charAt(end) == '.' || path.charAt(end) == '[') {
        writers.computeIfAbsent(path.substring(1, end), _ -> new TreeSet<>()).add(turn.index);
      }
    }
  }

  boolean isEverWritten(String path) {
    return writers.containsKey(path);
  }

  /** The index of the last turn up to this one that wrote a path or a part of it; else -1. */
  int lastWriter(String path, Turn current) {
    return Objects.requireNonNullElse(
        writers.getOrDefault(path, Collections.emptyNavigableSet()).floor(current.index), -1);
  }

  /**
   * Finds the node's latest turn that wrote a field, and any others that did so in the same
   * microsecond. They count as one step, because an animation shows nothing between them. Returns
   * the turn before each of them, latest first.
   */
  List<Turn> turnsBeforeLatestChange(Turn current) {
    List<Turn> before = new ArrayList<>();
    long micros = 0;
    for (int i = Math.min(current.index, turns.size() - 1); i > 0; i--) {
      Turn turn = turns.get(i);
      if (turn.constructsNode || (!before.isEmpty() && turn.clockMicros != micros)) {
        break;
      } else if (!turn.writes.isEmpty()) {
        micros = turn.clockMicros;
        before.add(turns.get(i - 1));
      }
    }
    return before;
  }
}
