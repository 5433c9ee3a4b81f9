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
import paxoslab.wire.Brief;
import paxoslab.wire.Value;
import paxoslab.wire.Words;

/** Reconstructs each peer's disk at every event, and identifies the crashes that erase memory. */
public final class Disks {
  private static final Entry NOTHING = new Entry("", null, null, -1);
  private static final int LAST_ITEMS = 3;

  private final List<TraceEvent> events;
  private final Map<Integer, PeerDiskState> disksByPeer = new HashMap<>();
  private final Set<Integer> lost;

  /** By peer, the index of the event at which it last sent a request or a reply. */
  private final ChangingValues<Integer, Integer> lastSent = new ChangingValues<>(-1);

  /**
   * The state of one name on a disk.
   *
   * @param durable the value that survives a crash, or null if there is none
   * @param unsynced the last unsynced write or deletion, which a crash may undo, or null
   * @param changed the index of the event that last changed the entry
   */
  public record Entry(String name, @Nullable Value durable, @Nullable Disk unsynced, int changed) {
    /** The value that was written last, durable or not; null if there is none. */
    @Nullable Value latest() {
      return unsynced == null ? durable : unsynced.value();
    }

    /** True if that value is, or contains, another one. */
    boolean holds(Value part) {
      Value value = latest();
      return value != null && value.contains(part);
    }
  }

  /** One peer's disk. */
  private static final class PeerDiskState {
    private final ChangingValues<String, Entry> entries = new ChangingValues<>(NOTHING);
    private final List<Disk> open = new ArrayList<>();

    void see(int index, Disk disk) {
      if (disk.op() == DiskOp.SYNCED) {
        close(index, write -> write.id() < disk.cause(), true);
      } else if (disk.op() == DiskOp.LOST) {
        close(index, write -> write.id() == disk.cause(), false);
      } else if (disk.name() != null) {
        open.add(disk);
        change(index, disk.name(), entries.at(index, disk.name()).durable());
      }
    }

    /** Resolves the matching unsynced writes: they either become durable or are lost. */
    void close(int index, Predicate<Disk> which, boolean survive) {
      List<Disk> closed = open.stream().filter(which).toList();
      open.removeAll(closed);
      for (Disk write : closed) {
        String name = Objects.requireNonNull(write.name());
        change(index, name, survive ? write.value() : entries.at(index, name).durable());
      }
    }

    private void change(int index, String name, @Nullable Value safe) {
      Disk last = open.stream().filter(w -> name.equals(w.name())).reduce((a, b) -> b).orElse(null);
      entries.set(index, name, new Entry(name, safe, last, index));
    }
  }

  public static Disks of(Timeline timeline) {
    return timeline.cached(Disks.class, () -> new Disks(timeline));
  }

  private Disks(Timeline timeline) {
    events = timeline.trace().events();
    Stream<Disk> losses = RunIndex.all(events, Disk.class).filter(disk -> disk.op() == DiskOp.LOST);
    lost = losses.map(Disk::cause).collect(Collectors.toSet());
    for (int i = 0; i < events.size(); i++) {
      if (events.get(i) instanceof Disk disk) {
        disksByPeer.computeIfAbsent(disk.peer(), peer -> new PeerDiskState()).see(i, disk);
      } else if (events.get(i) instanceof Kill kill && disksByPeer.containsKey(kill.peer())) {
        disksByPeer.get(kill.peer()).close(i, write -> !lost.contains(write.id()), true);
      } else if (timeline.carries(i) != null) {
        lastSent.set(i, timeline.lane(i), i);
      }
    }
  }

  /** True if any peer writes to its disk. */
  public boolean areUsed() {
    return !disksByPeer.isEmpty();
  }

  /** The index of the last disk event that directly follows an event and is caused by it. */
  public int afterWrites(int index) {
    int last = index;
    while (last + 1 < events.size()
        && (events.get(last + 1) instanceof Disk || events.get(last + 1) instanceof TraceEvent.Log)
        && events.get(last + 1).cause() == events.get(index).id()) {
      last++;
    }
    return last;
  }

