package paxoslab.debug;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A recorded change of one variable of a node. {@link #toChange} formats it on demand.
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
        .anyMatch(writtenPath ->
            HeapValue.containsPath(writtenPath, path) || HeapValue.containsPath(path, writtenPath));
  }

  /**
   * Narrows this write to the variable at a path; null if the write doesn't change that variable.
   */
  @Nullable Write narrowTo(String path) {
    for (String writtenPath : paths) {
      if (HeapValue.containsPath(path, writtenPath)) {
        return new Write(turn, line, object, List.of(writtenPath), before, after);
      } else if (HeapValue.containsPath(writtenPath, path)) {
        String rest = path.substring(writtenPath.length());
        HeapValue oldPart = before == null ? null : before.find(rest);
        HeapValue newPart = after == null ? null : after.find(rest);
        return HeapValue.contentEquals(oldPart, newPart)
            ? null
            : new Write(turn, line, object, List.of(path), oldPart, newPart);
      }
    }
    return null;
  }

  VariableChange toChange() {
    return new VariableChange(
        turn.event,
        paths.getFirst().substring(1),
        Difference.between(before, after),
        line == null ? null : line.place(),
        line == null ? null : line.caller(),
        false);
  }
}
