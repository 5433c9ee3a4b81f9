package paxoslab.check.paxos;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.check.ballots.BallotBook;
import paxoslab.check.ballots.Handling;
import paxoslab.check.ballots.InstanceRecord;
import paxoslab.rules.Rules;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Brief;

/**
 * A peer that handled choose(seq, v) reports CHOSEN v from then on.
 *
 * <p>A peer is asked the status of a watched instance in the turn in which it answers a choose for
 * it, and an answer that did not change is not written. So a peer that said PENDING and says
 * nothing else before its next stimulus, or before the run is judged, still says PENDING. After the
 * peer's own done nothing is owed, and a peer that had reported a value must stay with it ({@link
 * Stable}).
 */
final class ChooseBelieved extends Monitor {
  /** By peer: the choose that it answered since its last stimulus, or null. */
  private final @Nullable Handling[] justHandled;

  ChooseBelieved(Run run) {
    super(Rules.CHOOSE_BELIEVED, run);
    justHandled = new Handling[book.nodes()];
  }

  void handled(Handling choose) {
    justHandled[choose.peer()] = choose;
  }

  void before(int peer) {
    Handling handled = justHandled[peer];
    justHandled[peer] = null;
    InstanceRecord instance = handled == null ? null : book.instance(handled.seq());
    if (handled == null || instance == null) {
      return;
    }
    InstanceRecord.Chosen told = instance.handledChoose[peer];
    StatusIs status = instance.status[peer];
    if (told != null
        && status != null
        && status.fate() == Fate.PENDING
        && book.done(peer) < instance.seq) {
      String text =
          "%s handled choose %s for instance %d, but its status stays PENDING."
              .formatted(name(peer), Brief.of(told.value()), handled.seq());
      report(handled.seq(), handled.reply(), text, told.at());
    }
  }

  void answered(StatusIs status) {
    InstanceRecord.Chosen told = contradicted(book, status);
    if (told != null) {
      String now =
          status.fate() == Fate.CHOSEN
              ? "CHOSEN with " + Brief.beside(status.value(), told.value())
              : "PENDING";
      String text =
          "%s handled choose %s for instance %d, but its status is %s"
              .formatted(
                  name(status.peer()),
                  Brief.beside(told.value(), status.value()),
                  status.seq(),
                  now);
      reportAnswer(status, text, told.at());
    }
  }

  /** The choose that this peer has handled and that its answer is not true to, or null. */
  static InstanceRecord.@Nullable Chosen contradicted(BallotBook book, StatusIs status) {
    int peer = status.peer();
    InstanceRecord instance = status.fate() == Fate.FORGOTTEN ? null : book.instance(status.seq());
    InstanceRecord.Chosen told = instance == null ? null : instance.handledChoose[peer];
    if (instance == null
        || told == null
        || Objects.equals(told.value(), status.value())
        || book.done(peer) >= status.seq()) {
      return null;
    }
    StatusIs first = instance.chosen[peer];
    return first == null || first.id() == status.id() ? told : null;
  }
}
