package paxoslab.check.paxos;

import java.util.Objects;
import paxoslab.check.ballots.InstanceRecord;
import paxoslab.rules.Rules;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Brief;

/**
 * No two peers report different values as chosen for one instance, nor does one before and after a
 * crash. Within its life a peer is bound by {@link Stable}.
 */
final class Agreement extends Monitor {
  Agreement(Run run) {
    super(Rules.AGREEMENT, run);
  }

  void chosen(StatusIs result, InstanceRecord instance) {
    StatusIs first = instance.firstChosen;
    if (first != null
        && (first.peer() != result.peer() || first.id() < book.born(first.peer()))
        && !Objects.equals(first.value(), result.value())) {
      String text =
          "%s reports %s as chosen for instance %d, but %s reported %s%s."
              .formatted(
                  name(result.peer()),
                  Brief.beside(result.value(), first.value()),
                  result.seq(),
                  name(first.peer()),
                  Brief.beside(first.value(), result.value()),
                  first.peer() == result.peer() ? " before it crashed" : "");
      report(
          result.seq(),
          result,
          text,
          step(first, "reported %s", Brief.beside(first.value(), result.value())),
          step(result, "reports %s as chosen", Brief.beside(result.value(), first.value())));
    }
  }
}
