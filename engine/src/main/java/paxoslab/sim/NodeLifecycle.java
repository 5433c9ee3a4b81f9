package paxoslab.sim;

import java.util.Arrays;
import paxoslab.host.Stimulus;
import paxoslab.trace.TraceEvent;

/** Kills, crashes and restarts nodes. Only a node's disk survives a restart. */
final class NodeLifecycle {
  private final World world;

  /** By node: the event of its latest restart, or NONE. */
  private final int[] latestRestart;

  /** By node: the crash event after which it will restart automatically, or NONE. */
  private final int[] latestCrash;

  NodeLifecycle(World world) {
    this.world = world;
    this.latestRestart = new int[world.nodes()];
    Arrays.fill(latestRestart, TraceEvent.NONE);
    this.latestCrash = latestRestart.clone();
  }

  /** Stops a peer, and cancels its automatic restart. */
  void kill(int peer) {
    cancelRestart(peer);
    if (!world.dead[peer]) {
      TraceEvent kill = world.journal.write((id, t) -> new TraceEvent.Kill(id, t, peer));
      world.loop.deliver(peer, new Stimulus.Kill(), kill.id());
      world.dead[peer] = true;
      world.pauses.cancelPause(peer);
    }
  }

  /**
   * Stops a peer without warning. Of its unsynced writes, only the first {@code keptWrites}
   * survive.
   */
  void crash(int peer, int keptWrites) {
    cancelRestart(peer);
    if (!world.dead[peer]) {
      TraceEvent crash = world.journal.write((id, t) -> new TraceEvent.Kill(id, t, peer));
      world.loop.deliver(peer, new Stimulus.Crash(), crash.id());
      world.dead[peer] = true;
      world.pauses.cancelPause(peer);
      world.disks.crash(peer, keptWrites);
      world.knowledge.lost(peer);
    }
  }

  /** Constructs a dead peer again, with the durable content of its disk. */
  void restart(int peer) {
    if (world.dead[peer]) {
      world.disks.crash(peer, 0); // A killed peer also loses unsynced writes.
      TraceEvent restart =
          world.journal.write((id, t) -> new TraceEvent.Restart(id, t, peer, false));
      world.dead[peer] = false;
      latestRestart[peer] = restart.id();
      cancelRestart(peer);
      world.loop.deliver(
          peer, new Stimulus.Restart(world.disk(peer), world.knowledge.watched()), restart.id());
    }
  }

  /** Crashes a peer and schedules its restart. Some unsynced writes may randomly survive. */
  void crashFor(int peer, long downMicros) {
    if (!world.dead[peer] && peer < world.peers) {
      int crash = world.journal.next();
      crash(peer, world.disks.drawSurvivingWrites(peer));
      latestCrash[peer] = crash;
      // The restart is cancelled if the test restarts, kills or crashes the peer in the meantime.
      world.at(world.now() + downMicros, () -> restartUnlessCancelled(peer, crash));
    }
  }

  private void restartUnlessCancelled(int peer, int crash) {
    if (latestCrash[peer] == crash) {
      restart(peer);
    }
  }

  /** Cancels the node's automatic restart, if one is pending. */
  private void cancelRestart(int node) {
    latestCrash[node] = TraceEvent.NONE;
  }

  /** The event of the node's latest restart, or NONE. */
  int latestRestart(int node) {
    return latestRestart[node];
  }

  /** True if the event precedes the node's latest restart. */
  boolean precedesRestart(int node, int event) {
    return event < latestRestart[node];
  }
}
