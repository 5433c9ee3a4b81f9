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
  private static final long ODD = 0x9E3779B97F4A7C15L;

  final Strategy strategy;
  final Set<RequiredCoverage> happened = EnumSet.noneOf(RequiredCoverage.class);

  /**
   * The states in which the run showed all acceptors together: for each its highest promise, and
   * the highest ballot that it accepted, with its value, as its replies report them. As hashes of
   * 64 bits, like in model checkers: even among a million states a collision is unlikely.
   */
  final List<Long> states = new ArrayList<>();

  /** True if the run reached the limit on events, so its end wasn't checked. */
  boolean abandoned;

  private final Set<Integer> ballots = new HashSet<>();
  private final Set<Integer> accepted = new HashSet<>();
  private final BallotBook book;
  private final Object[] own;

  RunCoverage(Strategy strategy, BallotBook book) {
    this.strategy = strategy;
    this.book = book;
    own = new Object[book.peers()];
  }

  /** Processes an event that the ballot book has already seen. */
  void on(TraceEvent event) {
    Handling handling = book.handling();
    if (event instanceof TraceEvent.Send s) {
      sent(s);
    } else if (event instanceof TraceEvent.Deliver
        && handling != null
        && handling.instance != null) {
      int promised = handling.acceptor().promised().ballot();
      note(
          RequiredCoverage.LATE_ACCEPT,
          handling.send.msg() instanceof AcceptArgs a && a.n() < promised);
    } else if (event instanceof TraceEvent.Reply r) {
      answered(r, handling);
    } else if (event instanceof TraceEvent.Drop d && book.run.reply(d).isPresent()) {
      note(RequiredCoverage.REPLY_LOST, d.why() != TraceEvent.Why.DEAD);
    } else if (event instanceof TraceEvent.Restart) {
      note(RequiredCoverage.CAME_BACK, true);
    } else if (event instanceof TraceEvent.Call c && c.value() != null && !c.isStores()) {
      own[c.peer()] = c.value();
    }
  }

  private void sent(TraceEvent.Send s) {
    int ballot = Messages.ballot(s.msg());
    if (ballot >= 0) {
      ballots.add(ballot);
      note(RequiredCoverage.THREE_BALLOTS, ballots.size() >= 3);
    }
    note(RequiredCoverage.ADOPTED, s.msg() instanceof AcceptArgs a && !a.v().equals(own[s.from()]));
  }

  private void answered(TraceEvent.Reply r, @Nullable Handling handling) {
    boolean yes = Messages.isYes(r.msg());
    boolean isVote = r.msg() instanceof PrepareReply || r.msg() instanceof AcceptReply;
    note(RequiredCoverage.PREEMPTED, isVote && !yes);
    if (yes && handling != null && handling.instance != null) {
      states.add(state(handling.instance));
      if (handling.send.msg() instanceof AcceptArgs a) {
        accepted.add(a.n());
        note(RequiredCoverage.TWO_ACCEPTED, accepted.size() >= 2);
      }
    }
  }

  private long state(InstanceRecord instance) {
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
    long hash = (before ^ part) * ODD;
    return hash ^ hash >>> 32;
  }

  private void note(RequiredCoverage what, boolean happens) {
    if (happens) {
      happened.add(what);
    }
  }
}
