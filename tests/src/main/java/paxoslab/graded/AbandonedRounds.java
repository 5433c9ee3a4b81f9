package paxoslab.graded;

import java.util.List;
import paxoslab.graded.ScriptedProposers.Round;

/**
 * Three undecided instances whose scripted proposers stop in the middle of a round, so that no
 * retry refreshes the state of the acceptor p0. In the first p0 has only promised, in the second it
 * has accepted, and in the third it has accepted and then promised a higher ballot.
 */
public final class AbandonedRounds {
  private final ScriptedProposers proposers;
  private final int firstSeq;

  /** The rounds whose accepts p0 has promised to reject. */
  private final List<Round> preempted;

  /** Runs the rounds in {@code firstSeq} and the next two instances. */
  public AbandonedRounds(ScriptedProposers proposers, int firstSeq) {
    this.proposers = proposers;
    this.firstSeq = firstSeq;
    accept(firstSeq + 1);
    accept(firstSeq + 2);
    preempted = List.of(preempt(firstSeq), preempt(firstSeq + 2));
  }

  /** Makes p0 promise and accept in another instance. */
  public void accept(int seq) {
    Round round = proposers.round(1, seq, "accepted");
    proposers.deliver(round, round.prepare());
    proposers.deliver(round, round.accept());
  }

  /** Returns a round of p2, after p0 has promised p3 a higher ballot. */
  private Round preempt(int seq) {
    Round older = proposers.round(2, seq, "preempted");
    Round newer = proposers.round(3, seq, "never sent");
    proposers.deliver(newer, newer.prepare());
    return older;
  }

  /** Sends p0 the accepts that it must reject, and then prepares that make it report its votes. */
  public void revisit() {
    preempted.forEach(round -> proposers.deliver(round, round.accept()));
    for (int seq = firstSeq; seq < firstSeq + 3; seq++) {
      Round newest = proposers.round(4, seq, "newest");
      proposers.deliver(newest, newest.prepare());
    }
  }
}
