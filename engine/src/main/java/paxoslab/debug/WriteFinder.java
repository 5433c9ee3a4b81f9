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
 * Turns a new version of a recorded object into {@link Write}s, such as a change of {@code
 * .log[2].term}. It finds the parts of the object that differ, and the paths that lead to the
 * object from the node's roots, which are top-level objects such as the server.
 */
final class WriteFinder {
  /** If one call changes more parts of a collection than this, they are shown as one change. */
  private static final int MAX_PARTS = 4;

  private static final int MAX_PATHS = 4;
  private static final int MAX_HOLDERS = 200;

  /** A path from the object with the id {@code from} down to the object whose paths are wanted. */
  private record PartialPath(int from, String path) {}

  private record ChangedPart(String label, @Nullable HeapValue before, @Nullable HeapValue after) {}

  private WriteFinder() {}

  /**
   * The writes that turned {@code old} into {@code updated}. The first {@code keptPrefix} and the
   * last {@code keptSuffix} slots are known to be unchanged.
   */
  static List<Write> writes(
      Turn turn,
      @Nullable RecordedLine line,
      HeapValue old,
      HeapValue updated,
      int keptPrefix,
      int keptSuffix) {
    List<String> paths = paths(updated, turn.roots);
    return paths.isEmpty()
        ? List.of()
        : differences(old, updated, keptPrefix, keptSuffix).stream()
            .map(part ->
                new Write(
                    turn,
                    line,
                    updated.value(),
                    paths.stream().map(path -> path + part.label).toList(),
                    part.before,
                    part.after))
            .toList();
  }

  private static List<ChangedPart> differences(
      HeapValue old, HeapValue updated, int keptPrefix, int keptSuffix) {
    int[] before = old.slots();
    int[] after = updated.slots();
    List<ChangedPart> wholeObjectChange = List.of(new ChangedPart("", old, updated));
    boolean shifted =
        updated.hasShape(Shape.LIST) && keptSuffix > 0 && before.length != after.length;
    if (shifted || updated.hasShape(Shape.SET) || updated.hasShape(Shape.BOX)) {
      return wholeObjectChange;
    }
    int from = keptPrefix - keptPrefix % updated.slotsPerPart();
    int alignedSuffix = keptSuffix - keptSuffix % updated.slotsPerPart();
    Map<String, HeapValue> unmatchedOldParts = new LinkedHashMap<>();
    old.parts(before, from, before.length - alignedSuffix)
        .forEach(part -> unmatchedOldParts.put(part.label(), part.value()));
    List<ChangedPart> changedParts = new ArrayList<>();
    for (HeapValue.Part part : updated.parts(after, from, after.length - alignedSuffix)) {
      HeapValue oldValue = unmatchedOldParts.remove(part.label());
      // An object that stays in its slot reports its own changes.
      if (oldValue == null
          || (oldValue.value() != part.value().value()
              && !HeapValue.contentEquals(oldValue, part.value()))) {
        changedParts.add(new ChangedPart(part.label(), oldValue, part.value()));
      }
    }
    unmatchedOldParts.forEach(
        (label, oldValue) -> changedParts.add(new ChangedPart(label, oldValue, null)));
    boolean changedBeyondRecordedItems = changedParts.isEmpty() && old.size() != updated.size();
    return changedBeyondRecordedItems || (changedParts.size() > MAX_PARTS && !updated.hasFields())
        ? wholeObjectChange
        : changedParts;
  }

  /**
   * Finds an object's paths by a breadth-first search up its holders. If no root holds it, the path
   * begins with the class name of the nearest mutable object, which may be the object itself. A
   * collection that only a local variable holds has no path.
   */
  static List<String> paths(HeapValue object, List<Turn.Root> roots) {
    Heap heap = object.heap();
    List<String> paths = new ArrayList<>();
    String pathByClass = null;
    Set<Integer> seen = new HashSet<>();
    Queue<PartialPath> pending = new ArrayDeque<>(List.of(new PartialPath(object.value(), "")));
    while (!pending.isEmpty() && paths.size() < MAX_PATHS) {
      PartialPath partial = pending.remove();
      roots.stream()
          .filter(root -> root.id() == partial.from)
          .forEach(root -> paths.add(root.label() + partial.path));
      if (pathByClass == null && object.resolve(partial.from).hasShape(Shape.OBJECT)) {
        pathByClass = "." + heap.type(partial.from).name() + partial.path;
      }
      if (roots.stream().anyMatch(root -> root.id() == partial.from && root.isMain())) {
        continue;
      }
      for (int holder : heap.holders(partial.from)) {
        if (seen.size() < MAX_HOLDERS && seen.add(holder)) {
          labels(object.resolve(holder), partial.from)
              .forEach(label -> pending.add(new PartialPath(holder, label + partial.path)));
        }
      }
    }
    if (paths.isEmpty() && pathByClass != null) {
      return List.of(pathByClass);
    }
    List<String> shown =
        paths.stream().filter(path -> !startsAtHeldRoot(path, roots, heap)).toList();
    return shown.isEmpty() ? paths : shown;
  }

  private static boolean startsAtHeldRoot(String path, List<Turn.Root> roots, Heap heap) {
    return roots.stream()
        .anyMatch(root -> isHeld(root, roots, heap) && HeapValue.containsPath(root.label(), path));
  }

  /** True for a root that is also a field of the main root, and so is shown as that field. */
  static boolean isHeld(Turn.Root root, List<Turn.Root> roots, Heap heap) {
    return !root.isMain()
        && roots.stream()
            .anyMatch(other -> other.isMain() && heap.holders(root.id()).contains(other.id()));
  }

  private static List<String> labels(HeapValue holder, int id) {
    int[] slots = holder.slots();
    List<String> labels = new ArrayList<>();
    for (int i = 0; i < slots.length && labels.size() < MAX_PATHS; i++) {
      if (slots[i] == id) {
        labels.add(holder.label(slots, i - i % holder.slotsPerPart()));
      }
    }
    return labels;
  }
}
