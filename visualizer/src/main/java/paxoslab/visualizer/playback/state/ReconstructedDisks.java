package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Value;

/**
 * Reconstructs the contents of each node's simulated disk after every event of a run.
 *
 * <p>A disk maps file names to values. A write or deletion is <i>unsynced</i> at first, and becomes
 * <i>durable</i> when a sync that began after it completes. In a crash, the simulator undoes some
 * unsynced writes and records each as {@link DiskOp#LOST}; the others survive.
 *
 * <p>An {@code index} is an event's position in the timeline, and a {@code peer} is a node's
 * number.
 */
public final class ReconstructedDisks {
  private static final Entry ABSENT =
      new Entry(/* name= */ "", /* durable= */ null, /* unsynced= */ null, /* changedAt= */ -1);

  private final List<TraceEvent> events;
  private final Map<Integer, PeerDiskState> disksByPeer = new HashMap<>();

  /** The event ids of the writes that a crash undoes. */
  private final Set<Integer> lostWriteIds;

  private final Map<Integer, Integer> unsyncedCountByCrash = new HashMap<>();

  /**
   * The state of one file.
   *
   * @param durable the value that survives a crash, or null if there is none
   * @param unsynced the last unsynced write or deletion, which a crash may undo, or null
   * @param changedAt the index of the event that last changed the entry
   */
  public record Entry(
      String name, @Nullable Value durable, @Nullable Disk unsynced, int changedAt) {
    /** The value that was written last, durable or not; null if there is none. */
    @Nullable Value latest() {
      return unsynced == null ? durable : unsynced.value();
    }

    /** True if the file durably has what a write puts there. */
    boolean isResultOf(Disk write) {
      return name.equals(write.name()) && Objects.equals(durable, write.value());
    }

    /** True if the latest value equals or contains {@code part}. */
    boolean holds(Value part) {
      Value value = latest();
      return value != null && value.contains(part);
    }
  }

  /** One peer's disk. */
  private static final class PeerDiskState {
    private final ChangingValues<String, Entry> entries = new ChangingValues<>(ABSENT);
    private final List<Disk> unsyncedWrites = new ArrayList<>();

    void apply(int index, Disk event) {
      if (event.op() == DiskOp.SYNCED) {
        // The cause of this event is the start of the sync.
        makeDurable(index, write -> write.id() < event.cause());
      } else if (event.op() == DiskOp.LOST) {
        // The cause of this event is the write that is lost.
        for (Disk write : takeUnsynced(candidate -> candidate.id() == event.cause())) {
          String name = Objects.requireNonNull(write.name());
          updateEntry(index, name, entries.at(index, name).durable());
        }
      } else if (event.name() != null) {
        // Only a write or a deletion names a file.
        unsyncedWrites.add(event);
        updateEntry(index, event.name(), entries.at(index, event.name()).durable());
      }
    }

    void makeDurable(int index, Predicate<Disk> filter) {
      for (Disk write : takeUnsynced(filter)) {
        updateEntry(index, Objects.requireNonNull(write.name()), write.value());
      }
    }

    /** Removes and returns the matching unsynced writes. */
    private List<Disk> takeUnsynced(Predicate<Disk> filter) {
      List<Disk> taken = unsyncedWrites.stream().filter(filter).toList();
      unsyncedWrites.removeAll(taken);
      return taken;
    }

    private void updateEntry(int index, String name, @Nullable Value durable) {
      Disk lastUnsynced =
          unsyncedWrites.stream()
              .filter(write -> name.equals(write.name()))
              .reduce((_, later) -> later)
              .orElse(null);
      entries.set(index, name, new Entry(name, durable, lastUnsynced, index));
    }
  }

  public static ReconstructedDisks of(Timeline timeline) {
    return timeline.cached(ReconstructedDisks.class, () -> new ReconstructedDisks(timeline));
  }

  private ReconstructedDisks(Timeline timeline) {
    events = timeline.trace().events();
    Stream<Disk> losses =
        RunIndex.eventsOfType(events, Disk.class).filter(disk -> disk.op() == DiskOp.LOST);
    lostWriteIds = losses.map(Disk::cause).collect(Collectors.toSet());
    for (int i = 0; i < events.size(); i++) {
      if (events.get(i) instanceof Disk disk) {
        disksByPeer.computeIfAbsent(disk.peer(), _ -> new PeerDiskState()).apply(i, disk);
      } else if (events.get(i) instanceof Kill kill && disksByPeer.containsKey(kill.peer())) {
        unsyncedCountByCrash.put(i, disksByPeer.get(kill.peer()).unsyncedWrites.size());
        disksByPeer.get(kill.peer()).makeDurable(i, write -> !lostWriteIds.contains(write.id()));
      }
    }
  }

  /** True if any peer writes to its disk. */
  public boolean areUsed() {
    return !disksByPeer.isEmpty();
  }

  /**
   * Skips the disk and logging events that directly follow an event and are caused by it. Returns
   * the index of the last of them, or {@code index} if there are none.
   */
  public int afterWrites(int index) {
    int last = index;
    while (last + 1 < events.size()
        && (events.get(last + 1) instanceof Disk || events.get(last + 1) instanceof TraceEvent.Log)
        && events.get(last + 1).cause() == index) {
      last++;
    }
    return last;
  }

  boolean isUsed(int peer) {
    return disksByPeer.containsKey(peer);
  }

  /** The records that a write or deletion replaces, and that are nowhere else on that disk. */
  Set<Value> removedRecords(int index, Disk change) {
    Set<Value> removed = new HashSet<>();
    Entry old =
        Objects.requireNonNull(disksByPeer.get(change.peer()))
            .entries
            .at(index - 1, Objects.requireNonNull(change.name()));
    Records.findNested(old.latest(), Value.Struct.class).forEach(removed::add);
    if (!removed.isEmpty()) {
      at(index, change.peer())
          .forEach(entry ->
              Records.findNested(entry.latest(), Value.Struct.class).forEach(removed::remove));
    }
    return removed;
  }

  /** The number of writes and deletions that a crash finds unsynced. It may undo any of them. */
  public int unsyncedCount(int crash) {
    return unsyncedCountByCrash.getOrDefault(crash, 0);
  }

  /** True for a write that a crash undid. */
  public boolean isUndone(TraceEvent event) {
    return lostWriteIds.contains(event.id());
  }

  /**
   * True if the event is a crash that erases the peer's memory. A test may also restart a peer with
   * its memory intact. A peer that never restarts counts as erased if it uses its disk.
   */
  public boolean erasesMemory(int index) {
    return events.get(index) instanceof Kill kill
        && RunIndex.eventsOfType(events.subList(index, events.size()), Restart.class)
            .filter(restart -> restart.peer() == kill.peer())
            .findFirst()
            .map(restart -> !restart.memory())
            .orElse(disksByPeer.containsKey(kill.peer()));
  }

  /** The files on a peer's disk right after an event, with the most recently changed first. */
  public List<Entry> at(int index, int peer) {
    ChangingValues<String, Entry> entries =
        disksByPeer.getOrDefault(peer, new PeerDiskState()).entries;
    return entries.keys().stream()
        .map(name -> entries.at(index, name))
        .filter(entry -> entry.durable() != null || entry.unsynced() != null)
        .sorted(Comparator.comparingInt(Entry::changedAt).reversed().thenComparing(Entry::name))
        .toList();
  }
}
