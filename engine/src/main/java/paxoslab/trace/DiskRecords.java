package paxoslab.trace;

import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.wire.Value;

/**
 * Finds the Java records of a given type, such as log entries, that a node has on its simulated
 * disk, whether or not they are synced. A disk maps names to values. This class reconstructs it
 * from a run's disk events, and catches up with new events at each query.
 */
public final class DiskRecords {
  private final List<TraceEvent> events;

  /** The writes and deletions that no crash has undone, by node and name, with the latest first. */
  private final Map<Integer, Map<String, Deque<Disk>>> writes = new HashMap<>();

  /** For each node, the id of the latest event at which a crash undid one of its writes. */
  private final Map<Integer, Integer> lastLossId = new HashMap<>();

  private int processedEvents;

  /** Follows a run's event list, which may still grow. */
  public DiskRecords(List<TraceEvent> events) {
    this.events = events;
  }

  /** The records of a type on a node's disk, including nested ones. */
  public List<Value.Struct> recordsOnDisk(int node, Class<?> type) {
    List<Value.Struct> found = new ArrayList<>();
    values(node).forEach(value -> collect(value, type, found));
    return found;
  }

  /** The current value of each name on a node's disk. */
  public List<Value> values(int node) {
    return currentWrites(node).stream().map(Disk::value).toList();
  }

  /** The write of each value that is on a node's disk, in the order of their names. */
  public List<Disk> currentWrites(int node) {
    List<Disk> current = new ArrayList<>();
    for (Deque<Disk> history : writesByName(node).values()) {
      Disk latest = history.peek();
      if (latest != null && latest.value() != null) {
        current.add(latest);
      }
    }
    return current;
  }

  /** The records of a type in a written value, including nested ones. */
  public static List<Value.Struct> recordsIn(Disk write, Class<?> type) {
    List<Value.Struct> found = new ArrayList<>();
    collect(write.value(), type, found);
    return found;
  }

  /**
   * Returns the records of a type that a write contains and the overwritten value didn't. The write
   * must be the latest one to its name.
   */
  public List<Value.Struct> addedBy(Disk write, Class<?> type) {
    Value old = valueBefore(write);
    List<Value.Struct> found = new ArrayList<>();
    collectUnshared(write.value(), old, type, found);
    if (!found.isEmpty()) {
      List<Value.Struct> before = new ArrayList<>();
      collect(old, type, before);
      found.removeAll(before);
    }
    return found;
  }

  private @Nullable Value valueBefore(Disk latest) {
    for (Disk write : writesByName(latest.peer()).getOrDefault(latest.name(), new ArrayDeque<>())) {
      if (write.id() != latest.id()) {
        return write.value();
      }
    }
    return null;
  }

  /**
   * The latest write or deletion that changed a node's records of a type; empty if there is none,
   * or if a crash has undone any of the node's writes since.
   */
  public Optional<Disk> lastChange(int node, Class<?> type) {
    return writesByName(node).values().stream()
        .flatMap(history -> lastChange(List.copyOf(history), type).stream())
        .max(Comparator.comparingInt(Disk::id))
        .filter(write -> write.id() > lastLossId.getOrDefault(node, TraceEvent.NONE));
  }

  private static Optional<Disk> lastChange(List<Disk> latestFirst, Class<?> type) {
    for (int i = 0; i < latestFirst.size(); i++) {
      List<Value.Struct> after = new ArrayList<>();
      List<Value.Struct> before = new ArrayList<>();
      collect(latestFirst.get(i).value(), type, after);
      collect(i + 1 < latestFirst.size() ? latestFirst.get(i + 1).value() : null, type, before);
      if (!after.equals(before)) {
        return Optional.of(latestFirst.get(i));
      }
    }
    return Optional.empty();
  }

  private Map<String, Deque<Disk>> writesByName(int node) {
    for (; processedEvents < events.size(); processedEvents++) {
      if (events.get(processedEvents) instanceof Disk event && event.name() != null) {
        Deque<Disk> history =
            writes
                .computeIfAbsent(event.peer(), _ -> new TreeMap<>())
                .computeIfAbsent(event.name(), _ -> new ArrayDeque<>());
        if (event.op() == DiskOp.LOST) {
          history.removeIf(write -> write.id() == event.cause());
          lastLossId.put(event.peer(), event.id());
        } else {
          history.push(event);
        }
      }
    }
    return writes.getOrDefault(node, Map.of());
  }

  /** Adds to {@code found} the records of a type that a value contains at any depth. */
  private static void collect(@Nullable Value value, Class<?> type, List<Value.Struct> found) {
    collectUnshared(value, /* old= */ null, type, found);
  }

  /**
   * Like {@link #collect}, but skips each part that is the same object at the same position in
   * {@code old}, such as the old entries of a log.
   */
  @SuppressWarnings("ReferenceEquality")
  private static void collectUnshared(
      @Nullable Value value, @Nullable Value old, Class<?> type, List<Value.Struct> found) {
    if (value == old) {
      return;
    }
    if (value instanceof Value.Sequence list) {
      List<Value> oldItems = old instanceof Value.Sequence oldList ? oldList.items() : List.of();
      for (int i = 0; i < list.items().size(); i++) {
        Value oldItem = i < oldItems.size() ? oldItems.get(i) : null;
        collectUnshared(list.items().get(i), oldItem, type, found);
      }
    } else if (value instanceof Value.Struct record) {
      if (record.type().equals(type.getName()) || hasSameNameAndFields(record, type)) {
        found.add(record);
      } else {
        collectFromFields(record, old, type, found);
      }
    }
  }

  private static void collectFromFields(
      Value.Struct record, @Nullable Value old, Class<?> type, List<Value.Struct> found) {
    List<Value.Field> oldFields =
        old instanceof Value.Struct oldRecord && oldRecord.type().equals(record.type())
            ? oldRecord.fields()
            : List.of();
    for (int i = 0; i < record.fields().size(); i++) {
      Value part = record.fields().get(i).value();
      if (part instanceof Value.Struct || part instanceof Value.Sequence) {
        Value oldPart = i < oldFields.size() ? oldFields.get(i).value() : null;
        collectUnshared(part, oldPart, type, found);
      }
    }
  }

  /**
   * Recognizes a record from a trace file, which omits packages. The fields must match too, because
   * a student's record may have the same simple name.
   */
  private static boolean hasSameNameAndFields(Value.Struct record, Class<?> type) {
    return record.type().equals(type.getSimpleName())
        && record.fields().stream()
            .map(Value.Field::name)
            .toList()
            .equals(Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList());
  }
}
