package paxoslab.visualizer.playback.state;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Value;

/**
 * Reads the logs of servers that write their whole log as one list. Unlike a reply, such a write
 * shows what even a buggy server has done with the entries that it was sent.
 *
 * @param name the name of the file that holds the log
 * @param entryTypes the simple names of the records that a log holds
 * @param padding how many placeholders precede the first entry, as with a dummy at index 0
 */
record SavedLogs(String name, Set<String> entryTypes, int padding) {
  /**
   * The simple name of the items' type in a record's list field; empty if the field isn't a list.
   */
  static Optional<String> itemType(Class<? extends Record> record, String field) {
    return Stream.of(record.getRecordComponents())
        .filter(component -> component.getName().equals(field))
        .map(RecordComponent::getGenericType)
        .filter(ParameterizedType.class::isInstance)
        .map(type -> ((ParameterizedType) type).getActualTypeArguments()[0])
        .filter(Class.class::isInstance)
        .map(item -> ((Class<?>) item).getSimpleName())
        .findFirst();
  }

  /**
   * Finds how the servers save their logs. Empty if they write no entries, or spread them and their
   * snapshots over several names.
   *
   * @param hasSnapshot true for a value that holds a snapshot
   * @param isSent true for an entry that some request carries
   */
  static Optional<SavedLogs> of(
      Timeline run, Set<String> entryTypes, Predicate<Value> hasSnapshot, Predicate<Value> isSent) {
    SavedLogs probe = new SavedLogs("", entryTypes, 0);
    List<TraceEvent.Disk> writes =
        RunIndex.eventsOfType(run.trace().events(), TraceEvent.Disk.class)
            .filter(disk -> disk.op() == TraceEvent.DiskOp.WRITE && !entryTypes.isEmpty())
            .toList();
    Set<String> names =
        writes.stream()
            .filter(write -> probe.hasEntry(write.value()) || hasSnapshot.test(write.value()))
            .map(write -> Objects.requireNonNull(write.name()))
            .collect(Collectors.toSet());
    if (names.size() != 1
        || writes.stream().allMatch(write -> probe.entries(write.value()).isEmpty())) {
      return Optional.empty();
    }
    String name = names.iterator().next();
    // A first entry that is always present and never sent is a dummy.
    boolean padded =
        writes.stream()
            .filter(write -> name.equals(write.name()))
            .map(write -> probe.entries(write.value()))
            .allMatch(list -> !list.isEmpty() && !isSent.test(list.getFirst()));
    return Optional.of(new SavedLogs(name, entryTypes, padded ? 1 : 0));
  }

  /** The entries in a value that is written under {@link #name}. */
  List<Value> entries(@Nullable Value written) {
    return Records.findNested(written, Value.Sequence.class)
        .map(Value.Sequence::items)
        .filter(items -> !items.isEmpty() && isEntry(items.getFirst()))
        .findFirst()
        .map(items -> items.subList(padding, items.size()))
        .orElse(List.of());
  }

  private boolean hasEntry(@Nullable Value written) {
    return Records.findNested(written, Value.Struct.class).anyMatch(this::isEntry);
  }

  private boolean isEntry(Value value) {
    return value instanceof Value.Struct record && entryTypes.contains(record.simpleName());
  }
}
