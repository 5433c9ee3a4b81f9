package paxoslab.check.paxos;

import java.util.List;
import paxoslab.check.ballots.Handling;
import paxoslab.check.ballots.Promised;
import paxoslab.rules.Rules;

/**
 * An acceptor accepts nothing below what it promised or accepted (P1a).
 *
 * <p>Certain in two cases: the higher ballot was answered before the accept request arrived; or it
 * was promised while the accept was being handled, without reporting it.
 */
final class PromiseKept extends Monitor {
  PromiseKept(Run run) {
    super(Rules.PROMISE_KEPT, run);
  }

  void accepted(Handling handling) {
    Promised overtaken = handling.overtaken;
    if (handling.ballot() < handling.promised.ballot()) {
      reportLower(handling);
    } else if (overtaken.ballot() >= 0) {
      String text =
          ", although meanwhile it had promised ballot %d without reporting this acceptance.";
      reportYes(
          handling,
          text.formatted(overtaken.ballot()),
          List.of(handling.deliver, overtaken.at()),
          step(handling.deliver, handling.peer(), "began to handle accept %d", handling.ballot()),
          step(
              overtaken.at(),
              handling.peer(),
              "promised ballot %d meanwhile, without reporting ballot %d",
              overtaken.ballot(),
              handling.ballot()),
          step(handling.reply(), "then accepted ballot %d", handling.ballot()));
    }
  }
}
