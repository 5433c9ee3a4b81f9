package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Value;

/**
 * The location on the servers' disks of a value that their messages also carry, such as the term.
 * Students choose its name, so it is recognized by its values.
 *
 * @param path the name on the disk, followed by the names of the nested fields
 */
record SavedField(List<String> path) {
  /** Maximum number of distinct sent values compared with the disks. */
  private static final int MAX_COMPARED_VALUES = 100;

  /**
   * The single location that best matches the sent values, if it matches most of them.
   *
   * @param stated by message index, the value that its sender states
   */
  static Optional<SavedField> find(Timeline run, SortedMap<Integer, Value> stated) {
    Map<List<String>, Integer> matches = new HashMap<>();
    Map<List<String>, Integer> blanks = new HashMap<>();
    Set<List<Object>> compared = new HashSet<>();
    ReconstructedDisks disks = ReconstructedDisks.of(run);
    for (var message : stated.entrySet()) {
      int lane = run.lane(message.getKey());
      Value value = message.getValue();
      if (compared.size() < MAX_COMPARED_VALUES
          && disks.isUsed(lane)
          && compared.add(List.of(lane, value))) {
        for (ReconstructedDisks.Entry entry : disks.at(message.getKey(), lane)) {
          forEachLeaf(
              List.of(entry.name()),
              entry.latest(),
              (path, saved) -> {
                matches.merge(path, value.equals(saved) ? 1 : 0, Integer::sum);
                blanks.merge(path, isBlank(saved) ? 1 : 0, Integer::sum);
              });
        }
      }
    }
    int maxMatches = matches.values().stream().reduce(0, Math::max);
    var best =
        matches.keySet().stream()
            .filter(path -> matches.getOrDefault(path, 0) == maxMatches)
            .toList();
    if (best.size() != 1 || maxMatches == 0) {
      return Optional.empty();
    }
    int comparisons = compared.size() - blanks.getOrDefault(best.getFirst(), 0);
    return 2 * maxMatches > comparisons
        ? Optional.of(new SavedField(best.getFirst()))
        : Optional.empty();
  }

  /** A buggy server may leave its vote unset, so a blank doesn't count against a location. */
  private static boolean isBlank(@Nullable Value saved) {
    return saved instanceof Value.Nil || new Value.Text("").equals(saved);
  }

  private static void forEachLeaf(
      List<String> path, @Nullable Value value, BiConsumer<List<String>, @Nullable Value> action) {
    if (value instanceof Value.Struct record) {
      for (Value.Field field : record.fields()) {
        List<String> longer = new ArrayList<>(path);
        longer.add(field.name());
        forEachLeaf(longer, field.value(), action);
      }
    } else {
      action.accept(path, value);
    }
  }

  /** The value that an event writes to this location; empty for other events. */
  Optional<Value> writtenBy(TraceEvent event) {
    if (!(event instanceof TraceEvent.Disk write
        && write.op() == TraceEvent.DiskOp.WRITE
        && path.getFirst().equals(write.name()))) {
      return Optional.empty();
    }
    Value value = write.value();
    for (String field : path.subList(1, path.size())) {
      value = value instanceof Value.Struct record ? record.field(field).orElse(null) : null;
    }
    return Optional.ofNullable(value);
  }
}
