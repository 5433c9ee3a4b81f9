package paxoslab.debug;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.recorder.Tape.Shape;

/**
 * Turns a new version of an object into writes: finds the object's paths from the node's roots, and
 * the parts that differ.
 */
final class WriteFinder {
  /** If one call changes more parts of a collection than this, they are shown as one change. */
  private static final int MAX_PARTS = 4;

  private static final int MAX_PATHS = 4;
  private static final int MAX_HOLDERS = 200;

  private record Way(int from, String path) {}

  private record Part(String label, @Nullable HeapValue before, @Nullable HeapValue after) {}

  private WriteFinder() {}

  /**
   * The writes of a new version, which has kept {@code head} and {@code tail} slots of the old one.
   */
  static List<Write> writes(
      Turn turn, @Nullable RecordedLine line, HeapValue old, HeapValue now, int head, int tail) {
    List<String> paths = paths(now, turn.roots);
    return paths.isEmpty()
        ? List.of()
        : differences(old, now, head, tail).stream()
            .map(
                part ->
                    new Write(
                        turn,
                        line,
                        now.value(),
                        paths.stream().map(path -> path + part.label).toList(),
                        part.before,
                        part.after))
            .toList();
  }

  private static List<Part> differences(HeapValue old, HeapValue now, int head, int tail) {
    int[] before = old.slots();
    int[] after = now.slots();
    List<Part> whole = List.of(new Part("", old, now));
    boolean shifted = now.has(Shape.LIST) && tail > 0 && before.length != after.length;
    if (shifted || now.has(Shape.SET) || now.has(Shape.BOX)) {
      return whole;
    }
    int from = head - head % now.stride();
    int kept = tail - tail % now.stride();
    Map<String, HeapValue> gone = new LinkedHashMap<>();
    old.parts(before, from, before.length - kept)
        .forEach(part -> gone.put(part.label(), part.value()));
    List<Part> found = new ArrayList<>();
    for (HeapValue.Part part : now.parts(after, from, after.length - kept)) {
      HeapValue was = gone.remove(part.label());
      // An object that stays in its slot reports its own changes.
      if (was == null
          || (was.value() != part.value().value() && !HeapValue.same(was, part.value()))) {
        found.add(new Part(part.label(), was, part.value()));
      }
    }
    gone.forEach((label, was) -> found.add(new Part(label, was, null)));
    boolean beyond = found.isEmpty() && old.size() != now.size();
    return beyond || (found.size() > MAX_PARTS && !now.hasFields()) ? whole : found;
  }

  /**
   * Searches from an object up to the roots. An object that only a task holds is named by its
   * class; a collection that only a task holds has no path, and appears as a local variable.
   */
  static List<String> paths(HeapValue object, List<Turn.Root> roots) {
    Heap heap = object.heap();
    List<String> paths = new ArrayList<>();
    String ofTask = null;
    Set<Integer> seen = new HashSet<>();
    Queue<Way> open = new ArrayDeque<>(List.of(new Way(object.value(), "")));
    while (!open.isEmpty() && paths.size() < MAX_PATHS) {
      Way way = open.remove();
      roots.stream()
          .filter(root -> root.id() == way.from)
          .forEach(root -> paths.add(root.label() + way.path));
      if (ofTask == null && object.of(way.from).has(Shape.OBJECT)) {
        ofTask = "." + heap.type(way.from).name() + way.path;
      }
      if (roots.stream().anyMatch(root -> root.id() == way.from && root.label().isEmpty())) {
        continue;
      }
      for (int holder : heap.holders(way.from)) {
        if (seen.size() < MAX_HOLDERS && seen.add(holder)) {
          labels(object.of(holder), way.from)
              .forEach(label -> open.add(new Way(holder, label + way.path)));
        }
      }
    }
    if (paths.isEmpty() && ofTask != null) {
      return List.of(ofTask);
    }
    List<String> shown =
        paths.stream()
            .filter(
                path ->
                    roots.stream()
                        .noneMatch(
                            root ->
                                isHeld(root, roots, heap)
                                    && HeapValue.contains(root.label(), path)))
            .toList();
    return shown.isEmpty() ? paths : shown;
  }

  /** True for a root that is also a field of another root, and is shown there. */
  static boolean isHeld(Turn.Root root, List<Turn.Root> roots, Heap heap) {
    return !root.label().isEmpty()
        && roots.stream()
            .anyMatch(
                other -> other.label().isEmpty() && heap.holders(root.id()).contains(other.id()));
  }

  private static List<String> labels(HeapValue holder, int id) {
    int[] slots = holder.slots();
    List<String> labels = new ArrayList<>();
    for (int i = 0; i < slots.length && labels.size() < MAX_PATHS; i++) {
      if (slots[i] == id) {
        labels.add(holder.label(slots, i - i % holder.stride()));
      }
    }
    return labels;
  }
}
