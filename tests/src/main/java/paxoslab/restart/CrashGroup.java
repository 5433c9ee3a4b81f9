package paxoslab.restart;

import java.util.Iterator;
import java.util.stream.Stream;
import paxoslab.junit.Cluster;

/** Steps on several peers that the crash tests share. */
final class CrashGroup {
  private CrashGroup() {}

  /** Crashes these peers at the same time, and restarts them from their disks. */
  static void crash(Cluster cluster, int... peers) {
    for (int peer : peers) {
      cluster.peer(peer).crash();
    }
    for (int peer : peers) {
      cluster.peer(peer).restart();
    }
  }

  /** Starts an instance at every peer, because a restarted peer may have lost its proposal. */
  static void startEverywhere(Cluster cluster, int seq, String value) {
    for (int peer = 0; peer < cluster.size(); peer++) {
      cluster.peer(peer).start(seq, value + peer);
    }
  }

  static void doneEverywhere(Cluster cluster, int seq) {
    for (int peer = 0; peer < cluster.size(); peer++) {
      cluster.peer(peer).done(seq);
    }
  }

  /** Unused instances for the rounds of a test: 0, {@code step}, and so on. */
  static Iterator<Integer> instances(int step) {
    return Stream.iterate(0, seq -> seq + step).iterator();
  }
}
