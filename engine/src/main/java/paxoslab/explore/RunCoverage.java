package paxoslab.explore;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.PrepareReply;
import paxoslab.check.ballots.Accepted;
import paxoslab.check.ballots.BallotBook;
import paxoslab.check.ballots.Handling;
import paxoslab.check.ballots.InstanceRecord;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Messages;

/** Collects the coverage of one run of one instance: the situations and states that it reached. */
final class RunCoverage {
  private static final long HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;

  final Strategy strategy;
  final Set<RequiredCoverage> situations = EnumSet.noneOf(RequiredCoverage.class);

  /**
   * A 64-bit hash of each combined state of the acceptors that the run reached. An acceptor's state
   * is its highest promise and its highest accepted ballot and value, as its replies show them. A
   * collision is unlikely even among a million states.
   */
  final List<Long> states = new ArrayList<>();

  /** True if the run reached the limit on events, so its end wasn't checked. */
  boolean abandoned;

  private final Set<Integer> ballots = new HashSet<>();
  private final Set<Integer> acceptedBallots = new HashSet<>();
  private final BallotBook book;
  private final Object[] ownValueByPeer;

  RunCoverage(Strategy strategy, BallotBook book) {
    this.strategy = strategy;
    this.book = book;
    ownValueByPeer = new Object[book.peers()];
  }

  /** Processes an event that the ballot book has already seen. */
  void on(TraceEvent event) {
    Handling handling = book.handling();
    if (event instanceof TraceEvent.Send send) {
      onSend(send);
    } else if (event instanceof TraceEvent.Deliver
        && handling != null
        && handling.instance != null) {
      int promised = handling.acceptor().promised().ballot();
      recordIf(
          RequiredCoverage.LATE_ACCEPT,
          handling.send.msg() instanceof AcceptArgs accept && accept.n() < promised);
    } else if (event instanceof TraceEvent.Reply reply) {
      onReply(reply, handling);
    } else if (event instanceof TraceEvent.Drop drop && book.run.reply(drop).isPresent()) {
      recordIf(RequiredCoverage.REPLY_LOST, drop.why() != TraceEvent.Why.DEAD);
    } else if (event instanceof TraceEvent.Restart) {
      situations.add(RequiredCoverage.CAME_BACK);
    } else if (event instanceof TraceEvent.Start start) {
      ownValueByPeer[start.peer()] = start.value();
    }
  }

  private void onSend(TraceEvent.Send send) {
    int ballot = Messages.ballot(send.msg());
    if (ballot >= 0) {
      ballots.add(ballot);
      recordIf(RequiredCoverage.THREE_BALLOTS, ballots.size() >= 3);
    }
    recordIf(
        RequiredCoverage.ADOPTED,
        send.msg() instanceof AcceptArgs accept && !accept.v().equals(ownValueByPeer[send.from()]));
  }

  private void onReply(TraceEvent.Reply reply, @Nullable Handling handling) {
    boolean granted = Messages.isYes(reply.msg());
    boolean isVote = reply.msg() instanceof PrepareReply || reply.msg() instanceof AcceptReply;
    recordIf(RequiredCoverage.PREEMPTED, isVote && !granted);
    if (granted && handling != null && handling.instance != null) {
      states.add(hashAcceptors(handling.instance));
      if (handling.send.msg() instanceof AcceptArgs accept) {
        acceptedBallots.add(accept.n());
        recordIf(RequiredCoverage.TWO_ACCEPTED, acceptedBallots.size() >= 2);
      }
    }
  }

  private long hashAcceptors(InstanceRecord instance) {
    long hash = 0;
    for (int peer = 0; peer < book.peers(); peer++) {
      Accepted highest = instance.acceptor(peer).highest();
      hash = hash(hash, instance.acceptor(peer).promised().ballot());
      hash = hash(hash, highest.ballot());
      hash = hash(hash, highest.value() == null ? -1 : highest.value().hashCode());
    }
    return hash;
  }

  private static long hash(long before, int part) {
    long hash = (before ^ part) * HASH_MULTIPLIER;
    return hash ^ hash >>> 32;
  }

  private void recordIf(RequiredCoverage situation, boolean happens) {
    if (happens) {
      situations.add(situation);
    }
  }
}
