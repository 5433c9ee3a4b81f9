package paxoslab.debug;

import java.util.HashSet;
import java.util.Set;
import paxoslab.recorder.Tape;
import paxoslab.recorder.Tape.Shape;
import paxoslab.wire.Brief;

/**
 * Formats a recorded value on one line, such as {@code Entry(term=2, command="a")} or {@code
 * [Entry(1, "a"), … 40 in all]}. Only the outermost object shows its fields' names. Widths are in
 * characters, and approximate.
 */
final class HeapValueFormatter {
  static final int LINE_WIDTH = 110;
  private static final int KEY_WIDTH = 60;
  private static final int MIN_CHARS_PER_END = 12;

  private enum FieldNames {
    SHOWN,
    OMITTED
  }

  /** The ids of the objects that are being formatted, for detecting cycles. */
  private final Set<Integer> enclosingObjects = new HashSet<>();

  private HeapValueFormatter() {}

  static String format(HeapValue value, int width) {
    return new HeapValueFormatter().formatValue(value, width, FieldNames.SHOWN);
  }

  /**
   * Formats a map's key or a set's element for use in a path. A string loses its quotes. An object
   * that is mutable or too long is shown by its id, as in {@code Slot#7}, because its text could
   * change or be ambiguous.
   */
  static String formatKey(HeapValue key) {
    if (!key.isObject()) {
      String text = key.plainText();
      boolean isNonEmptyString = text.length() > 2 && text.startsWith("\"");
      return isNonEmptyString ? text.substring(1, text.length() - 1) : text;
    }
    if (!key.hasShape(Shape.OBJECT)) {
      String text = new HeapValueFormatter().formatValue(key, KEY_WIDTH, FieldNames.OMITTED);
      if (!text.contains("…")) {
        return text;
      }
    }
    return key.type().name() + "#" + key.value();
  }

  private String formatValue(HeapValue value, int width, FieldNames names) {
    if (!value.isObject()) {
      return abbreviate(value.plainText(), width);
    }
    String type = value.type().name();
    if (value.size() == Tape.NONE) {
      return "<" + type + ">"; // The object could not be read.
    }
    int[] slots = value.slots();
    boolean boxesPlainValue = value.hasShape(Shape.BOX) && slots.length == 1 && slots[0] < 0;
    if (boxesPlainValue) {
      return formatValue(value.resolve(slots[0]), width, names);
    } else if (!enclosingObjects.add(value.value())) {
      return "<cycle>";
    }
    String text =
        switch (value.type().shape()) {
          case OBJECT, RECORD, BOX ->
              type + "(" + formatParts(value, slots, width - type.length() - 2, names) + ")";
          case OPTIONAL ->
              slots.length == 0
                  ? "Optional.empty"
                  : "Optional["
                      + formatParts(value, slots, width - "Optional[]".length(), names)
                      + "]";
          case LIST -> "[" + formatParts(value, slots, width - 2, FieldNames.OMITTED) + "]";
          case SET, MAP -> "{" + formatParts(value, slots, width - 2, FieldNames.OMITTED) + "}";
        };
    enclosingObjects.remove(value.value());
    return text;
  }

  /** Joins an object's fields, elements or entries with commas, until the width is used up. */
  private String formatParts(HeapValue object, int[] slots, int width, FieldNames names) {
    int slotsPerPart = object.slotsPerPart();
    // The content of an Optional still counts as the outermost object.
    FieldNames partNames = object.hasShape(Shape.OPTIONAL) ? names : FieldNames.OMITTED;
    StringBuilder text = new StringBuilder();
    for (int i = 0; i + slotsPerPart <= slots.length; i += slotsPerPart) {
      text.append(i == 0 ? "" : ", ");
      if (text.length() >= width) {
        return text + (object.hasFields() ? "…" : "… " + object.size() + " in all");
      } else if (object.hasShape(Shape.MAP)) {
        HeapValue key = object.resolve(slots[i]);
        String keyText =
            key.isObject()
                ? formatValue(key, width - text.length(), FieldNames.OMITTED)
                : formatKey(key);
        text.append(keyText).append('=');
      } else if (names == FieldNames.SHOWN && object.hasFields()) {
        text.append(object.type().fields().get(i)).append('=');
      }
      HeapValue part = object.resolve(slots[i + slotsPerPart - 1]);
      text.append(formatValue(part, width - text.length(), partNames));
    }
    boolean hasUnrecordedParts = object.size() * slotsPerPart > slots.length;
    return text + (hasUnrecordedParts ? ", … " + object.size() + " in all" : "");
  }

  /** Keeps both ends, because a long string mostly changes at its end. */
  private static String abbreviate(String text, int width) {
    int half = Math.max(width / 2, MIN_CHARS_PER_END);
    return text.length() <= 2 * half
        ? text
        : Brief.whole(text.substring(0, half - 1) + "…" + text.substring(text.length() - half));
  }
}
