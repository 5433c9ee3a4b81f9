package paxoslab.sim;

import java.time.Duration;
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

/**
 * Simulates the nodes' disks. A write becomes durable when a later sync ends, and a crash may lose
 * the writes that aren't durable yet. A test can also inject slow syncs, random crashes after
 * writes, and a crash at a chosen write.
 *
 * <p>{@code choices.drawn(key, u -> …)} makes a random choice from a {@code u} that is uniform in
 * [0, 1), and records it under the key for replays. A {@code cause} is the id of the trace event
 * that led to an action.
 */
final class SimulatedDisks {
  /**
   * How long a disk stalls before a planned crash: several round trips, but less than a timeout.
   */
  private static final long STALL_MICROS = 10_000;

  private final World world;
  private final List<DiskImage> disks;

  // By node: counters that give each random choice a unique key.
  private final int[] crashCounts;
  private final int[] writeCounts;
  private final int[] syncCounts;

  /** By node: the time at which its latest sync ends. */
  private final long[] busyUntil;

  /** The time that every sync takes at least. */
  private long minSyncMicros = DiskImage.SYNC_MICROS;

  /** The longest time that a slow sync takes; zero while all syncs are fast. */
  private long maxSyncMicros;

  /** Selects the nodes that may crash soon after a write. */
  private IntPredicate mayCrashAfterWrite = _ -> false;

  /** The probability that such a node crashes after any one write. */
  private double crashProbability;

  /** The longest time until a node restarts after such a crash. */
  private long maxDownMicros;

  /** The stall that precedes the crash during {@link #crashAtWrite}; null at other times. */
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

  SimulatedDisks(World world) {
    this.world = world;
    int nodes = world.dead.length;
    this.disks = Stream.generate(DiskImage::new).limit(nodes).toList();
    this.crashCounts = new int[nodes];
    this.writeCounts = new int[nodes];
    this.syncCounts = new int[nodes];
    this.busyUntil = new long[nodes];
  }

  void write(int node, Effect.DiskWrite write, int cause) {
    int eventId = world.journal.next();
    world.journal.write(node, write, cause);
    disks.get(node).write(new DiskImage.Write(eventId, write.name(), write.value()));
    if (mayCrashAfterWrite.test(node)) {
      maybeScheduleCrash(node);
    }
  }

  /**
   * From now on, each write crashes one of these nodes with this probability. The node restarts
   * within the given time.
   */
  void crashAfterWrites(IntPredicate nodes, double probability, long withinMicros) {
    mayCrashAfterWrite = nodes;
    crashProbability = probability;
    maxDownMicros = withinMicros;
  }

  /** Randomly schedules a crash before, during or after the sync that makes a write durable. */
  private void maybeScheduleCrash(int node) {
    String keySuffix = "-write/" + node + '/' + writeCounts[node]++;
    double probability = crashProbability;
    // A choice of 0 means no crash, so the delay is stored plus one.
    long crashAfterMicros =
        world.choices.drawn(
            "crash" + keySuffix,
            u -> u < probability ? 1 + (long) (u / probability * 2 * DiskImage.SYNC_MICROS) : 0);
    if (crashAfterMicros > 0) {
      long downMicros =
          world.choices.drawn("down" + keySuffix, u -> 1 + (long) (u * maxDownMicros));
      world.traffic.schedule(
          crashAfterMicros - 1, new Agenda.Act(() -> world.lifetimes.crashFor(node, downMicros)));
    }
  }

  void sync(int node, Effect.DiskSync sync, int cause) {
    int eventId = world.journal.next();
    world.journal.write(node, sync, cause);
    long upTo = disks.get(node).writeCount();
    long syncMicros = Math.max(minSyncMicros, DiskImage.SYNC_MICROS + drawExtraSyncMicros(node));
    busyUntil[node] = Math.max(busyUntil[node], world.now() + syncMicros);
    long microsUntilDone = busyUntil[node] - world.now();
    if (syncMicros > DiskImage.SYNC_MICROS) {
      Duration length = VirtualTime.rounded(microsUntilDone);
      world.journal.write((id, t) -> new TraceEvent.SlowSync(id, t, node, length));
    }
    world.traffic.schedule(
        microsUntilDone, new Agenda.DiskSynced(node, sync.timer(), upTo, eventId));
  }

