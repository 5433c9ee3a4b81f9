package multipaxos.invariants;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import multipaxos.api.PrepareArgs;
import multipaxos.api.PrepareReply;
import multipaxos.api.Proposal;
import paxoslab.lab.Moment;

/** Tracks the promises that each leader receives from others. Its own promise needs no message. */
final class Promises {
  /** A promise, and the moment when it was sent or arrived. */
  record Promise(PrepareArgs args, PrepareReply reply, Moment moment) {
    /** Whether it says what the acceptor has accepted in the slot. */
    boolean covers(int slot) {
      return slot >= args.fromSlot() && slot > reply.snapshot().lastSlot();
    }
  }

  /** The received promises, by leader and ballot. */
  private final Map<String, TreeMap<Integer, List<Promise>>> byLeader = new HashMap<>();

  /** The highest-ballot proposal that a reply reports for a slot. */
  static Optional<Proposal> reportedIn(PrepareReply reply, int slot) {
    return reply.accepted().stream()
        .filter(proposal -> proposal.slot() == slot)
        .max(Comparator.comparingInt(Proposal::ballot));
  }

  /** The number of acceptors that these promises come from. */
  static int countAcceptors(Stream<Promise> promises) {
    return (int) promises.map(promise -> promise.moment().other()).distinct().count();
  }

  void recordReply(Moment now, PrepareArgs args, PrepareReply reply) {
    if (reply.ok() && !now.other().equals(now.node())) {
      receivedBy(now.node(), args.ballot()).add(new Promise(args, reply, now));
    }
  }

  List<Promise> receivedBy(String leader, int ballot) {
    return ballotsOf(leader).computeIfAbsent(ballot, _ -> new ArrayList<>());
  }

  /** How many servers have promised the ballot to this moment's node, counting that node itself. */
  int count(Moment now, int ballot) {
    return countAcceptors(receivedBy(now.node(), ballot).stream()) + 1;
  }

  /** The highest lower ballot in which this moment's node completed phase 1, or -1. */
  int previousLedBallot(Moment now, int ballot) {
    return ballotsOf(now.node()).headMap(ballot, false).descendingKeySet().stream()
        .filter(earlier -> count(now, earlier) >= now.majority())
        .findFirst()
        .orElse(-1);
  }

  private NavigableMap<Integer, List<Promise>> ballotsOf(String leader) {
    return byLeader.computeIfAbsent(leader, _ -> new TreeMap<>());
  }
}
