package paxoslab.sim;

import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.sim.Traffic.PendingStimulus;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Value;

/** Simulates the nodes' disks for any protocol: writes, syncs, and data loss in crashes. */
final class Disks {
  /** Similar to a message's latency on a fast link, so that either can finish first. */
  private static final long SYNC_MICROS = 2_000;

  /** Several round trips, and far less than any timeout. */
  private static final long STALL_MICROS = 10_000;

  private final World world;
  private final List<DiskImage> disks;
  private final int[] crashes;
  private final int[] writes;
  private final int[] slowSyncs;

  /** By node: the time at which its latest sync ends. */
  private final long[] busyUntil;

  /** Zero while all syncs are fast. */
  private long longestSyncMicros;

  /** The nodes that may crash soon after a write, how often, and for how long at most. */
  private IntPredicate crashing = nobody -> false;

  private double crashProbability;
  private long mostDownMicros;

  /** The crash point that the run is heading for, if any. */
  private @Nullable Stall stall;

  /** A disk that finishes no sync beyond its first {@code writes} writes. */
  private static final class Stall {
    final int node;
    final long writes;
    boolean began;

    Stall(int node, long writes) {
      this.node = node;
      this.writes = writes;
    }
  }

  Disks(World world) {
    this.world = world;
    int nodes = world.dead.length;
    this.disks = Stream.generate(DiskImage::new).limit(nodes).toList();
    this.crashes = new int[nodes];
    this.writes = new int[nodes];
    this.slowSyncs = new int[nodes];
    this.busyUntil = new long[nodes];
  }

  void write(int node, Effect.DiskWrite w, int cause) {
    int event = world.journal.next();
    world.journal.write(node, w, cause);
    disks.get(node).write(new DiskImage.Write(event, w.name(), w.value()));
    if (crashing.test(node)) {
      mayCrash(node);
    }
  }

  /** See {@link World#crashAfterWrites}. */
  void crashAfterWrites(IntPredicate who, double probability, long withinMicros) {
    crashing = who;
    crashProbability = probability;
    mostDownMicros = withinMicros;
  }

  /** Randomly schedules a crash before, during or after the sync that makes a write durable. */
  private void mayCrash(int node) {
    String write = "-write/" + node + '/' + writes[node]++;
    double share = crashProbability;
    long after =
        world.choices.drawn(
            "crash" + write, u -> u < share ? 1 + (long) (u / share * 2 * SYNC_MICROS) : 0);
    if (after > 0) {
      long down = world.choices.drawn("down" + write, u -> 1 + (long) (u * mostDownMicros));
      world.traffic.schedule(after - 1, new Agenda.Act(() -> world.lifetimes.crashFor(node, down)));
    }
  }

  void sync(int node, Effect.DiskSync s, int cause) {
    int event = world.journal.next();
    world.journal.write(node, s, cause);
    long upTo = disks.get(node).written();
    long own = SYNC_MICROS + delay(node);
    busyUntil[node] = Math.max(busyUntil[node], world.now() + own);
    long micros = busyUntil[node] - world.now();
    if (own > SYNC_MICROS) {
      world.noteTimingFault(node, "has a slow disk: its sync takes " + VirtualTime.of(micros));
    }
    world.traffic.schedule(micros, new Agenda.DiskSynced(node, s.timer(), upTo, event));
  }

  long written(int node) {
    return disks.get(node).written();
  }

  /** See {@link World#crashAtWrite}. */
  void crashAtWrite(int node, long writes, BooleanSupplier done, long atMostMicros) {
    Stall planned = new Stall(node, writes);
    stall = planned;
    world.runUntil(() -> planned.began || done.getAsBoolean(), atMostMicros);
    world.run(STALL_MICROS);
    stall = null;
    if (!world.loop.isStopped()) {
      world.crash(node, (int) Math.max(0, writes - disks.get(node).settled()));
    }
  }

  /** See {@link World#slowSyncs}. */
  void slowSyncs(long longestMicros) {
    longestSyncMicros = longestMicros;
  }

  /** Half of the syncs are slow, and most of these take much less than the longest time. */
  private long delay(int node) {
    if (longestSyncMicros <= SYNC_MICROS) {
      return 0;
    }
    long most = longestSyncMicros - SYNC_MICROS;
    return world.choices.drawn(
        "slow-sync/" + node + '/' + slowSyncs[node]++,
        u -> u < 0.5 ? 0 : (long) ((2 * u - 1) * (2 * u - 1) * most));
  }

  boolean hasUnsyncedWrites(int node) {
    return disks.get(node).atRisk() > 0;
  }

  /** Completes a sync and returns its stimulus; null if the peer has crashed meanwhile. */
  @Nullable PendingStimulus synced(Agenda.DiskSynced s) {
    if (world.dead[s.peer()] || world.lifetimes.isOfEarlierLife(s.peer(), s.sync())) {
      return null;
    } else if (stall != null && stall.node == s.peer() && s.upTo() > stall.writes) {
      stall.began = true;
      return null;
    }
    disks.get(s.peer()).synced(s.upTo());
    TraceEvent event = event(s.peer(), DiskOp.SYNCED, null, null, s.sync());
    return new PendingStimulus(s.peer(), new Stimulus.TimerFired(s.timer()), event.id());
  }

  /** Randomly chooses how many unsynced writes survive a crash now; by default none. */
  int survivingWrites(int node) {
    int atRisk = disks.get(node).atRisk();
    String key = "disk/" + node + '/' + crashes[node]++;
    if (atRisk == 0) {
      return 0;
    }
    // Half of the crashes lose all unsynced writes, because that exposes most bugs.
    return (int) world.choices.drawn(key, u -> u < 0.5 ? 0 : (long) ((2 * u - 1) * (atRisk + 1)));
  }

  /** Drops the unsynced writes, except for the first {@code kept}. */
  void crash(int node, int kept) {
    DiskImage disk = disks.get(node);
    busyUntil[node] = 0;
    for (DiskImage.Write lost : disk.crash(Math.min(kept, disk.atRisk()))) {
      event(node, DiskOp.LOST, lost.name(), lost.value(), lost.event());
    }
  }

  /** The durable content of a node's disk. */
  Map<String, Value> content(int node) {
    return disks.get(node).content();
  }

  private TraceEvent event(
      int node, DiskOp op, @Nullable String name, @Nullable Value value, int cause) {
    return world.journal.write(
        (id, t) -> new TraceEvent.Disk(id, t, node, op, name, value, cause, null));
  }
}
