package paxoslab.debug;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A change as recorded on the tape. Its text is built on demand.
 *
 * @param paths the paths from the node's roots to the changed variable, shortest first
 * @param object the object whose slots changed
 * @param line null if no traced line made it
 */
record Write(
    Turn turn,
    @Nullable RecordedLine line,
    int object,
    List<String> paths,
    @Nullable HeapValue before,
    @Nullable HeapValue after) {
  /** True if it changes the variable at a path, a part of it, or something that holds it. */
  boolean concerns(String path) {
    return paths.stream()
        .anyMatch(own -> HeapValue.contains(own, path) || HeapValue.contains(path, own));
  }

  /** This write as a change of the variable at a path or of a part of it; null if it is none. */
  @Nullable Write of(String path) {
    for (String own : paths) {
      if (HeapValue.contains(path, own)) {
        return new Write(turn, line, object, List.of(own), before, after);
      } else if (HeapValue.contains(own, path)) {
        String rest = path.substring(own.length());
        HeapValue old = before == null ? null : before.find(rest);
        HeapValue now = after == null ? null : after.find(rest);
        return HeapValue.same(old, now)
            ? null
            : new Write(turn, line, object, List.of(path), old, now);
      }
    }
    return null;
  }

  Change change() {
    return new Change(
        turn.event,
        paths.get(0).substring(1),
        Difference.between(before, after),
        line == null ? null : line.place(),
        line == null ? null : line.caller(),
        false);
  }
}
