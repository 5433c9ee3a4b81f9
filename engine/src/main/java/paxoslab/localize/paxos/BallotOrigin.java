package paxoslab.localize.paxos;

import java.util.List;
import java.util.Optional;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.host.Effect;
import paxoslab.localize.replay.FailedRun;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/** Finds the line that computed a request's ballot. */
public record BallotOrigin(FailedRun run) {
  /** The last line that computed the request's ballot before it was sent. */
  public Optional<String> line() {
    return run.shows instanceof Send send && send.msg() instanceof PrepareArgs
        ? computing(send).stream().findFirst()
        : ofUnprepared();
  }

  /**
   * For an accept without a prepare, finds the call that computed its ballot. Code that also
   * computed the prepared ballot is correct, so its caller is blamed.
   */
  private Optional<String> ofUnprepared() {
    if (!(run.shows instanceof Send accept && accept.msg() instanceof AcceptArgs wrong)) {
      return Optional.empty();
    }
    List<Send> prepares =
        run.index
            .before(accept.id(), Send.class)
            .filter(send -> send.from() == accept.from())
            .filter(send -> send.msg() instanceof PrepareArgs p && p.seq() == wrong.seq())
            .toList();
    if (prepares.isEmpty()
        || prepares.stream().anyMatch(send -> Messages.ballot(send.msg()) == wrong.n())) {
      return Optional.empty();
    }
    List<String> prepared = computing(prepares.get(prepares.size() - 1));
    return computing(accept).stream().filter(line -> !prepared.contains(line)).findFirst();
  }

  /**
   * The student's stack frames where a request's ballot was computed, in the {@linkplain
   * paxoslab.host.Host turn} that sent it.
   */
  private List<String> computing(Send send) {
    int turn = run.peer().turn(send.cause());
    List<String> stack = List.of();
    for (Effect effect :
        turn < 0 ? List.<Effect>of() : run.peer().seeking(Messages.ballot(send.msg()), turn)) {
      if (effect instanceof Effect.SendRequest sent && sent.request().equals(send.msg())) {
        break;
      }
      stack = effect instanceof Effect.Located here ? here.stack() : stack;
    }
    return stack;
  }
}