  long writeCount(int node) {
    return disks.get(node).writeCount();
  }

  /**
   * Crashes a node so that its disk keeps only its first {@code writes} writes. Before that, runs
   * until a sync would save more than these, {@code done} holds, or the time is up.
   */
  void crashAtWrite(int node, long writes, BooleanSupplier done, long maxMicros) {
    Stall planned = new Stall(node, writes);
    stall = planned;
    world.runUntil(() -> planned.began || done.getAsBoolean(), maxMicros);
    world.run(STALL_MICROS);
    stall = null;
    if (!world.loop.isStopped()) {
      int survivingUnsyncedWrites = (int) Math.max(0, writes - disks.get(node).settledCount());
      world.crash(node, survivingUnsyncedWrites);
    }
  }

  /** From now on, every sync takes at least this long. */
  void setMinSyncMicros(long minMicros) {
    minSyncMicros = minMicros;
  }

  /** From now on, a sync may take up to this long. */
  void setMaxSyncMicros(long maxMicros) {
    maxSyncMicros = maxMicros;
  }

  /** Half of the syncs are slow, and most of these take much less than the longest time. */
  private long drawExtraSyncMicros(int node) {
    if (maxSyncMicros <= DiskImage.SYNC_MICROS) {
      return 0;
    }
    long maxExtraMicros = maxSyncMicros - DiskImage.SYNC_MICROS;
    return world.choices.drawn(
        "slow-sync/" + node + '/' + syncCounts[node]++,
        u -> u < 0.5 ? 0 : (long) ((2 * u - 1) * (2 * u - 1) * maxExtraMicros));
  }

  boolean hasUnsyncedWrites(int node) {
    return disks.get(node).unsyncedCount() > 0;
  }

  /**
   * Completes a sync and returns the stimulus that wakes its node; null if the node has crashed
   * meanwhile, or its disk is stalled.
   */
  @Nullable PendingStimulus completeSync(Agenda.DiskSynced sync) {
    int requestEventId = sync.sync();
    if (world.dead[sync.peer()] || world.lifetimes.precedesRestart(sync.peer(), requestEventId)) {
      return null;
    } else if (stall != null && stall.node == sync.peer() && sync.upTo() > stall.writes) {
      stall.began = true;
      return null;
    }
    disks.get(sync.peer()).syncUpTo(sync.upTo());
    TraceEvent event =
        recordEvent(
            sync.peer(), DiskOp.SYNCED, /* name= */ null, /* value= */ null, requestEventId);
    return new PendingStimulus(sync.peer(), new Stimulus.TimerFired(sync.timer()), event.id());
  }

  /** Randomly chooses how many unsynced writes survive a crash now. */
  int drawSurvivingWrites(int node) {
    int unsynced = disks.get(node).unsyncedCount();
    String key = "disk/" + node + '/' + crashCounts[node]++;
    if (unsynced == 0) {
      return 0;
    }
    // Half of the crashes lose all unsynced writes, because that exposes most bugs.
    return (int) world.choices.drawn(key, u -> u < 0.5 ? 0 : (long) ((2 * u - 1) * (unsynced + 1)));
  }

  /** Drops the unsynced writes, except for the first {@code kept}. */
  void crash(int node, int kept) {
    DiskImage disk = disks.get(node);
    busyUntil[node] = 0;
    for (DiskImage.Write lost : disk.crash(kept)) {
      recordEvent(node, DiskOp.LOST, lost.name(), lost.value(), lost.event());
    }
  }

  /** The durable content of a node's disk. */
  Map<String, Value> content(int node) {
    return disks.get(node).content();
  }

  private TraceEvent recordEvent(
      int node, DiskOp op, @Nullable String name, @Nullable Value value, int cause) {
    return world.journal.write(
        (id, t) -> new TraceEvent.Disk(id, t, node, op, name, value, cause, /* at= */ null));
  }
}
