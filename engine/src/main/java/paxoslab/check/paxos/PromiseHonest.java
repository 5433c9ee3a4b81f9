package paxoslab.check.paxos;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.api.PrepareReply;
import paxoslab.check.ballots.Accepted;
import paxoslab.check.ballots.Handling;
import paxoslab.check.ballots.InstanceRecord;
import paxoslab.check.ballots.Round;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/**
 * A promise carries the highest ballot that the acceptor accepted, and its value.
 *
 * <p>It must report at least what was certainly accepted (answered before the prepare arrived, or
 * answered meanwhile at a lower ballot), and only what may have been: answered, still being
 * handled, stored before a rejection, or its own proposal, which it may have handed to itself once
 * a majority had promised. If it rightly reports no vote, {@link ReplyFields} checks the fields.
 */
final class PromiseHonest extends Monitor {
  PromiseHonest(Run run) {
    super(Rules.PROMISE_HONEST, run);
  }

  void promised(Handling handling, PrepareReply answer) {
    Accepted owed = handling.accepted;
    int na = answer.na();
    Value va = (Value) answer.va();
    int vote = Accepted.ballotIn(answer);
    if (vote >= owed.ballot() && (vote < 0 || mayReport(handling, vote, va))) {
      return;
    }
    // What a choose brought was learned, not accepted: it has no ballot.
    InstanceRecord.Chosen choose = handling.known().handledChoose[handling.peer()];
    int told = choose != null && Objects.equals(choose.value(), va) ? choose.at() : TraceEvent.NONE;
    String reported =
        va != null
            ? pair(na, va, owed.value())
            : na < 0 ? "nothing accepted" : "ballot %d without a value".formatted(na);
    String learned =
        told == TraceEvent.NONE ? "" : "; it had learned that value from a choose message";
    String who = name(handling.peer());
    // It may have accepted that ballot without replying ok, so don't say that it didn't.
    boolean onlyBallot = owed.ballot() < 0 && va == null;
    boolean unsure = owed.ballot() < 0 && handling.acceptor().mayHaveStoredAny();
    String had =
        unsure
            ? "had acknowledged no accept"
            : "accepted "
                + (owed.ballot() < 0 ? nothing(handling) : pair(owed.ballot(), owed.value(), va));
    String text =
        onlyBallot
            ? "%s reported accepted ballot %d without a value when it promised ballot %d for instance %d. It had acknowledged no accept."
                .formatted(who, na, handling.ballot(), handling.seq())
            : "%s %s for instance %d, but reported %s when it promised ballot %d%s."
                .formatted(who, had, handling.seq(), reported, handling.ballot(), learned);
    Finding wrong =
        violation(
            handling.reply(),
            text,
            List.of(owed.at(), handling.deliver, told),
            null,
            step(owed.at(), handling.peer(), "accepted %s", pair(owed.ballot(), owed.value(), va)),
            step(told, handling.peer(), "learned %s from a choose", Brief.of(va)),
            step(
                handling.reply(),
                "reported %s when it promised ballot %d",
                reported,
                handling.ballot()));
    String headline =
        who
            + (onlyBallot
                ? " reported a ballot without its value"
                : unsure
                    ? " misreported what it had accepted"
                    : " reported what it hadn't accepted");
    report(handling.seq(), owed.ballot() < 0 ? wrong.headed(headline) : wrong);
  }

  /** A proposer may have handed its own proposal to its acceptor without a message. */
  private static String nothing(Handling handling) {
    return handling.known().rounds(handling.peer()).stream()
            .anyMatch(own -> own.value() != null && own.ownAccept.isUnasked())
        ? "no other peer's proposal"
        : "nothing";
  }

  private boolean mayReport(Handling handling, int na, @Nullable Value va) {
    int peer = handling.peer();
    InstanceRecord instance = handling.known();
    if (va == null) {
      return false;
    } else if (instance.mayHaveAccepted(peer, na, va)) {
      return true;
    }
    // It may have asked itself first, by calling its own handler, but not before it had a majority.
    Round own = instance.round(peer, na);
    if (own == null || !own.ownAccept.isUnknown()) {
      return false;
    }
    return own.value() == null ? own.mostPromisers() >= book.majority() : own.value().equals(va);
  }

  private static String pair(int ballot, @Nullable Value value, @Nullable Value other) {
    return "ballot %d with %s".formatted(ballot, Brief.beside(value, other));
  }
}
