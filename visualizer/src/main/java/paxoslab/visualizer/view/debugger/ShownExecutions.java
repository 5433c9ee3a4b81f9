package paxoslab.visualizer.view.debugger;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import paxoslab.debug.ExecutedLine;
import paxoslab.wire.Place;

/**
 * Chooses the executions whose values a listing shows beside its lines. A step may call a method or
 * repeat a loop several times, and the values of different <i>passes</i> would contradict each
 * other. So each method shows one pass: its last one up to a given execution, or else its first.
 */
final class ShownExecutions {
  private ShownExecutions() {}

  /**
   * Returns the execution to show for each line. A line that ran only in other passes has none.
   *
   * @param lines a step's executions, in order
   * @param focus the position of an execution that must be shown
   */
  static Map<Place, ExecutedLine> around(int focus, List<ExecutedLine> lines) {
    Map<Integer, Integer> nextInCall = nextInCall(lines);
    Set<Integer> continuesCall = new HashSet<>(nextInCall.values());
    Map<String, Map<Place, Integer>> positionsByMethod = new HashMap<>();
    Set<String> finishedMethods = new HashSet<>();
    for (int i = 0; i < lines.size(); i++) {
      Place place = lines.get(i).place();
      String method = method(lines.get(i));
      Map<Place, Integer> shown = positionsByMethod.computeIfAbsent(method, _ -> new HashMap<>());
      Integer previous = shown.get(place);
      Integer next = nextInCall.get(i);
      // A single repeated line only ends a loop, or a statement of several lines.
      boolean repeatsLoop = next != null && shown.containsKey(lines.get(next).place());
      boolean beginsCall = !continuesCall.contains(i);
      if (previous != null && (repeatsLoop || beginsCall)) {
        if (i > focus) {
          finishedMethods.add(method);
        } else {
          shown.values().removeIf(position -> beginsCall || position >= previous);
        }
      }
      if (!finishedMethods.contains(method)) {
        shown.put(place, i);
      }
    }
    return positionsByMethod.values().stream()
        .flatMap(shown -> shown.entrySet().stream())
        .collect(
            Collectors.toMap(
                Map.Entry::getKey, entry -> lines.get(entry.getValue()), (first, _) -> first));
  }

  /** Maps the position of an execution to that of the next one in the same call of its method. */
  private static Map<Integer, Integer> nextInCall(List<ExecutedLine> lines) {
    Map<Integer, Integer> next = new HashMap<>();
    Map<Integer, NavigableMap<Integer, Integer>> stackByTask = new HashMap<>();
    for (int i = 0; i < lines.size(); i++) {
      ExecutedLine line = lines.get(i);
      var stack = stackByTask.computeIfAbsent(line.task(), _ -> new TreeMap<>());
      stack.tailMap(line.depth(), /* inclusive= */ false).clear();
      Integer previous = stack.put(line.depth(), i);
      if (previous != null && method(lines.get(previous)).equals(method(line))) {
        next.put(previous, i);
      }
    }
    return next;
  }

  private static String method(ExecutedLine line) {
    return line.place().file() + " " + line.method();
  }
}
