package paxoslab.debug;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A recorded change of one variable of a node. {@link #change} formats it on demand.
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
        .anyMatch(
            writtenPath ->
                HeapValue.contains(writtenPath, path) || HeapValue.contains(path, writtenPath));
  }

  /**
   * Narrows this write to the variable at a path; null if the write doesn't change that variable.
   */
  @Nullable Write of(String path) {
    for (String writtenPath : paths) {
      if (HeapValue.contains(path, writtenPath)) {
        return new Write(turn, line, object, List.of(writtenPath), before, after);
      } else if (HeapValue.contains(writtenPath, path)) {
        String rest = path.substring(writtenPath.length());
        HeapValue oldPart = before == null ? null : before.find(rest);
        HeapValue newPart = after == null ? null : after.find(rest);
        return HeapValue.same(oldPart, newPart)
            ? null
            : new Write(turn, line, object, List.of(path), oldPart, newPart);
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
