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
 * One execution of a line, as recorded on the tape.
 *
 * @param entry true if it begins its method
 * @param asked true if it ran in the host's own call of status, min or max
 */
record RecordedLine(
    Turn turn,
    TracedClasses.Method method,
    Place place,
    @Nullable Place caller,
    int task,
    int depth,
    boolean entry,
    boolean asked,
    List<Held> values,
    List<Write> writes) {

  /**
   * The value of a variable or an expression.
   *
   * @param owner the object whose field it is; negative if it is no field, or a constant
   */
  record Held(String name, HeapValue value, Role role, int owner) {
    /** The last label of a field's path, such as {@code .term}. */
    String label() {
      return "." + name.substring(name.lastIndexOf('.') + 1);
    }
  }

  Stream<HeapValue> arguments() {
    return values.stream().filter(held -> held.role == Role.ARGUMENT).map(Held::value);
  }

  boolean beginsRestore() {
    return entry && method.restores();
  }

  Line line() {
    Map<String, List<Held>> byName = new LinkedHashMap<>();
    values.forEach(held -> byName.computeIfAbsent(held.name, any -> new ArrayList<>()).add(held));
    List<Local> locals = new ArrayList<>();
    byName.forEach(
        (name, held) -> {
          HeapValue first = held.get(0).value;
          HeapValue last = held.get(held.size() - 1).value;
          boolean stays = held.size() == 1 || HeapValue.same(first, last);
          boolean hasPart = stays && byName.keySet().stream().anyMatch(part -> isPart(part, name));
          if (held.stream().anyMatch(one -> isShown(one, hasPart))) {
            locals.add(
                new Local(name, last.text(), stays ? List.of() : Difference.between(first, last)));
          }
        });
    return new Line(
        place,
        method.name(),
        task,
        depth,
        turn.event,
        asked,
        List.copyOf(locals),
        writes.stream().map(Write::change).toList());
  }

  private static boolean isPart(String part, String whole) {
    return !part.equals(whole) && HeapValue.contains(whole, part);
  }

  /**
   * Hides a value that the line reads if a part of it, a result or a change is more informative.
   */
  private boolean isShown(Held held, boolean hasPart) {
    // A lambda's arguments include the variables that it captured.
    Role role = held.role == Role.ARGUMENT && method.lambda() ? Role.READ : held.role;
    return switch (role) {
      case ARGUMENT, RESULT -> true;
      case PASSED_ON -> false;
      case READ -> !hasPart && !held.value.has(Shape.OBJECT) && !changes(held);
    };
  }

  /** True if the line also changes the field that it reads, or the collection in it. */
  boolean changes(Held held) {
    return writes.stream()
        .anyMatch(
            write ->
                write.object() == held.value.value()
                    || (write.object() == held.owner
                        && write.paths().get(0).endsWith(held.label())));
  }
}
