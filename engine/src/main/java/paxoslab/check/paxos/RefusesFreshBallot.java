package paxoslab.check.paxos;

import java.util.List;
import paxoslab.check.ballots.Handling;
import paxoslab.check.ballots.Promised;
import paxoslab.rules.Rules;

/**
 * An acceptor that has promised nothing higher says yes: to a prepare above P(a), and to the accept
 * of the proposer that it promised P(a) to.
 */
final class RefusesFreshBallot extends Monitor {
  RefusesFreshBallot(Run run) {
    super(Rules.REFUSES_FRESH_BALLOT, run);
  }

  void refused(Handling handling) {
    int n = handling.ballot();
    Promised now = handling.acceptor().promised();
    boolean own = handling.isAccept() && n == now.ballot() && handling.send.from() == now.sender();
    if ((n <= now.ballot() && !own) || isExcused(handling)) {
      return;
    }
    handling.groundless = true;
    if (silenced(handling.seq())) {
      return;
    }
    String promised =
        now.ballot() < 0
            ? "promised nothing"
            : own
                ? "%s ballot %d %s %s"
                    .formatted(
                        did(now.byAccept()), n, now.byAccept() ? "from" : "to", name(now.sender()))
                : "promised nothing above " + now.ballot();
    String request = handling.isPrepare() ? "prepare" : "accept";
    String text =
        "%s has %s for instance %d, but rejects %s %d."
            .formatted(name(handling.peer()), promised, handling.seq(), request, n);
    report(
        handling.seq(),
        handling.reply(),
        text,
        List.of(handling.deliver, now.at()),
        null,
        step(now.at(), handling.peer(), "has %s", promised),
        step(handling.reply(), "rejects %s %d", request, n));
  }

  /**
   * It may have forgotten the instance, or promised more than was seen. Its own done is no excuse:
   * another peer may still have to learn, and needs votes for that.
   */
  private boolean isExcused(Handling handling) {
    int n = handling.ballot();
    // min() is asked after the turn, in which it may have risen; it can't without everybody's done.
    return handling.seq() < book.min(handling.peer())
        || book.isDurable(handling.peer())
        || handling.seq() <= book.done(book.slowest())
        || handling.acceptor().open.stream().anyMatch(open -> open.ballot() >= n)
        || handling.known().rounds(handling.peer()).stream().anyMatch(own -> own.ballot >= n);
  }
}
