package paxoslab.recorder;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import paxoslab.recorder.ObjectReader.Content;
import paxoslab.recorder.ObjectReader.Layout;
import paxoslab.recorder.Tape.Op;

/**
 * Records a student's objects, and their changes, on the debugger's {@link Tape}.
 *
 * <p>An object's content is a list of <i>slots</i>: its fields, its elements, or its keys and
 * values. This class keeps a <i>mirror</i> of each recorded object, which is a shallow copy of its
 * slots. When the object may have changed, it is compared with its mirror, and only the range of
 * slots that differs is written. So a write costs time for one object, not for the node's whole
 * state.
 *
 * <p>On the tape, a value is an int: an object's id or, if negative, the complement of the index of
 * a text such as {@code 42} or {@code null}. A {@code line} is the tape's number for one execution
 * of a source line, or {@link Tape#NONE} if that is unknown.
 */
final class HeapMirror {
  /** Thrown on entry to a student's method, if reading an object would call it. */
  static final class StudentMethodReached extends RuntimeException {
    private static final long serialVersionUID = 1L;

    StudentMethodReached() {
      super(
          /* message= */ null,
          /* cause= */ null,
          /* enableSuppression= */ false,
          /* writableStackTrace= */ false);
    }
  }

  /**
   * An object's last recorded content. The reference to the object is weak, because the node may
   * hold megabytes in objects that it soon drops.
   */
  private static final class Mirror extends WeakReference<Object> {
    final int hash;
    final int id;
    final Layout layout;
    @Nullable Mirror nextWithSameHash;
    List<@Nullable Object> slots = List.of();

    /** The tape's value for each slot. */
    int[] values = {};

    /** The recorded size. It starts at an impossible one, so that the first read is a change. */
    int size = Integer.MIN_VALUE;

    /** How often the object's content has been written to the tape. */
    int version;

    /** The number of the last call of {@link #updateAll} that visited the object. */
    int lastScan;

    Mirror(Object object, int id, Layout layout, ReferenceQueue<Object> collected) {
      super(object, collected);
      this.hash = System.identityHashCode(object);
      this.id = id;
      this.layout = layout;
    }
  }

  private final TapeWriter tape;
  private final ObjectReader reader;

  /** The mirrors by their objects' identity hash. Those with equal hashes form a linked list. */
  private final Map<Integer, Mirror> mirrors = new HashMap<>();

  private final ReferenceQueue<Object> collected = new ReferenceQueue<>();
  private final Map<Layout, Integer> typeIds = new IdentityHashMap<>();

  /** New objects whose content is still unread. A queue, because reference chains may be long. */
  private final Queue<Object> unread = new ArrayDeque<>();

  private int objectCount;
  private int scanCount;
  private boolean reading;

  HeapMirror(TapeWriter tape, ObjectReader reader) {
    this.tape = tape;
    this.reader = reader;
  }

  /** True while an object is being read, when no student method may run. */
  boolean isReading() {
    return reading;
  }

  /** The tape's value for an object, which is recorded first if it is new. */
  int recordValue(@Nullable Object object) {
    int value = encode(object);
    readNewObjects();
    return value;
  }

  /** The id of an object, or {@link Tape#NONE} if it is not on the tape. */
  int idOf(Object object) {
    Mirror mirror = find(object);
    return mirror == null ? Tape.NONE : mirror.id;
  }

  /**
   * Decides whether to record a value that a line only reads. It skips an object with nothing to
   * show, such as a stream, and a collection that is not yet on the tape, because that is probably
   * temporary and costly to copy.
   */
  boolean isWorthReading(@Nullable Object object) {
    if (object == null) {
      return true;
    } else if (isShownAsText(object)) {
      return ObjectReader.isPlain(object);
    }
    return find(object) != null || !ObjectReader.isCollection(object);
  }

  /**
   * True for an object that has no slots to record: a plain value, or one whose content is hidden.
   */
  private boolean isShownAsText(Object object) {
    return reader.layout(object).shape() == null;
  }

  /** A counter that increases whenever the object's own slots change. */
  int version(@Nullable Object object) {
    Mirror mirror = find(object);
    return mirror == null ? 0 : mirror.version;
  }

  /** Records the changes of a known object, and attributes them to a line. */
  void update(Object object, int line) {
    Mirror mirror = find(object);
    if (mirror != null) {
      refresh(mirror, object, line);
    }
  }

  /** Updates every object reachable from the roots; returns the number of slots read. */
  long updateAll(Collection<Object> roots, int line) {
    scanCount++;
    long slotsVisited = 0;
    Queue<Object> pending = new ArrayDeque<>(roots);
    while (!pending.isEmpty()) {
      Object object = pending.remove();
      Mirror mirror = find(object);
      if (mirror != null && mirror.lastScan != scanCount) {
        mirror.lastScan = scanCount;
        // A record's fields can't change, but the objects in them can.
        if (mirror.layout.shape() != Tape.Shape.RECORD) {
          update(object, line);
        }
        slotsVisited += mirror.values.length;
        for (int i = 0; i < mirror.values.length; i++) {
          boolean isObject = mirror.values[i] >= 0;
          if (isObject) {
            pending.add(mirror.slots.get(i));
          }
        }
      }
    }
    return slotsVisited;
  }

