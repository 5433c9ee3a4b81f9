package paxoslab.debug;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.recorder.Tape.Role;
import paxoslab.recorder.Tape.Shape;
import paxoslab.solution.bytecode.TracedClasses;
import paxoslab.wire.Place;

/**
 * One execution of a source line, with the values that it used and the writes that it made.
 *
 * @param isMethodEntry true if it begins its method
 * @param inPoll true if it ran in the host's own call of status, min or max
 */
record RecordedLine(
    Turn turn,
    TracedClasses.Method method,
    Place place,
    @Nullable Place caller,
    int task,
    int depth,
    boolean isMethodEntry,
    boolean inPoll,
    List<NamedValue> values,
    List<Write> writes) {

  /**
   * The value of a variable or an expression.
   *
   * @param owner the object whose field it is; negative if it is no field, or a constant
   */
  record NamedValue(String name, HeapValue value, Role role, int owner) {
    /** The last label of a field's path, such as {@code .term}. */
    String label() {
      return "." + name.substring(name.lastIndexOf('.') + 1);
    }
  }

  Stream<HeapValue> arguments() {
    return values.stream()
        .filter(recorded -> recorded.role == Role.ARGUMENT)
        .map(NamedValue::value);
  }

  boolean beginsRestore() {
    return isMethodEntry && method.restores();
  }

  RecordedLine withoutOpaqueValues() {
    List<NamedValue> readable = values.stream().filter(named -> !named.value.isOpaque()).toList();
    return new RecordedLine(
        turn, method, place, caller, task, depth, isMethodEntry, inPoll, readable, writes);
  }

  /** Builds the public view, which merges the values of each name into one {@link LineValue}. */
  ExecutedLine toExecutedLine() {
    Map<String, List<NamedValue>> byName = new LinkedHashMap<>();
    values.forEach(
        recorded -> byName.computeIfAbsent(recorded.name, _ -> new ArrayList<>()).add(recorded));
    List<LineValue> locals = new ArrayList<>();
    byName.forEach((name, occurrences) -> {
      HeapValue first = occurrences.getFirst().value;
      HeapValue last = occurrences.getLast().value;
      boolean unchanged = occurrences.size() == 1 || HeapValue.contentEquals(first, last);
      boolean hasPart = unchanged && byName.keySet().stream().anyMatch(part -> isPart(part, name));
      if (occurrences.stream().anyMatch(occurrence -> isShown(occurrence, hasPart))) {
        locals.add(
            new LineValue(
                name, last.text(), unchanged ? List.of() : Difference.between(first, last)));
      }
    });
    return new ExecutedLine(
        place,
        method.name(),
        task,
        depth,
        turn.event,
        inPoll,
        List.copyOf(locals),
        writes.stream().map(Write::toChange).toList());
  }

  private static boolean isPart(String part, String whole) {
    return !part.equals(whole) && HeapValue.containsPath(whole, part);
  }

  /**
   * Decides whether a value is worth showing. One that the line only reads is hidden if it is a
   * mutable object, or if the line also shows a part of it ({@code hasPart}), or shows it as a
   * result or a change.
   */
  private boolean isShown(NamedValue recorded, boolean hasPart) {
    // A lambda's arguments include the variables that it captured.
    Role role = recorded.role == Role.ARGUMENT && method.lambda() ? Role.READ : recorded.role;
    return switch (role) {
      case ARGUMENT, RESULT -> true;
      case PASSED_ON -> false;
      case READ -> !hasPart && !recorded.value.hasShape(Shape.OBJECT) && !changes(recorded);
    };
  }

  /** True if the line also changes the field that it reads, or the collection in it. */
  boolean changes(NamedValue recorded) {
    return writes.stream()
        .anyMatch(write ->
            write.object() == recorded.value.value()
                || (write.object() == recorded.owner
                    && write.paths().getFirst().endsWith(recorded.label())));
  }

  /** True for the entry into {@link paxoslab.api.Paxos#status}, which the simulator polls. */
  boolean entersPaxosStatus() {
    return isMethodEntry() && method().name().equals("status");
  }
}
