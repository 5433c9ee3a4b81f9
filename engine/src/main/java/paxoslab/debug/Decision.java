package paxoslab.debug;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.wire.Place;

/**
 * The last execution of a source line in some stretch of code, with the lines that its condition
 * kept from running there.
 *
 * @param parts one for the line's method, and one for each lambda on the line
 * @param index the position of the last part among the lines of the stretch
 * @param skipped consecutive lines of code, none of which ran in the stretch
 */
record Decision(Place place, List<RecordedLine> parts, int index, List<Integer> skipped) {

  /** One for each line that ran, in the order of their last executions. */
  static List<Decision> in(List<RecordedLine> lines) {
    Set<Place> ran = new HashSet<>();
    lines.forEach(line -> ran.add(line.place()));
    Map<Place, Decision> byPlace = new LinkedHashMap<>();
    for (int i = 0; i < lines.size(); i++) {
      RecordedLine line = lines.get(i);
      Decision earlier = byPlace.remove(line.place());
      List<RecordedLine> parts = new ArrayList<>(earlier == null ? List.of() : earlier.parts);
      // A statement that spans several lines, or that waits, returns to its line without values.
      if (!line.values().isEmpty() || parts.isEmpty()) {
        parts.removeIf(part -> part.method() == line.method());
        parts.add(line);
      }
      byPlace.put(line.place(), new Decision(line.place(), parts, i, List.of()));
    }
    return byPlace.values().stream().map(decision -> decision.withSkipped(ran)).toList();
  }

  private Decision withSkipped(Set<Place> ran) {
    RecordedLine condition = parts.stream().filter(Decision::branches).findFirst().orElse(null);
    if (condition == null) {
      return this;
    }
    List<Integer> later =
        condition.method().lines().stream().filter(line -> line > place.line()).sorted().toList();
    List<Integer> ifJumped = firstUnexecuted(later, ran);
    int target = condition.method().outline().branches().getOrDefault(place.line(), 0);
    List<Integer> ifFellThrough =
        firstUnexecuted(later.stream().dropWhile(line -> line != target).toList(), ran);
    return new Decision(place, parts, index, ifJumped.isEmpty() ? ifFellThrough : ifJumped);
  }

  private List<Integer> firstUnexecuted(List<Integer> lines, Set<Place> ran) {
    return lines.stream().takeWhile(line -> !ran.contains(new Place(place.file(), line))).toList();
  }

  private static boolean branches(RecordedLine line) {
    return line.method().outline().branches().containsKey(line.place().line());
  }

  boolean isCondition() {
    return parts.stream().anyMatch(Decision::branches);
  }

  /** The values that the line read or set, without the exception that the report has named. */
  List<LineValue> values() {
    Map<String, LineValue> byName = new LinkedHashMap<>();
    for (RecordedLine part : parts) {
      part.withoutOpaqueValues().toExecutedLine().locals().stream()
          .filter(value -> !(value.isOutcome() && part.method().lambda()))
          .forEach(value -> byName.put(value.name(), value));
    }
    byName.remove(LineValue.THROWS);
    return List.copyOf(byName.values());
  }

  /**
   * The path of a field's element, such as {@code log[2]}, if this line reads exactly one as {@code
   * log[i]} or {@code log.get(i)}; otherwise the field's own path.
   */
  String narrowToElement(String field) {
    String name = field.substring(field.lastIndexOf('.') + 1);
    List<RecordedLine.NamedValue> values =
        parts.stream().flatMap(part -> part.values().stream()).toList();
    Set<String> expressions = new HashSet<>();
    values.forEach(value -> expressions.add(value.name()));
    List<String> keys =
        values.stream()
            .filter(key ->
                expressions.contains("%s[%s]".formatted(name, key.name()))
                    || expressions.contains("%s.get(%s)".formatted(name, key.name())))
            .map(key -> HeapValueFormatter.formatKey(key.value()))
            .distinct()
            .toList();
    return keys.size() == 1 ? "%s[%s]".formatted(field, keys.getFirst()) : field;
  }
}
