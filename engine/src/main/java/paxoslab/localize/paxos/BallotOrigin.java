package paxoslab.localize.paxos;

import java.util.List;
import java.util.Optional;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.host.Effect;
import paxoslab.localize.replay.FailedRun;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Finds the line of the student's code that computed the ballot of a violating prepare or accept.
 * It replays the sender, and watches for lines that produce that number.
 */
public record BallotOrigin(FailedRun run) {
  /** The last line that computed the request's ballot before it was sent. */
  public Optional<Location> line() {
    return run.violatingEvent instanceof Send send && send.msg() instanceof PrepareArgs
        ? stackThatComputedBallot(send).stream().findFirst()
        : lineOfUnpreparedBallot();
  }

  /**
   * For an accept without a prepare, finds the call that computed its ballot. Code that also
   * computed the prepared ballot is correct, so its caller is blamed.
   */
  private Optional<Location> lineOfUnpreparedBallot() {
    if (!(run.violatingEvent instanceof Send accept && accept.msg() instanceof AcceptArgs wrong)) {
      return Optional.empty();
    }
    List<Send> prepares =
        run.index
            .eventsBefore(accept.id(), Send.class)
            .filter(send -> send.from() == accept.from())
            .filter(send -> send.msg() instanceof PrepareArgs p && p.seq() == wrong.seq())
            .toList();
    if (prepares.isEmpty()
        || prepares.stream().anyMatch(send -> Messages.ballot(send.msg()) == wrong.n())) {
      return Optional.empty();
    }
    List<Location> prepareStack = stackThatComputedBallot(prepares.getLast());
    return stackThatComputedBallot(accept).stream()
        .filter(line -> !prepareStack.contains(line))
        .findFirst();
  }

  /**
   * The student's stack frames where a request's ballot was computed, in the {@linkplain
   * paxoslab.host.Host turn} that sent it.
   */
  private List<Location> stackThatComputedBallot(Send send) {
    int turn = run.blamedNodeReplay().turnStartedBy(send.cause());
    if (turn < 0) {
      return List.of();
    }
    List<Location> stack = List.of();
    for (Effect effect : run.blamedNodeReplay().locateNumber(Messages.ballot(send.msg()), turn)) {
      if (effect instanceof Effect.SendRequest sent && sent.request().equals(send.msg())) {
        break;
      }
      stack = effect instanceof Effect.Located location ? location.stack() : stack;
    }
    return stack;
  }
}
