package paxoslab.restart;

import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import paxoslab.api.AcceptArgs;
import paxoslab.graded.Durations;
import paxoslab.graded.QuietPhase;
import paxoslab.junit.Cluster;
import paxoslab.sim.Verdict;

/** Steps on several peers that the crash tests share. */
public final class CrashGroup {
  /** The values of forgotten instances that may stay on a disk (handout section 15.2). */
  public static final int MAX_FORGOTTEN_VALUES = 4;

  /** A quarter of a sync, so that a crash can interrupt one. */
  private static final Duration POLL_INTERVAL = Durations.micros(500);

  /** Enough for a proposer that first waits for two calls to time out. */
  private static final int MAX_POLLS = 2_200;

  private CrashGroup() {}

  /** Crashes these peers at the same time, and restarts them from their disks. */
  public static void crash(Cluster cluster, int... peers) {
    for (int peer : peers) {
      cluster.peer(peer).crash();
    }
    for (int peer : peers) {
      cluster.peer(peer).restart();
    }
  }

  /** Starts an instance at every peer, because a restarted peer may have lost its proposal. */
  public static void startEverywhere(Cluster cluster, int seq, String value) {
    for (int peer = 0; peer < cluster.size(); peer++) {
      cluster.peer(peer).start(seq, value + peer);
    }
  }

  public static void doneEverywhere(Cluster cluster, int seq) {
    for (int peer = 0; peer < cluster.size(); peer++) {
      cluster.peer(peer).done(seq);
    }
  }

  /**
   * The peers call done in turn for all instances. Then min() must rise without a further decision,
   * and the values must leave the disks.
   */
  public static void forgetEverything(Cluster cluster) {
    int min = QuietPhase.callDoneInTurn(cluster);
    cluster.awaitMin(min);
    awaitDeletions(cluster, min);
    cluster.disks().expectForgottenDeleted(MAX_FORGOTTEN_VALUES);
  }

  /**
   * A peer may put off its deletions until 30 s after its next proposal is decided. So each peer
   * proposes in its own new instance, from {@code firstSeq} up, and then gets that time.
   */
  public static void awaitDeletions(Cluster cluster, int firstSeq) {
    for (int peer = 0; peer < cluster.size(); peer++) {
      cluster.peer(peer).start(firstSeq + peer, "kept");
    }
    cluster.awaitProposals();
    cluster.run(QuietPhase.CLEANUP_TIME);
  }

  /** Unused instances for the rounds of a test: 0, {@code step}, and so on. */
  public static Iterator<Integer> instances(int step) {
    return Stream.iterate(0, seq -> seq + step).iterator();
  }

  /**
   * Lets p0 propose "a". Once the victim has sent an accept request or its reply to another peer,
   * it crashes, loses all unsynced writes, and restarts. A crash by a rule may keep such writes
   * instead.
   */
  public static void proposeAndCrashInPhaseTwo(Cluster cluster, int seq, int victim) {
    AtomicBoolean sent = new AtomicBoolean();
    cluster.rule((message, _) -> {
      if (message.from() == victim
          && message.request() instanceof AcceptArgs accept
          && accept.seq() == seq) {
        sent.set(true);
      }
      return Verdict.PASS;
    });
    cluster.peer(0).start(seq, "a");
    for (int polls = 0; polls < MAX_POLLS && !sent.get(); polls++) {
      cluster.run(POLL_INTERVAL);
    }
    crash(cluster, victim);
  }
}
