package paxoslab.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Value;

/** Models one peer's disk: the durable content, and the unsynced writes that a crash may lose. */
public final class DiskImage {
  /** A write, or a deletion if the value is null. {@code event} is the id of its trace event. */
  public record Write(int event, String name, @Nullable Value value) {}

  /** A sync takes about as long as a message on a fast link, so that either can finish first. */
  public static final long SYNC_MICROS = 2_000;

  private final TreeMap<String, Value> durable = new TreeMap<>();
  private final List<Write> unsynced = new ArrayList<>();
  private long writeCount;

  public void write(Write write) {
    unsynced.add(write);
    writeCount++;
  }

  /** The number of writes so far, which a sync that begins now will cover. */
  public long writeCount() {
    return writeCount;
  }

  /** The number of writes that are durable, or that a crash has lost. */
  long settledCount() {
    return writeCount - unsynced.size();
  }

  int unsyncedCount() {
    return unsynced.size();
  }

  /** Makes the run's first {@code upTo} writes durable. */
  public void syncUpTo(long upTo) {
    makeDurable((int) Math.max(0, upTo - settledCount()));
  }

  private void makeDurable(int count) {
    List<Write> kept = unsynced.subList(0, count);
    for (Write write : kept) {
      if (write.value() == null) {
        durable.remove(write.name());
      } else {
        durable.put(write.name(), write.value());
      }
    }
    kept.clear();
  }

  /** Simulates a crash: keeps the first {@code kept} unsynced writes, and returns the lost ones. */
  public List<Write> crash(int kept) {
    makeDurable(Math.min(kept, unsynced.size()));
    List<Write> lost = List.copyOf(unsynced);
    unsynced.clear();
    return lost;
  }

  public Map<String, Value> content() {
    return new TreeMap<>(durable);
  }
}
