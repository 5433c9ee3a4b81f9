package paxoslab.check.paxos;

import java.util.Arrays;
import java.util.Objects;
import paxoslab.api.Fate;
import paxoslab.check.ballots.InstanceRecord;
import paxoslab.rules.Rules;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Brief;

/** CHOSEN never changes at a peer, except to FORGOTTEN. */
final class Stable extends Monitor {
  /** By peer: the event that it was told last. */
  private final int[] heard;

  Stable(Run run) {
    super(Rules.STABLE, run);
    heard = new int[book.nodes()];
    Arrays.fill(heard, TraceEvent.NONE);
  }

  void told(TraceEvent event) {
    heard[event.peer()] = event.id();
  }

  /** It has forgotten the instance, as it should, and calls that PENDING: another rule's matter. */
  private boolean isMisnamed(StatusIs status) {
    return status.fate() == Fate.PENDING && status.seq() < book.min(status.peer());
  }

  void answered(StatusIs status, InstanceRecord instance) {
    StatusIs first = instance.chosen[status.peer()];
    if (first == null
        || status.fate() == Fate.FORGOTTEN
        || isMisnamed(status)
        || Objects.equals(first.value(), status.value())) {
      return;
    }
    String now =
        status.fate() == Fate.CHOSEN
            ? "chosen, with " + Brief.beside(status.value(), first.value())
            : "PENDING, although its min() is %d".formatted(book.min(status.peer()));
    String text =
        "%s reported instance %d as chosen with %s, and now reports it as %s"
            .formatted(
                name(status.peer()),
                status.seq(),
                Brief.beside(first.value(), status.value()),
                now);
    reportAnswer(status, text, first.id(), heard[status.peer()], book.minAt(status.peer()));
  }
}
