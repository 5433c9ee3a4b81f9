package paxoslab.junit;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.scenario.WaitCondition;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Messages;

/**
 * A wait condition that holds once enough peers have accepted a value in a Paxos instance. It
 * counts the successful accept replies in the run's events.
 *
 * <p>A proposer may call its own acceptor as a method, and no event shows that vote. So a proposer
 * that sent its accepts only to other peers is assumed to have voted, but only once all those calls
 * have ended, because it may vote last. Also, a decision proves that a majority has accepted.
 */
final class AcceptedCondition implements WaitCondition {
  private final List<TraceEvent> events;
  private final int seq;
  private final int requiredVotes;
  private final int majority;
  private final RunIndex index;
  private final BitSet accepted = new BitSet();
  private final BitSet proposers = new BitSet();
  private final BitSet sentToItself = new BitSet();

  /** The sender of each accept that has had neither a reply nor a timeout, by RPC. */
  private final Map<Integer, Integer> inFlight = new HashMap<>();

  private boolean decided;

  /** The index of the first event that has not been observed yet. */
  private int nextEvent;

  AcceptedCondition(List<TraceEvent> events, int seq, int requiredVotes, int majority) {
    this.events = events;
    this.index = new RunIndex(events);
    this.seq = seq;
    this.requiredVotes = requiredVotes;
    this.majority = majority;
  }

  @Override
  public boolean getAsBoolean() {
    for (; nextEvent < events.size(); nextEvent++) {
      observe(events.get(nextEvent));
    }
    return votes() >= requiredVotes;
  }

  private void observe(TraceEvent event) {
    if (event instanceof TraceEvent.Send send
        && send.msg() instanceof AcceptArgs args
        && args.seq() == seq) {
      (send.to() == send.from() ? sentToItself : proposers).set(send.from());
      inFlight.put(send.rpc(), send.from());
    } else if (event instanceof TraceEvent.DeliverReply reply) {
      inFlight.remove(reply.rpc());
    } else if (event instanceof TraceEvent.Timeout timeout) {
      inFlight.remove(timeout.rpc());
    } else if (event instanceof TraceEvent.StatusIs status && status.isChosen()) {
      decided |= status.seq() == seq;
    } else if (event instanceof TraceEvent.Reply reply
        && reply.msg() instanceof AcceptReply acceptReply
        && acceptReply.ok()
        && index.request(reply).filter(send -> Messages.seq(send.msg()) == seq).isPresent()) {
      accepted.set(reply.from());
    }
  }

  private int votes() {
    BitSet voters = (BitSet) proposers.clone();
    voters.andNot(sentToItself);
    inFlight.values().forEach(voters::clear);
    voters.or(accepted);
    return Math.max(voters.cardinality(), decided ? majority : 0);
  }

  @Override
  public String missing() {
    return "Only %d of the %d peers needed have accepted a value for instance %d"
        .formatted(votes(), requiredVotes, seq);
  }
}
