package paxoslab.debug;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects a running method's parameters and local variables from the lines that it has run. */
final class LocalVariables {
  private LocalVariables() {}

  /**
   * The variables in scope at a line, the most recently used first. An object has the content that
   * it had at the end of the last turn, because callbacks may have changed it since the line ran.
   *
   * @param turns the recording's turns, which include the line's
   */
  static List<LineValue> at(RecordedLine line, List<Turn> turns) {
    Map<String, LineValue> byName = new LinkedHashMap<>();
    int heapTime = turns.getLast().heapTime;
    for (Turn turn : turns.subList(0, line.turn().index + 1).reversed()) {
      for (RecordedLine earlier : turn.lines.reversed()) {
        if (!isOfSameCall(earlier, line)) {
          continue;
        }
        for (RecordedLine.NamedValue named : earlier.values().reversed()) {
          HeapValue value = new HeapValue(named.value().heap(), named.value().value(), heapTime);
          if (line.method().outline().isInScope(named.name(), line.place().line())
              && !value.isOpaque()) {
            byName.computeIfAbsent(
                named.name(), name -> new LineValue(name, value.text(), List.of()));
          }
        }
        if (earlier.isMethodEntry()) {
          return List.copyOf(byName.values());
        }
      }
      if (turn.truncated && turn != line.turn()) {
        break; // The missing lines may have assigned any variable.
      }
    }
    return List.copyOf(byName.values());
  }

  private static boolean isOfSameCall(RecordedLine first, RecordedLine second) {
    return first.task() == second.task()
        && first.depth() == second.depth()
        && first.method() == second.method();
  }
}
