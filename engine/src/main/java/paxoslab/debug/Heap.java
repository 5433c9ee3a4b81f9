package paxoslab.debug;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import paxoslab.recorder.Tape.Shape;
import paxoslab.util.BinarySearch;

/**
 * Stores every version of every object that the debugger recorded at one node. Time is the number
 * of versions added so far.
 *
 * <p>An object's content is an array of <i>slots</i>, which are its fields or elements. A slot
 * holds another object's id or, if negative, the complement ({@code ~}) of the index of a text.
 */
final class Heap {
  /**
   * The interval between full copies. Other versions hold only the difference from the previous.
   */
  private static final int FULL_COPY_INTERVAL = 32;

  private static final int MAX_SLOTS_ALWAYS_COPIED = 16;
  private static final int[] NO_SLOTS = {};

  record Type(Shape shape, String name, List<String> fields) {}

  /** Keeps the first {@code head} and last {@code tail} slots of the previous version. */
  private record Version(int time, int size, int head, int tail, int[] middle) {
    int[] applyTo(int[] old) {
      int[] slots = Arrays.copyOf(old, head + middle.length + tail);
      System.arraycopy(middle, 0, slots, head, middle.length);
      System.arraycopy(old, old.length - tail, slots, head + middle.length, tail);
      return slots;
    }
  }

  private static final class Entry {
    final Type type;
    final List<Version> versions = new ArrayList<>(1);
    int[] latest = NO_SLOTS;

    /** The objects that refer to this one, or once did. */
    final List<Integer> holders = new ArrayList<>(0);

    Entry(Type type) {
      this.type = type;
    }
  }

  private final List<String> texts;
  private final List<Entry> objects = new ArrayList<>();
  private int time;
  private long storedSlots;

  Heap(List<String> texts) {
    this.texts = texts;
  }

  void add(Type type) {
    objects.add(new Entry(type));
  }

  /** Adds a version; an index that is out of bounds throws, so a damaged tape fails here. */
  void set(int id, int size, int head, int tail, int[] middle) {
    Entry object = objects.get(id);
    Version version = new Version(++time, size, head, tail, middle);
    if (head < 0 || tail < 0 || (long) head + tail > object.latest.length) {
      throw new IndexOutOfBoundsException("object " + id + " keeps slots that it doesn't have");
    }
    int[] slots = version.applyTo(object.latest);
    for (int value : middle) {
      checkValue(value);
      List<Integer> holders = value < 0 ? null : objects.get(value).holders;
      if (holders != null && (holders.isEmpty() || holders.getLast() != id)) {
        holders.add(id);
      }
    }
    boolean isFullCopy =
        slots.length <= MAX_SLOTS_ALWAYS_COPIED || object.versions.size() % FULL_COPY_INTERVAL == 0;
    object.versions.add(isFullCopy ? new Version(time, size, 0, 0, slots) : version);
    storedSlots += isFullCopy ? slots.length : middle.length;
    object.latest = slots;
  }

  /** Throws if the tape has no such string or object. */
  void checkValue(int value) {
    Objects.checkIndex(value < 0 ? ~value : value, value < 0 ? texts.size() : objects.size());
  }

  /** The number of slots that all versions hold. */
  long storedSlots() {
    return storedSlots;
  }

  HeapValue currentValue(int value) {
    return new HeapValue(this, value, time);
  }

  int time() {
    return time;
  }

  String text(int number) {
    return texts.get(number);
  }

  Type type(int id) {
    return objects.get(id).type;
  }

  boolean hasContent(int id) {
    return !objects.get(id).versions.isEmpty();
  }

  List<Integer> holders(int id) {
    return objects.get(id).holders;
  }

  /** An object's slots at a given time. The caller must not modify them. */
  int[] slots(int id, int atTime) {
    Entry object = objects.get(id);
    int index = versionIndexAt(object, atTime);
    return index == object.versions.size() - 1 ? object.latest : slots(object, index);
  }

  private static int[] slots(Entry object, int index) {
    if (index < 0) {
      return NO_SLOTS;
    }
    Version version = object.versions.get(index);
    return version.head + version.tail == 0
        ? version.middle
        : version.applyTo(slots(object, index - 1));
  }

  /** A collection's real size, or {@code Tape.NONE} if it could not be read. */
  int size(int id, int atTime) {
    Entry object = objects.get(id);
    int index = versionIndexAt(object, atTime);
    return index < 0 ? 0 : object.versions.get(index).size;
  }

  private static int versionIndexAt(Entry object, int atTime) {
    List<Version> versions = object.versions;
    return BinarySearch.firstIndex(versions.size(), i -> versions.get(i).time > atTime) - 1;
  }
}