  boolean isUsed(int peer) {
    return disksByPeer.containsKey(peer);
  }

  /** The records that a write or deletion replaces, and that are nowhere else on that disk. */
  Set<Value> removed(int index, Disk change) {
    Set<Value> gone = new HashSet<>();
    Entry old =
        Objects.requireNonNull(disksByPeer.get(change.peer()))
            .entries
            .at(index - 1, Objects.requireNonNull(change.name()));
    Records.within(old.latest(), Value.Struct.class).forEach(gone::add);
    if (!gone.isEmpty()) {
      at(index, change.peer())
          .forEach(
              entry -> Records.within(entry.latest(), Value.Struct.class).forEach(gone::remove));
    }
    return gone;
  }

  /** True for a write that a crash undid. */
  public boolean isUndone(TraceEvent event) {
    return lost.contains(event.id());
  }

  /** True if the event is a crash that erases the peer's memory, rather than only pausing it. */
  public boolean forgets(int index) {
    return events.get(index) instanceof Kill kill
        && RunIndex.all(events.subList(index, events.size()), Restart.class)
            .filter(back -> back.peer() == kill.peer())
            .findFirst()
            .map(back -> !back.memory())
            .orElse(disksByPeer.containsKey(kill.peer()));
  }

  /**
   * Describes the writes that no message of a server can have reported yet: the difference between
   * its disk now and the durable state at its last send. For a record, lists only the changed
   * fields.
   *
   * @return a text such as {@code current term 5}, latest change first; "" if nothing differs
   */
  public String unreported(int index, int peer) {
    int sent = lastSent.at(index, peer);
    ChangingValues<String, Entry> entries =
        disksByPeer.getOrDefault(peer, new PeerDiskState()).entries;
    return at(index, peer).stream()
        .filter(entry -> entry.latest() != null)
        .map(entry -> difference(entry, entries.at(sent, entry.name()).durable()))
        .filter(words -> !words.isEmpty())
        .collect(Collectors.joining(", "));
  }

  /** Describes how an entry's latest value differs from an earlier one; "" if it doesn't. */
  public static String difference(Entry entry, @Nullable Value before) {
    Value now = entry.latest();
    if (now == null) {
      return entry.name() + ": deleted";
    }
    Stream<Value.Field> fields =
        now.equals(before) ? Stream.of() : changed(entry.name(), now, before);
    return fields.map(Disks::describeField).collect(Collectors.joining(", "));
  }

  private static Stream<Value.Field> changed(String name, Value now, @Nullable Value before) {
    if (!(now instanceof Value.Struct record) || Words.template(record).isPresent()) {
      return Stream.of(new Value.Field(name, now));
    }
    List<Value.Field> old = before instanceof Value.Struct its ? its.fields() : List.of();
    return record.fields().stream().filter(field -> !old.contains(field));
  }

  /** Describes a field. For a list, shows only the end, which is the part that changes. */
  private static String describeField(Value.Field field) {
    if (field.value() instanceof Value.Sequence list && !list.items().isEmpty()) {
      int hidden = Math.max(0, list.items().size() - LAST_ITEMS);
      return list.items().stream()
          .skip(hidden)
          .map(Records::label)
          .collect(Collectors.joining(" ", field.name() + (hidden > 0 ? " [… " : " ["), "]"));
    }
    return field.value() instanceof Value.Struct record && Words.template(record).isPresent()
        ? Brief.of(record)
        : Brief.parts(new Value.Struct("", List.of(field)));
  }

  /** What a peer's disk holds right after the event at {@code index}, what changed last first. */
  public List<Entry> at(int index, int peer) {
    ChangingValues<String, Entry> entries =
        disksByPeer.getOrDefault(peer, new PeerDiskState()).entries;
    return entries.keys().stream()
        .map(name -> entries.at(index, name))
        .filter(entry -> entry.durable() != null || entry.unsynced() != null)
        .sorted(Comparator.comparingInt(Entry::changed).reversed().thenComparing(Entry::name))
        .toList();
  }
}
