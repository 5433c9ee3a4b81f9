package paxoslab.debug;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.recorder.Tape.Shape;

/**
 * A part of a variable before and after a change.
 *
 * @param label the path from the variable to the part, such as {@code .ballot}; "" for all of it
 * @param before null if it didn't exist
 * @param after null if it was removed; "" for a new element of a set, which its label shows
 */
public record Difference(String label, @Nullable String before, @Nullable String after) {
  private static final int MAX_PARTS = 4;
  private static final int MAX_DEPTH = 3;

  /** Two collections with at most this many characters in total are compared as a whole. */
  private static final int MAX_CHARS_SHOWN_WHOLE = 48;

  /** The smallest parts in which two values differ, or larger ones if those would be too many. */
  static List<Difference> between(@Nullable HeapValue before, @Nullable HeapValue after) {
    for (int depth = MAX_DEPTH; depth > 0; depth--) {
      List<Difference> differences = new ArrayList<>();
      collect("", before, after, depth, differences);
      if (!differences.isEmpty() && differences.size() <= MAX_PARTS) {
        return List.copyOf(differences);
      }
    }
    return List.of(whole("", before, after));
  }

  /** Adds the differences between two values, descending at most {@code depth} levels into them. */
  private static void collect(
      String label,
      @Nullable HeapValue before,
      @Nullable HeapValue after,
      int depth,
      List<Difference> differences) {
    if (before == null || after == null || depth == 0 || !isComparedByParts(before, after)) {
      differences.add(whole(label, before, after));
      return;
    }
    int[] oldSlots = before.slots();
    int[] newSlots = after.slots();
    int slotsPerPart = after.slotsPerPart();
    // Skip the common prefix and suffix, so that an element that shifts in a list is no difference.
    int prefixLength = 0;
    int suffixLength = 0;
    int commonLength = Math.min(oldSlots.length, newSlots.length);
    while (prefixLength < commonLength
        && HeapValue.contentEquals(
            before.resolve(oldSlots[prefixLength]), after.resolve(newSlots[prefixLength]))) {
      prefixLength++;
    }
    while (prefixLength + suffixLength < commonLength
        && HeapValue.contentEquals(
            before.resolve(oldSlots[oldSlots.length - 1 - suffixLength]),
            after.resolve(newSlots[newSlots.length - 1 - suffixLength]))) {
      suffixLength++;
    }
    prefixLength -= prefixLength % slotsPerPart;
    suffixLength -= suffixLength % slotsPerPart;
    Map<String, HeapValue> unmatchedOldParts = new LinkedHashMap<>();
    before
        .parts(oldSlots, prefixLength, oldSlots.length - suffixLength)
        .forEach(part -> unmatchedOldParts.put(part.label(), part.value()));
    for (HeapValue.Part part :
        after.parts(newSlots, prefixLength, newSlots.length - suffixLength)) {
      HeapValue oldValue = unmatchedOldParts.remove(part.label());
      if (oldValue == null && after.hasShape(Shape.SET)) {
        differences.add(new Difference(label + part.label(), null, ""));
      } else if (differences.size() <= MAX_PARTS
          && !HeapValue.contentEquals(oldValue, part.value())) {
        collect(label + part.label(), oldValue, part.value(), depth - 1, differences);
      }
    }
    unmatchedOldParts.forEach(
        (part, oldValue) -> differences.add(whole(label + part, oldValue, null)));
  }

  private static boolean isComparedByParts(HeapValue before, HeapValue after) {
    if (!before.isObject() || !after.hasShape(before.type().shape()) || after.hasShape(Shape.BOX)) {
      return false;
    }
    return after.hasFields()
        ? after.type().equals(before.type())
        : before.text().length() + after.text().length() > MAX_CHARS_SHOWN_WHOLE;
  }

  private static Difference whole(
      String label, @Nullable HeapValue before, @Nullable HeapValue after) {
    return new Difference(
        label, before == null ? null : before.text(), after == null ? null : after.longText());
  }

  /** The text that follows the name of the variable. */
  static String text(List<Difference> differences) {
    return differences.stream().map(Difference::describe).collect(Collectors.joining(", "));
  }

  private String describe() {
    if (after == null) {
      return label + " removed";
    } else if (before == null) {
      return label + (after.isEmpty() ? " added" : " = " + after);
    }
    return label + " " + before + " → " + after;
  }
}