  /** Returns the tape's value. A new object gets an id, but its content is only queued. */
  private int encode(@Nullable Object object) {
    if (object == null || isShownAsText(object)) {
      return ~tape.textIndex(reader.text(object));
    }
    Mirror known = find(object);
    return known != null ? known.id : add(object).id;
  }

  private Mirror add(Object object) {
    removeCollected();
    Layout layout = reader.layout(object);
    int type = recordType(layout);
    tape.op(Op.OBJECT).add(type);
    Mirror mirror = new Mirror(object, objectCount++, layout, collected);
    mirror.nextWithSameHash = mirrors.put(mirror.hash, mirror);
    unread.add(object);
    return mirror;
  }

  /** Returns a type's id, and first writes the type to the tape if it is new. */
  private int recordType(Layout layout) {
    Integer known = typeIds.get(layout);
    if (known != null) {
      return known;
    }
    int[] fieldNames =
        layout.fields().stream().mapToInt(field -> tape.textIndex(field.getName())).toArray();
    int shape = Objects.requireNonNull(layout.shape()).ordinal();
    tape.op(Op.TYPE).add(shape).add(tape.textIndex(layout.name())).list(fieldNames);
    typeIds.put(layout, typeIds.size());
    return typeIds.size() - 1;
  }

  private void readNewObjects() {
    while (!unread.isEmpty()) {
      Object object = unread.remove();
      refresh(Objects.requireNonNull(find(object)), object, Tape.NONE);
    }
  }

  /** Reads an object and, if it differs from its mirror, writes the change to the tape. */
  private void refresh(Mirror mirror, Object object, int line) {
    if (tape.isFull()) {
      return;
    }
    Content content = readContent(mirror, object);
    List<@Nullable Object> slots = content.slots();
    int[] oldValues = mirror.values;
    int[] newValues = new int[slots.size()];
    for (int i = 0; i < newValues.length; i++) {
      Object slot = slots.get(i);
      boolean unchanged = i < oldValues.length && slot == mirror.slots.get(i);
      newValues[i] = unchanged ? oldValues[i] : encode(slot);
    }
    mirror.slots = slots;
    if (mirror.version > 0) {
      // A change shows its new values, so their content must come first on the tape.
      readNewObjects();
    }
    int mismatch = Arrays.mismatch(oldValues, newValues);
    // A long collection is read only in part, so its size can change while its slots don't.
    if (mismatch < 0 && content.size() == mirror.size) {
      return;
    }
    int prefixLength = mismatch < 0 ? newValues.length : mismatch;
    int suffixLength = commonSuffixLength(oldValues, newValues, prefixLength);
    tape.op(Op.SET)
        .add(mirror.id)
        .add(line)
        .add(content.size())
        .add(prefixLength)
        .add(suffixLength)
        .list(newValues, prefixLength, newValues.length - suffixLength);
    mirror.values = newValues;
    mirror.size = content.size();
    mirror.version++;
  }

  /** The length of the longest common suffix that doesn't overlap the common prefix. */
  private static int commonSuffixLength(int[] a, int[] b, int prefixLength) {
    int maxLength = Math.min(a.length, b.length) - prefixLength;
    int length = 0;
    while (length < maxLength && a[a.length - 1 - length] == b[b.length - 1 - length]) {
      length++;
    }
    return length;
  }

  /** Reads an object. If that is impossible, returns no slots and the size {@link Tape#NONE}. */
  private Content readContent(Mirror mirror, Object object) {
    reading = true;
    try {
      return reader.read(object, mirror.layout);
    } catch (StudentMethodReached | ConcurrentModificationException | IllegalStateException _) {
      // A view that needs the student's comparator or iterator, or whose collection has changed.
      return new Content(List.of(), Tape.NONE);
    } finally {
      reading = false;
    }
  }

  private @Nullable Mirror find(@Nullable Object object) {
    Mirror mirror = object == null ? null : mirrors.get(System.identityHashCode(object));
    while (mirror != null && !mirror.refersTo(object)) {
      mirror = mirror.nextWithSameHash;
    }
    return mirror;
  }

  /**
   * Removes the mirrors of garbage-collected objects. A mirror that isn't first in its linked list
   * is only emptied, which is good enough because equal hashes are rare.
   */
  private void removeCollected() {
    for (Reference<?> reference = collected.poll();
        reference != null;
        reference = collected.poll()) {
      Mirror mirror = (Mirror) reference;
      mirror.slots = List.of();
      mirrors.computeIfPresent(
          mirror.hash, (_, first) -> first == mirror ? first.nextWithSameHash : first);
    }
  }
}
