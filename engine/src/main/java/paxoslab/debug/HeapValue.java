package paxoslab.debug;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.recorder.Tape;
import paxoslab.recorder.Tape.Shape;
import paxoslab.wire.Brief;

/**
 * A value in a {@link Heap} at one point in time.
 *
 * <p>A path of labels selects a part of it, as in Java: {@code .log[2].term}.
 */
record HeapValue(Heap heap, int value, int time) {
  /** The number of characters for a value's one-line text. */
  static final int ROOM = 110;

  private static final int ROOM_OF_KEY = 60;
  private static final int DEEPEST = 8;

  /** A field, element or entry. */
  record Part(String label, HeapValue value) {}

  /** True if a path leads to a variable or into it. */
  static boolean contains(String whole, String part) {
    return part.startsWith(whole)
        && (part.length() == whole.length() || ".[".indexOf(part.charAt(whole.length())) >= 0);
  }

  boolean isObject() {
    return value >= 0;
  }

  Heap.Type type() {
    return heap.type(value);
  }

  boolean has(Shape shape) {
    return isObject() && type().shape() == shape;
  }

  boolean hasFields() {
    return has(Shape.OBJECT) || has(Shape.RECORD);
  }

  int[] slots() {
    return isObject() ? heap.slots(value, time) : new int[0];
  }

  int size() {
    return heap.size(value, time);
  }

  HeapValue of(int other) {
    return new HeapValue(heap, other, time);
  }

  /** The number of slots per part: two in a map, else one. */
  int stride() {
    return has(Shape.MAP) ? 2 : 1;
  }

  List<Part> parts() {
    int[] slots = slots();
    return parts(slots, 0, slots.length);
  }

  /** The parts in a range of this object's slots. */
  List<Part> parts(int[] slots, int from, int to) {
    List<Part> parts = new ArrayList<>();
    for (int i = from; i + stride() <= to; i += stride()) {
      parts.add(new Part(label(slots, i), of(slots[i + stride() - 1])));
    }
    return parts;
  }

  /** The label of the part that begins at a slot. */
  String label(int[] slots, int index) {
    return switch (type().shape()) {
      case OBJECT, RECORD -> "." + type().fields().get(index);
      case LIST -> "[" + index + "]";
      case SET, MAP -> "[" + of(slots[index]).key() + "]";
      case OPTIONAL, BOX -> ".value";
    };
  }

  /** Formats a key. One whose text could change or be ambiguous is shown by its object number. */
  private String key() {
    if (!isObject()) {
      String text = heap.text(~value);
      return text.length() > 2 && text.startsWith("\"")
          ? text.substring(1, text.length() - 1)
          : text;
    }
    String text = has(Shape.OBJECT) ? "…" : text(ROOM_OF_KEY, false, new HashSet<>());
    return text.contains("…") ? type().name() + "#" + value : text;
  }

  /** The part at a path; null if there is none. */
  @Nullable HeapValue find(String path) {
    if (path.isEmpty()) {
      return this;
    }
    int[] slots = slots();
    for (int i = 0; i + stride() <= slots.length; i += stride()) {
      String label = label(slots, i);
      HeapValue found =
          contains(label, path)
              ? of(slots[i + stride() - 1]).find(path.substring(label.length()))
              : null;
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /** True if both exist and have equal content, or neither exists. */
  static boolean same(@Nullable HeapValue a, @Nullable HeapValue b) {
    return a == null || b == null ? a == null && b == null : a.same(b, new HashSet<>(), 0);
  }

  private boolean same(HeapValue other, Set<List<Integer>> compared, int depth) {
    if (!isObject() || !other.isObject() || depth > DEEPEST) {
      return value == other.value;
    } else if (!compared.add(List.of(value, other.value))) {
      return true;
    }
    int[] mine = slots();
    int[] theirs = other.slots();
    boolean same =
        type().shape() == other.type().shape()
            && (!hasFields() || type().equals(other.type()))
            && mine.length == theirs.length
            && size() == other.size();
    for (int i = 0; same && i < mine.length; i++) {
      same = of(mine[i]).same(other.of(theirs[i]), compared, depth + 1);
    }
    return same;
  }

  /** The plain values in a record and in the records that it holds, in order. */
  List<String> leaves() {
    return leaves(0);
  }

  private List<String> leaves(int depth) {
    if (!isObject()) {
      return List.of(heap.text(~value));
    }
    return !has(Shape.RECORD) || depth > 2
        ? List.of()
        : Arrays.stream(slots())
            .boxed()
            .flatMap(slot -> of(slot).leaves(depth + 1).stream())
            .toList();
  }

  String text() {
    return text(ROOM, true, new HashSet<>());
  }

  /** A record gets room for all its fields, because any of them may be the one that matters. */
  String longText() {
    return text(has(Shape.RECORD) ? 3 * ROOM : ROOM, true, new HashSet<>());
  }

  /**
   * Formats the value in about {@code room} characters; {@code named} adds its own fields' names.
   *
   * @param open the enclosing objects being formatted, for detecting cycles
   */
  private String text(int room, boolean named, Set<Integer> open) {
    if (!isObject()) {
      return fit(heap.text(~value), room);
    } else if (size() == Tape.NONE) {
      return "<" + type().name() + ">";
    }
    int[] slots = slots();
    if (has(Shape.BOX) && slots.length == 1 && slots[0] < 0) {
      return of(slots[0]).text(room, named, open);
    } else if (!open.add(value)) {
      return "<cycle>";
    }
    String name = type().name();
    String text =
        switch (type().shape()) {
          case OBJECT, RECORD, BOX ->
              name + "(" + items(slots, room - name.length() - 2, named, open) + ")";
          case OPTIONAL ->
              slots.length == 0
                  ? "Optional.empty"
                  : "Optional[" + items(slots, room - 10, named, open) + "]";
          case LIST -> "[" + items(slots, room - 2, false, open) + "]";
          case SET, MAP -> "{" + items(slots, room - 2, false, open) + "}";
        };
    open.remove(value);
    return text;
  }

  private String items(int[] slots, int room, boolean named, Set<Integer> open) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i + stride() <= slots.length; i += stride()) {
      text.append(i == 0 ? "" : ", ");
      if (text.length() >= room) {
        return text + (hasFields() ? "…" : "… " + size() + " in all");
      } else if (has(Shape.MAP)) {
        text.append(
                of(slots[i]).isObject()
                    ? of(slots[i]).text(room - text.length(), false, open)
                    : of(slots[i]).key())
            .append('=');
      } else if (named && hasFields()) {
        text.append(type().fields().get(i)).append('=');
      }
      text.append(
          of(slots[i + stride() - 1])
              .text(room - text.length(), named && has(Shape.OPTIONAL), open));
    }
    return text + (size() * stride() > slots.length ? ", … " + size() + " in all" : "");
  }

  /** Keeps both ends, because a long string mostly changes at its end. */
  private static String fit(String text, int room) {
    int half = Math.max(room / 2, 12);
    return text.length() <= 2 * half
        ? text
        : Brief.whole(text.substring(0, half - 1) + "…" + text.substring(text.length() - half));
  }
}
