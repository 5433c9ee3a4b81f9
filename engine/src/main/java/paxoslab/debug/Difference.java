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
  private static final int DEEPEST = 3;

  /** Two collections with at most this many characters in total are compared as a whole. */
  private static final int FEW_LETTERS = 48;

  /** The smallest parts in which two values differ, or larger ones if those would be too many. */
  static List<Difference> between(@Nullable HeapValue before, @Nullable HeapValue after) {
    for (int depth = DEEPEST; depth > 0; depth--) {
      List<Difference> found = new ArrayList<>();
      collect("", before, after, depth, found);
      if (!found.isEmpty() && found.size() <= MAX_PARTS) {
        return List.copyOf(found);
      }
    }
    return List.of(whole("", before, after));
  }

  private static void collect(
      String label,
      @Nullable HeapValue before,
      @Nullable HeapValue after,
      int depth,
      List<Difference> found) {
    if (before == null || after == null || depth == 0 || !isComparedByParts(before, after)) {
      found.add(whole(label, before, after));
      return;
    }
    int[] old = before.slots();
    int[] now = after.slots();
    int stride = after.stride();
    // Skip the common prefix and suffix, so that an element that shifts in a list is no difference.
    int head = 0;
    int tail = 0;
    int most = Math.min(old.length, now.length);
    while (head < most && HeapValue.same(before.of(old[head]), after.of(now[head]))) {
      head++;
    }
    while (head + tail < most
        && HeapValue.same(
            before.of(old[old.length - 1 - tail]), after.of(now[now.length - 1 - tail]))) {
      tail++;
    }
    head -= head % stride;
    tail -= tail % stride;
    Map<String, HeapValue> gone = new LinkedHashMap<>();
    before
        .parts(old, head, old.length - tail)
        .forEach(part -> gone.put(part.label(), part.value()));
    for (HeapValue.Part part : after.parts(now, head, now.length - tail)) {
      HeapValue was = gone.remove(part.label());
      if (was == null && after.has(Shape.SET)) {
        found.add(new Difference(label + part.label(), null, ""));
      } else if (found.size() <= MAX_PARTS && !HeapValue.same(was, part.value())) {
        collect(label + part.label(), was, part.value(), depth - 1, found);
      }
    }
    gone.forEach((part, was) -> found.add(whole(label + part, was, null)));
  }

  private static boolean isComparedByParts(HeapValue before, HeapValue after) {
    if (!before.isObject() || !after.has(before.type().shape()) || after.has(Shape.BOX)) {
      return false;
    }
    return after.hasFields()
        ? after.type().equals(before.type())
        : before.text().length() + after.text().length() > FEW_LETTERS;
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
