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
 * Keeps a copy of every object on the tape, and writes the differences when an object changes. So a
 * write costs time for one object, not for the node's whole state.
 */
final class HeapMirror {
  /** Thrown on entry to a student's method, if reading an object would call it. */
  static final class StudentMethodReached extends RuntimeException {
    private static final long serialVersionUID = 1L;

    StudentMethodReached() {
      super(null, null, false, false);
    }
  }

  /** An object's copy. Weak, because the node may hold megabytes in objects that it soon drops. */
  private static final class Mirror extends WeakReference<Object> {
    final int hash;
    final int id;
    final Layout layout;
    @Nullable Mirror sameHash;
    List<@Nullable Object> slots = List.of();
    int[] values = {};
    int size = Integer.MIN_VALUE;
    int version;
    int scan;

    Mirror(Object object, int id, Layout layout, ReferenceQueue<Object> dropped) {
      super(object, dropped);
      this.hash = System.identityHashCode(object);
      this.id = id;
      this.layout = layout;
    }
  }

  private final TapeWriter tape;
  private final ObjectReader reader;
  private final Map<Integer, Mirror> mirrors = new HashMap<>();
  private final ReferenceQueue<Object> dropped = new ReferenceQueue<>();
  private final Map<Layout, Integer> types = new IdentityHashMap<>();

  /** New objects whose content is still unread. A queue, because reference chains may be long. */
  private final Queue<Object> unread = new ArrayDeque<>();

  private int objects;
  private int scans;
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
  int value(@Nullable Object object) {
    int value = number(object);
    readNewObjects();
    return value;
  }

  /** The number of an object that the tape has already, or else NONE. */
  int knownNumber(Object object) {
    Mirror mirror = find(object);
    return mirror == null ? Tape.NONE : mirror.id;
  }

  /**
   * False for an object that has nothing to show, such as a stream, and for a temporary collection,
   * which would have to be copied.
   */
  boolean isWorthReading(@Nullable Object object) {
    if (object == null) {
      return true;
    } else if (reader.layout(object).shape() == null) {
      return ObjectReader.isPlain(object);
    }
    return find(object) != null || !ObjectReader.isCollection(object);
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
      read(mirror, object, line);
    }
  }

  /** Updates every object reachable from the roots; returns the number of slots read. */
  long updateAll(Collection<Object> roots, int line) {
    scans++;
    long work = 0;
    Queue<Object> open = new ArrayDeque<>(roots);
    while (!open.isEmpty()) {
      Object object = open.remove();
      Mirror mirror = find(object);
      if (mirror != null && mirror.scan != scans) {
        mirror.scan = scans;
        if (mirror.layout.shape() != Tape.Shape.RECORD) {
          update(object, line);
        }
        work += mirror.values.length;
        for (int i = 0; i < mirror.values.length; i++) {
          if (mirror.values[i] >= 0) {
            open.add(mirror.slots.get(i));
          }
        }
      }
    }
    return work;
  }

  private int number(@Nullable Object object) {
    if (object == null || reader.layout(object).shape() == null) {
      return ~tape.text(reader.text(object));
    }
    Mirror known = find(object);
    return known != null ? known.id : add(object).id;
  }

  private Mirror add(Object object) {
    forgetDropped();
    Layout layout = reader.layout(object);
    int type = type(layout);
    tape.op(Op.OBJECT).add(type);
    Mirror mirror = new Mirror(object, objects++, layout, dropped);
    mirror.sameHash = mirrors.put(mirror.hash, mirror);
    unread.add(object);
    return mirror;
  }

  private int type(Layout layout) {
    Integer known = types.get(layout);
    if (known != null) {
      return known;
    }
    int[] names = layout.fields().stream().mapToInt(field -> tape.text(field.getName())).toArray();
    int shape = Objects.requireNonNull(layout.shape()).ordinal();
    tape.op(Op.TYPE).add(shape).add(tape.text(layout.name())).list(names);
    types.put(layout, types.size());
    return types.size() - 1;
  }

  private void readNewObjects() {
    while (!unread.isEmpty()) {
      Object object = unread.remove();
      read(Objects.requireNonNull(find(object)), object, Tape.NONE);
    }
  }

  private void read(Mirror mirror, Object object, int line) {
    if (tape.isFull()) {
      return;
    }
    Content content = content(mirror, object);
    List<@Nullable Object> slots = content.slots();
    int[] old = mirror.values;
    int[] now = new int[slots.size()];
    for (int i = 0; i < now.length; i++) {
      Object slot = slots.get(i);
      now[i] = i < old.length && slot == mirror.slots.get(i) ? old[i] : number(slot);
    }
    mirror.slots = slots;
    if (mirror.version > 0) {
      // A change shows its new values, so their content must come first on the tape.
      readNewObjects();
    }
    int differs = Arrays.mismatch(old, now);
    if (differs < 0 && content.size() == mirror.size) {
      return;
    }
    int head = differs < 0 ? now.length : differs;
    int tail = 0;
    while (tail < Math.min(old.length, now.length) - head
        && old[old.length - 1 - tail] == now[now.length - 1 - tail]) {
      tail++;
    }
    tape.op(Op.SET)
        .add(mirror.id)
        .add(line)
        .add(content.size())
        .add(head)
        .add(tail)
        .list(now, head, now.length - tail);
    mirror.values = now;
    mirror.size = content.size();
    mirror.version++;
  }

  /** An object that can't be read has no slots and the size NONE. */
  private Content content(Mirror mirror, Object object) {
    reading = true;
    try {
      return reader.read(object, mirror.layout);
    } catch (StudentMethodReached | ConcurrentModificationException | IllegalStateException e) {
      // A view that needs the student's comparator or iterator, or whose collection has changed.
      return new Content(List.of(), Tape.NONE);
    } finally {
      reading = false;
    }
  }

  private @Nullable Mirror find(@Nullable Object object) {
    Mirror mirror = object == null ? null : mirrors.get(System.identityHashCode(object));
    while (mirror != null && !mirror.refersTo(object)) {
      mirror = mirror.sameHash;
    }
    return mirror;
  }

  /** A dropped mirror stays if another with the same hash precedes it, but that is rare. */
  private void forgetDropped() {
    for (Reference<?> gone = dropped.poll(); gone != null; gone = dropped.poll()) {
      Mirror mirror = (Mirror) gone;
      mirror.slots = List.of();
      mirrors.computeIfPresent(
          mirror.hash, (hash, first) -> first == mirror ? first.sameHash : first);
    }
  }
}
