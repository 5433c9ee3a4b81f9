package paxoslab.debug;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.recorder.Tape;
import paxoslab.recorder.Tape.Shape;

/** A field, element or map entry in a node's state, with its value after one {@link NodeStep}. */
public final class Variable {
  private final @Nullable Variable parent;
  private final String label;
  private final String path;
  private final HeapValue value;
  private final Turn turn;

  Variable(@Nullable Variable parent, String label, HeapValue value, Turn turn) {
    this.parent = parent;
    this.label = label;
    this.path = parent == null ? label : parent.path + label;
    this.value = value;
    this.turn = turn;
  }

  /** The last label of the path, such as {@code term} or {@code [2]}. */
  public String name() {
    return label.startsWith(".") ? label.substring(1) : label;
  }

  /** The full path, such as {@code log[2].term}, as {@link Recording#history} takes it. */
  public String path() {
    return path.substring(1);
  }

  /** True if a path leads to this variable or into it. */
  public boolean contains(String other) {
    return HeapValue.containsPath(path(), other);
  }

  /** The value on one line, shortened if it is long. */
  public String text() {
    return value.text();
  }

  HeapValue value() {
    return value;
  }

  /** True if the step changed it, or a part of it. */
  public boolean changed() {
    return turn.writes.stream().anyMatch(write -> write.narrowTo(path) != null);
  }

  /** Its fields, elements or entries; none for a plain value or at the end of a cycle. */
  public List<Variable> children() {
    boolean plain =
        value.hasShape(Shape.BOX)
            && value.parts().stream().noneMatch(part -> part.value().isObject());
    return plain || ancestorWithSameObject() != null
        ? List.of()
        : value.parts().stream()
            .map(part -> new Variable(this, part.label(), part.value(), turn))
            .toList();
  }

  /** True for an object of a class other than a record, whose fields may change. */
  public boolean isMutableObject() {
    return value.hasShape(Shape.OBJECT);
  }

  /** Why some or all of its children are missing. */
  public Optional<DebugNotice> notice() {
    Variable ancestor = ancestorWithSameObject();
    if (ancestor != null) {
      String ancestorPath = ancestor.path.isEmpty() ? "this" : ancestor.path();
      return Optional.of(
          new DebugNotice(
              DebugNotice.Kind.CYCLE,
              "A cycle: this is the same object as %s.".formatted(ancestorPath)));
    } else if (value.isObject() && value.size() == Tape.NONE) {
      return Optional.of(
          new DebugNotice(
              DebugNotice.Kind.UNREADABLE,
              "Not read: it is a stale view, or reading it would run one of your methods."));
    } else if (value.isObject() && value.size() > Tape.MAX_ITEMS) {
      String text = "Only the first %,d of its %,d items are recorded.";
      return Optional.of(
          new DebugNotice(
              DebugNotice.Kind.HUGE_COLLECTION,
              String.format(Locale.ROOT, text, Tape.MAX_ITEMS, value.size())));
    }
    return Optional.empty();
  }

  private @Nullable Variable ancestorWithSameObject() {
    Variable ancestor = value.isObject() ? parent : null;
    while (ancestor != null && ancestor.value.value() != value.value()) {
      ancestor = ancestor.parent;
    }
    return ancestor;
  }
}
