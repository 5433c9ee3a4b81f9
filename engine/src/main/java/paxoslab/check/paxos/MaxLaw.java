package paxoslab.check.paxos;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.MaxIs;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;

/**
 * max() is the highest instance that this peer started or was told of, and never falls.
 *
 * <p>A peer is asked after each stimulus, and an answer that did not change is not written: so when
 * the next stimulus comes, the last answer still stands. The end of a run proves nothing: it may
 * have ended before the peer was asked.
 */
final class MaxLaw extends Monitor {
  /** An instance, and the event that made it count. */
  private record Mark(int seq, int at) {
    static final Mark NONE = new Mark(TraceEvent.NONE, TraceEvent.NONE);

    Mark raisedTo(int other, int otherAt) {
      return other > seq ? new Mark(other, otherAt) : this;
    }
  }

  private static final class Peer {
    @Nullable MaxIs answer;

    /** The highest instance that it may count. */
    Mark known = Mark.NONE;

    /** The highest instance that it has to count. */
    Mark owed = Mark.NONE;

    /** The instance that it was told of last after it had forgotten it: it does not count. */
    Mark ignored = Mark.NONE;

    /** The highest instance whose status it was asked for: that does not count either. */
    Mark asked = Mark.NONE;
  }

  private final List<Peer> peers;

  MaxLaw(Run run) {
    super(Rules.MAX_LAW, run);
    peers = Stream.generate(Peer::new).limit(book.nodes()).toList();
  }

  void started(Start start) {
    knows(start.peer(), start.seq(), start.id());
    // After its done an application is owed nothing: a start may as well do nothing.
    if (start.seq() > book.done(start.peer())) {
      owes(start.peer(), start.seq(), start.id());
    }
  }

  /** It may answer what it heard of in an earlier life, and owes nothing. */
  void restarted(int peer) {
    peers.get(peer).answer = null;
    peers.get(peer).owed = Mark.NONE;
  }

  /** A peer hears of an instance. */
  void knows(int peer, int seq, int at) {
    Peer its = peers.get(peer);
    if (seq < book.min(peer)) {
      its.ignored = new Mark(seq, at);
    } else {
      its.known = its.known.raisedTo(seq, at);
    }
  }

  /** From now on a peer has to count an instance. */
  void owes(int peer, int seq, int at) {
    if (seq >= book.min(peer)) {
      peers.get(peer).owed = peers.get(peer).owed.raisedTo(seq, at);
    }
  }

  void asked(StatusIs status) {
    Peer its = peers.get(status.peer());
    its.asked = its.asked.raisedTo(status.seq(), status.id());
  }

  void answered(MaxIs max) {
    Peer its = peers.get(max.peer());
    MaxIs before = its.answer;
    its.answer = max;
    int number = max.number();
    if (before != null && number < before.number()) {
      report(max, " after it had returned %d".formatted(before.number()), null, before.id());
    } else if (number > its.known.seq && number == its.ignored.seq) {
      String text =
          ", but instance %d was already below its min() when it first heard of that instance"
              .formatted(number);
      report(max, text, null, its.ignored.at);
    } else if (number > its.known.seq) {
      String above = its.known.seq < 0 ? "" : " above %d".formatted(its.known.seq);
      String text = ", but it has started or heard of no instance" + above;
      text += its.ignored.at == TraceEvent.NONE ? "" : ", except below its min()";
      if (number == its.asked.seq) {
        text += "; a call of status(%d) doesn't count".formatted(number);
        report(max, text, Cause.STATUS_COUNTED, its.known.at, its.asked.at);
      } else {
        report(max, text, null, its.known.at);
      }
    }
  }

  private void report(MaxIs max, String text, @Nullable Cause cause, Integer... evidence) {
    String all = "%s returns max() = %d%s.".formatted(name(max.peer()), max.number(), text);
    report(max.peer(), max, all, List.of(evidence), cause);
  }

  /** A peer's answers are complete: it is about to be told something new. */
  void before(int peer) {
    Peer its = peers.get(peer);
    MaxIs answer = its.answer;
    if (answer != null && answer.number() < its.owed.seq && its.owed.seq >= book.min(peer)) {
      String still = answer.id() < its.owed.at ? " still" : "";
      String text =
          "%s%s returns max() = %d, although it has known of instance %d since event %d."
              .formatted(name(peer), still, answer.number(), its.owed.seq, its.owed.at);
      int shows = Math.max(answer.id(), its.owed.at);
      report(peer, shows, peer, answer.at(), text, List.of(answer.id(), its.owed.at), null);
    }
  }
}
