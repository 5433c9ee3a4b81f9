package paxoslab.sim;

import java.util.Arrays;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;

/**
 * Pauses nodes, as a long garbage collection or a suspended machine does. The clock keeps running,
 * and a node's messages, timers and syncs wait until it resumes.
 */
final class NodePauses {
  /** A resumed process reads its connections in any order, within this time. */
  private static final long MAX_LAG_MICROS = 5_000;

  private final World world;

  /** By node: the time at which it resumes. */
  private final long[] resumeTimes;

  /** By node and sender: how long after resuming it reads that sender's messages. */
  private final long[][] lag;

  /** By node: the number of its pauses, which gives each random choice a unique key. */
  private final int[] pauseCounts;

  NodePauses(World world) {
    this.world = world;
    this.resumeTimes = new long[world.nodes()];
    this.lag = new long[world.nodes()][world.nodes()];
    this.pauseCounts = new int[world.nodes()];
  }

  /** See {@link World#pause}. */
  void pause(int node, long micros) {
    if (world.dead[node] || isPaused(node)) {
      return;
    }
    long end = world.now() + micros;
    resumeTimes[node] = end;
    String key = "resume/" + node + '/' + pauseCounts[node]++ + '/';
    Arrays.setAll(lag[node], from -> from == node ? 0 : drawLag(key + from));
    world.journal.write((id, t) -> new TraceEvent.Pause(id, t, node, VirtualTime.rounded(micros)));
    world.at(
        end,
        () -> {
          if (resumeTimes[node] == end) {
            world.journal.write((id, t) -> new TraceEvent.Resume(id, t, node));
          }
        });
  }

  private long drawLag(String key) {
    return world.choices.drawn(key, u -> u < 0.5 ? 0 : (long) ((2 * u - 1) * MAX_LAG_MICROS));
  }

  boolean isPaused(int node) {
    return world.now() < resumeTimes[node];
  }

  /** A crash ends the pause, so the node isn't paused when it restarts. */
  void cancelPause(int node) {
    resumeTimes[node] = 0;
  }

  /** If the item's node is paused, reschedules the item for when it resumes and returns true. */
  boolean postponeIfPaused(Agenda.Item item) {
    int node = item.peer();
    if (!isPaused(node) || item instanceof Agenda.Act) {
      return false;
    }
    long lagMicros =
        item instanceof Agenda.Arrival arrival ? lag[node][arrival.message().from()] : 0;
    world.traffic.schedule(resumeTimes[node] - world.now() + lagMicros, item);
    return true;
  }
}
