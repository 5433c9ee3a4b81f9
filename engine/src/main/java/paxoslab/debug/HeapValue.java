package paxoslab.debug;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.recorder.Tape;
import paxoslab.recorder.Tape.Shape;

/**
 * A value in a node's recorded memory at one point in time. It is either an object or a plain
 * value, such as a number or a string, of which only the text was recorded.
 *
 * <p>An object's <i>parts</i> are its fields, elements or map entries. They are stored in
 * <i>slots</i>, two for a map entry and one otherwise. Each part has a <i>label</i>, such as {@code
 * .log} or {@code [2]}, and labels form a path as in Java: {@code .log[2].term}.
 *
 * @param value an object's id or, if negative, the complement ({@code ~}) of a text's index; slots
 *     have the same encoding
 * @param time the {@link Heap}'s time, which selects the version of each object
 */
record HeapValue(Heap heap, int value, int time) {
  private static final int MAX_LEAF_DEPTH = 2;
  private static final int MAX_COMPARISON_DEPTH = 8;

  /** A field, element or entry. */
  record Part(String label, HeapValue value) {}

  /** True if a path leads to a variable or into it. */
  static boolean containsPath(String variablePath, String path) {
    return path.startsWith(variablePath)
        && (path.length() == variablePath.length()
            || ".[".indexOf(path.charAt(variablePath.length())) >= 0);
  }

  boolean isObject() {
    return value >= 0;
  }

  Heap.Type type() {
    return heap.type(value);
  }

  boolean hasShape(Shape shape) {
    return isObject() && type().shape() == shape;
  }

  boolean hasFields() {
    return hasShape(Shape.OBJECT) || hasShape(Shape.RECORD);
  }

  boolean isCollection() {
    return hasShape(Shape.LIST) || hasShape(Shape.SET) || hasShape(Shape.MAP);
  }

  /** True for a collection of objects other than records. Only its last item is checked. */
  boolean holdsMutableObjects() {
    int[] slots = slots();
    return isCollection()
        && slots.length > 0
        && resolve(slots[slots.length - 1]).hasShape(Shape.OBJECT);
  }

  /** True for an object whose content isn't recorded, such as a lambda or a future. */
  boolean isOpaque() {
    return !isObject() && plainText().startsWith("<");
  }

  /** The recorded text of a value that is no object. */
  String plainText() {
    return heap.text(~value);
  }

  int[] slots() {
    return isObject() ? heap.slots(value, time) : new int[0];
  }

  /**
   * An object's number of parts, including unrecorded ones; {@link Tape#NONE} if it was unreadable.
   */
  int size() {
    return heap.size(value, time);
  }

  /** The value that a slot refers to, at the same time as this one. */
  HeapValue resolve(int slotValue) {
    return new HeapValue(heap, slotValue, time);
  }

  /** The number of slots per part: two in a map, else one. */
  int slotsPerPart() {
    return hasShape(Shape.MAP) ? 2 : 1;
  }

  List<Part> parts() {
    int[] slots = slots();
    return parts(slots, 0, slots.length);
  }

  /** The parts in a range of this object's slots. */
  List<Part> parts(int[] slots, int from, int to) {
    List<Part> parts = new ArrayList<>();
    for (int i = from; i + slotsPerPart() <= to; i += slotsPerPart()) {
      parts.add(new Part(label(slots, i), resolve(slots[i + slotsPerPart() - 1])));
    }
    return parts;
  }

  /** The label of the part that begins at a slot. */
  String label(int[] slots, int index) {
    return switch (type().shape()) {
      case OBJECT, RECORD -> "." + type().fields().get(index);
      case LIST -> "[" + index + "]";
      case SET, MAP -> "[" + HeapValueFormatter.formatKey(resolve(slots[index])) + "]";
      case OPTIONAL, BOX -> ".value";
    };
  }

  /** The part at a path; null if there is none. */
  @Nullable HeapValue find(String path) {
    if (path.isEmpty()) {
      return this;
    }
    int[] slots = slots();
    for (int i = 0; i + slotsPerPart() <= slots.length; i += slotsPerPart()) {
      String label = label(slots, i);
      HeapValue found =
          containsPath(label, path)
              ? resolve(slots[i + slotsPerPart() - 1]).find(path.substring(label.length()))
              : null;
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /** True if both exist and have equal content, or neither exists. */
  static boolean contentEquals(@Nullable HeapValue a, @Nullable HeapValue b) {
    return a == null || b == null ? a == null && b == null : a.contentEquals(b, new HashSet<>(), 0);
  }

  private boolean contentEquals(HeapValue other, Set<List<Integer>> compared, int depth) {
    if (!isObject() || !other.isObject() || depth > MAX_COMPARISON_DEPTH) {
      return value == other.value;
    } else if (!compared.add(List.of(value, other.value))) {
      return true; // This pair was visited before, as in a cycle.
    }
    int[] slots = slots();
    int[] otherSlots = other.slots();
    boolean same =
        type().shape() == other.type().shape()
            && (!hasFields() || type().equals(other.type()))
            && slots.length == otherSlots.length
            && size() == other.size();
    for (int i = 0; same && i < slots.length; i++) {
      same = resolve(slots[i]).contentEquals(other.resolve(otherSlots[i]), compared, depth + 1);
    }
    return same;
  }

  /** The plain values in a record and in the records that it holds, in order. */
  List<String> leaves() {
    return leaves(0);
  }

  private List<String> leaves(int depth) {
    if (!isObject()) {
      return List.of(plainText());
    }
    return !hasShape(Shape.RECORD) || depth > MAX_LEAF_DEPTH
        ? List.of()
        : Arrays.stream(slots())
            .boxed()
            .flatMap(slot -> resolve(slot).leaves(depth + 1).stream())
            .toList();
  }

  /** The value on one line, shortened if it is long. */
  String text() {
    return HeapValueFormatter.format(this, HeapValueFormatter.LINE_WIDTH);
  }

  /** Like {@link #text}, but gives a record more room, because any of its fields may matter. */
  String longText() {
    return hasShape(Shape.RECORD)
        ? HeapValueFormatter.format(this, 3 * HeapValueFormatter.LINE_WIDTH)
        : text();
  }
}
