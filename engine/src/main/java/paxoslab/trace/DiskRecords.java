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

/** Tracks the records on each node's disk, synced or not, as a run's events arrive. */
public final class DiskRecords {
  private final List<TraceEvent> run;

  /** By node and name: the writes and deletions that no crash has undone, the latest first. */
  private final Map<Integer, Map<String, Deque<Disk>>> writes = new HashMap<>();

  /** By node: the latest event at which a crash undid a write. */
  private final Map<Integer, Integer> lastLoss = new HashMap<>();

  private int read;

  /** Follows a run's event list, which may still grow. */
  public DiskRecords(List<TraceEvent> run) {
    this.run = run;
  }

  /** The records of a type on a node's disk, including nested ones. */
  public List<Value.Struct> of(int node, Class<?> type) {
    List<Value.Struct> found = new ArrayList<>();
    values(node).forEach(value -> collect(value, type, found));
    return found;
  }

  /** The current value of each name on a node's disk. */
  public List<Value> values(int node) {
    List<Value> values = new ArrayList<>();
    for (Deque<Disk> name : disk(node).values()) {
      Disk latest = name.peek();
      if (latest != null && latest.value() != null) {
        values.add(latest.value());
      }
    }
    return values;
  }

  /** The records of a type that the run's latest write holds, and the value before it didn't. */
  public List<Value.Struct> added(Disk write, Class<?> type) {
    Value old = valueBefore(write);
    List<Value.Struct> found = new ArrayList<>();
    collect(write.value(), old, type, found);
    if (!found.isEmpty()) {
      List<Value.Struct> before = new ArrayList<>();
      collect(old, type, before);
      found.removeAll(before);
    }
    return found;
  }

  private @Nullable Value valueBefore(Disk latest) {
    for (Disk write : disk(latest.peer()).getOrDefault(latest.name(), new ArrayDeque<>())) {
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
    return disk(node).values().stream()
        .flatMap(name -> lastChange(List.copyOf(name), type).stream())
        .max(Comparator.comparingInt(Disk::id))
        .filter(write -> write.id() > lastLoss.getOrDefault(node, TraceEvent.NONE));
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

  private Map<String, Deque<Disk>> disk(int node) {
    for (; read < run.size(); read++) {
      if (run.get(read) instanceof Disk its && its.name() != null) {
        Deque<Disk> name =
            writes
                .computeIfAbsent(its.peer(), any -> new TreeMap<>())
                .computeIfAbsent(its.name(), any -> new ArrayDeque<>());
        if (its.op() == DiskOp.LOST) {
          name.removeIf(write -> write.id() == its.cause());
          lastLoss.put(its.peer(), its.id());
        } else {
          name.push(its);
        }
      }
    }
    return writes.getOrDefault(node, Map.of());
  }

  private static void collect(@Nullable Value value, Class<?> type, List<Value.Struct> found) {
    collect(value, null, type, found);
  }

  /** Skips the parts that an earlier version shares at the same position, such as old entries. */
  @SuppressWarnings("ReferenceEquality")
  private static void collect(
      @Nullable Value value, @Nullable Value old, Class<?> type, List<Value.Struct> found) {
    if (value == old) {
      return;
    }
    if (value instanceof Value.Sequence list) {
      List<Value> items = old instanceof Value.Sequence was ? was.items() : List.of();
      for (int i = 0; i < list.items().size(); i++) {
        collect(list.items().get(i), i < items.size() ? items.get(i) : null, type, found);
      }
    } else if (value instanceof Value.Struct its) {
      if (its.type().equals(type.getName()) || hasSameNameAndFields(its, type)) {
        found.add(its);
      } else {
        List<Value.Field> fields =
            old instanceof Value.Struct was && was.type().equals(its.type())
                ? was.fields()
                : List.of();
        for (int i = 0; i < its.fields().size(); i++) {
          Value part = its.fields().get(i).value();
          if (part instanceof Value.Struct || part instanceof Value.Sequence) {
            collect(part, i < fields.size() ? fields.get(i).value() : null, type, found);
          }
        }
      }
    }
  }

  /** Also compares fields, because trace files omit packages and a student may reuse a name. */
  private static boolean hasSameNameAndFields(Value.Struct record, Class<?> type) {
    return record.type().equals(type.getSimpleName())
        && record.fields().stream()
            .map(Value.Field::name)
            .toList()
            .equals(Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList());
  }
}
