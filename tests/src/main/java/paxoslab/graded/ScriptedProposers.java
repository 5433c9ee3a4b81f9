package paxoslab.graded;

import static paxoslab.graded.Durations.millis;

import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.junit.Cluster;

/**
 * Scripts p1 to p4 of five peers. They form majorities in phase 1, but their accepts reach only p0,
 * which runs the student's code. So no value is chosen, and each ballot may propose a different
 * one.
 */
public final class ScriptedProposers {
  private static final int PEERS = 5;

  private final Cluster cluster;
  private @Nullable PrepareArgs currentPrepare;

  /** Replaces the student's code at p1 to p4. */
  public ScriptedProposers(Cluster cluster) {
    this.cluster = cluster;
    for (int peer = 1; peer < PEERS; peer++) {
      cluster.play(peer, this::answer);
    }
  }

  /** Promises the current scripted round, and ignores all other requests. */
  private @Nullable Record answer(Record request) {
    return request instanceof PrepareArgs prepare && prepare.equals(currentPrepare)
        ? new PrepareReply(true, prepare.n(), -1, null)
        : null;
  }

  /** One round of a scripted proposer. */
  public record Round(int proposer, PrepareArgs prepare, AcceptArgs accept) {}

  /**
   * Runs phase 1 without p0. A higher proposer has a higher ballot, so call this in ascending
   * order.
   */
  public Round round(int proposer, int seq, String value) {
    int ballot = PEERS + proposer;
    PrepareArgs prepare = new PrepareArgs(seq, ballot);
    currentPrepare = prepare;
    cluster.peer(proposer).start(seq, value);
    for (int peer = 1; peer <= cluster.majority(); peer++) {
      cluster.say(proposer, peer, prepare);
    }
    cluster.run(millis(5));
    return new Round(proposer, prepare, new AcceptArgs(seq, ballot, value));
  }

  /** Sends a round's request to p0, and leaves time for the reply. */
  public void deliver(Round round, Record request) {
    cluster.say(round.proposer(), 0, request);
    cluster.run(millis(50));
  }
}
