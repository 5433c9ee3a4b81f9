package paxoslab.check.paxos;

import java.util.HashMap;
import java.util.Map;
import paxoslab.api.SeqArgs;
import paxoslab.api.SeqReply;
import paxoslab.check.ballots.Handling;
import paxoslab.check.ballots.InstanceRecord;
import paxoslab.rules.Rules;
import paxoslab.topology.ActiveFaults;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Drop;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Timeout;
import paxoslab.wire.Messages;

/**
 * When all that was started is decided at every live peer, and every call was answered, there is
 * nothing to send.
 *
 * <p>Any possible reason to speak restarts the time: a call of the application, a changed answer, a
 * lost message, a call without reply, a request that comes late, news that was not acknowledged.
 * While peers are cut off nothing is judged.
 */
final class QuietWhenDone extends Monitor {
  /** Virtual microseconds: long enough for the slowest pause between two tries. */
  private static final long PATIENCE = 10_000_000;

  private record Link(int from, int to) {}

  /** The highest done that was acknowledged. */
  private final Map<Link, Integer> acknowledged = new HashMap<>();

  private ActiveFaults faults;
  private long since;
  private int sinceEvent = TraceEvent.NONE;

  QuietWhenDone(Run run) {
    super(Rules.QUIET_WHEN_DONE, run);
    faults = ActiveFaults.none(book.peers());
  }

  void sent(Send send) {
    if (faults.hasNetworkFault()
        || send.t() - since <= PATIENCE
        || silenced(send.from())
        || isNews(send)
        || isAnyoneOwing()) {
      return;
    }
    String text =
        "%s still sends %s, %d s after the last event that could have required a message."
            .formatted(
                name(send.from()), Messages.name(send.msg()), (send.t() - since) / 1_000_000);
    report(send.from(), send, text, sinceEvent);
  }

  /** However late: min() of its receiver can't rise before it has been told. */
  private boolean isNews(Send send) {
    return send.msg() instanceof SeqArgs news
        && news.seq() > acknowledged.getOrDefault(new Link(send.from(), send.to()), -1);
  }

  /** True if a live peer doesn't know a decision; after its own done it owes none. */
  private boolean isAnyoneOwing() {
    for (InstanceRecord instance : book.instances()) {
      for (int peer = 0; peer < book.peers(); peer++) {
        if (!instance.started.isEmpty()
            && !faults.isDown(peer)
            && book.done(peer) < instance.seq
            && instance.chosen[peer] == null) {
          return true;
        }
      }
    }
    return false;
  }

  /** It may be answered with the decision. Others than late ones would excuse endless talk. */
  void delivered(Send send, TraceEvent deliver) {
    if (deliver.t() - send.t() > PATIENCE) {
      disturb(deliver);
    }
  }

  void received(Handling answer, DeliverReply got) {
    if (!(answer.reply().msg() instanceof SeqReply told)) {
      return;
    }
    if (told.ok()) {
      acknowledged.merge(new Link(answer.send.from(), answer.peer()), answer.seq(), Math::max);
    } else {
      disturb(got);
    }
  }

  void happened(TraceEvent event) {
    ActiveFaults before = faults;
    faults = before.after(event);
    if (faults != before || event instanceof Drop || event instanceof Timeout) {
      disturb(event);
    }
  }

  /** This may be a reason to speak. */
  void disturb(TraceEvent event) {
    since = event.t();
    sinceEvent = event.id();
  }
}
