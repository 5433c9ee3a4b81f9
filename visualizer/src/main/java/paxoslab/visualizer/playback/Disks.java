package paxoslab.visualizer.playback;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.wire.Value;

/** What the peers' disks hold at every event, and which crashes leave a peer nothing else. */
public final class Disks {
  private final Map<Integer, Shelf> shelves = new HashMap<>();
  private final BitSet forgetting = new BitSet();

  /**
   * What a disk has under one name.
   *
   * @param safe the value that survives a crash, or null if there is none
   * @param open the last write or deletion that a crash may undo, or null if there is none
   * @param changed the index of the event that made it so
   */
  public record Entry(String name, @Nullable Value safe, @Nullable Write open, int changed) {}

  /**
   * A write, or with a null value a deletion.
   *
   * @param event its id
   */
  public record Write(int event, String name, @Nullable Value value) {}

  /** One peer's disk. */
  private static final class Shelf {
    private final Map<String, ChangingValue<Entry>> entries = new HashMap<>();
    private final Map<String, @Nullable Value> safe = new HashMap<>();
    private final List<Write> open = new ArrayList<>();

    void see(int index, Disk disk) {
      if (disk.op() == DiskOp.SYNCED) {
        keep(index, write -> write.event() < disk.cause());
      } else if (disk.op() == DiskOp.LOST) {
        if (open.removeIf(write -> write.event() == disk.cause()) && disk.name() != null) {
          changed(index, disk.name());
        }
      } else if (disk.name() != null) {
        open.add(new Write(disk.id(), disk.name(), disk.value()));
        changed(index, disk.name());
      }
    }

    /** These writes survive every crash from now on. */
    void keep(int index, Predicate<Write> kept) {
      List<Write> now = open.stream().filter(kept).toList();
      open.removeAll(now);
      for (Write write : now) {
        safe.put(write.name(), write.value());
        changed(index, write.name());
      }
    }

    private void changed(int index, String name) {
      Write last = null;
      for (Write write : open) {
        last = write.name().equals(name) ? write : last;
      }
      entries
          .computeIfAbsent(name, any -> new ChangingValue<>(new Entry(name, null, null, -1)))
          .add(index, new Entry(name, safe.get(name), last, index));
    }
  }

  Disks(Timeline timeline) {
    Set<Integer> lost = new HashSet<>();
    for (int i = 0; i < timeline.size(); i++) {
      if (timeline.event(i) instanceof Disk disk && disk.op() == DiskOp.LOST) {
        lost.add(disk.cause());
      }
    }
    for (int i = 0; i < timeline.size(); i++) {
      TraceEvent event = timeline.event(i);
      if (event instanceof Disk disk) {
        shelves.computeIfAbsent(disk.peer(), peer -> new Shelf()).see(i, disk);
      } else if (event instanceof Kill kill && shelves.containsKey(kill.peer())) {
        shelves.get(kill.peer()).keep(i, write -> !lost.contains(write.event()));
      }
    }
    findCrashes(timeline);
  }

  /** A peer that is killed loses its memory, unless it turns out to have been only slow. */
  private void findCrashes(Timeline timeline) {
    Map<Integer, Boolean> memories = new HashMap<>();
    for (int i = timeline.size() - 1; i >= 0; i--) {
      TraceEvent event = timeline.event(i);
      if (event instanceof Restart restart) {
        memories.put(restart.peer(), restart.memory());
      } else if (event instanceof Kill kill) {
        Boolean memory = memories.remove(kill.peer());
        forgetting.set(i, memory == null ? shelves.containsKey(kill.peer()) : !memory);
      }
    }
  }

  /** True if the event at {@code index} leaves a peer with its disk alone. */
  boolean forgets(int index) {
    return forgetting.get(index);
  }

  /** What a peer's disk holds right after the event at {@code index}, what changed last first. */
  public List<Entry> at(int index, int peer) {
    Shelf shelf = shelves.get(peer);
    return shelf == null
        ? List.of()
        : shelf.entries.values().stream()
            .map(entry -> entry.at(index))
            .filter(entry -> entry.safe() != null || entry.open() != null)
            .sorted(Comparator.comparingInt(Entry::changed).reversed().thenComparing(Entry::name))
            .toList();
  }
}
