package paxoslab.localize.paxos;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import paxoslab.api.SeqArgs;
import paxoslab.diagnose.TraceIndex;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.localize.paxos.LostStateSearch.Loss;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent.MaxIs;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.PeerAnswer;
import paxoslab.trace.TraceEvent.StatusIs;

/**
 * Finds the line at which a Paxos peer lost state, when a result of {@code status}, {@code min} or
 * {@code max} contradicts an earlier one.
 *
 * <p>A <i>turn</i> is the peer's handling of one input. The simulator queries the peer at the end
 * of a turn, so the trace shows in which turn the result changed. This class replays that turn and
 * stops it after different numbers of lines, to find the first line after which the result is
 * wrong.
 *
 * <p>A <i>done number</i> is the argument of a {@code done} call: the highest instance that an
 * application no longer needs. Peers exchange these numbers, and forget the instances that nobody
 * needs.
 */
final class LostResultSearch {
  private final FailedRun run;
  private final Finding finding;
  private final TraceIndex index;
  private final PeerReplay peer;

  LostResultSearch(FailedRun run) {
    this.run = run;
    this.finding = run.finding;
    this.index = run.index;
    this.peer = run.blamedNodeReplay();
  }

  /** Returns the loss behind a wrong result; empty if lost state doesn't explain it. */
  Optional<Loss> find(PeerAnswer result) {
    int noticedTurn = peer.turnStartedBy(result.cause());
    PeerAnswer earlier = contradictedResult(result).orElse(null);
    if (earlier == null || noticedTurn < 0 || isForgotten(result)) {
      return Optional.empty();
    }
    int turn =
        result instanceof StatusIs
            ? PeerReplay.firstWrong(
                peer.turnBefore(earlier.id()),
                noticedTurn,
                last -> endsWithResult(peer.turnsUpTo(last), result))
            : noticedTurn;
    int doneTurn = result instanceof StatusIs status ? earlierDoneCovering(turn, status) : -1;
    if (doneTurn >= 0) {
      IntPredicate removedAfter =
          lines -> endsWithResult(peer.turnsUpTo(turn, doneTurn, lines), result);
      if (becomesTrueDuringTurn(removedAfter)) {
        return Optional.of(Loss.atLine(doneTurn, peer.lineThatChanges(doneTurn, removedAfter)));
      }
    }
    IntPredicate wrongAfter = lines -> endsWithResult(peer.turnsUpTo(turn, lines), result);
    if (!becomesTrueDuringTurn(wrongAfter)) {
      return Optional.empty();
    }
    // It is correct to discard old instances when min() rises. If that lowers max(), the bug is in
    // max(), so no line of this turn is blamed.
    boolean lostByForgetting = run.isAbout(Rules.MAX_LAW) && changesMin(turn);
    return Optional.of(
        Loss.atLine(turn, lostByForgetting ? null : peer.lineThatChanges(turn, wrongAfter)));
  }

  private static boolean becomesTrueDuringTurn(IntPredicate holdsAfterLines) {
    return !holdsAfterLines.test(0) && holdsAfterLines.test(PeerReplay.ALL_LINES);
  }

  private boolean endsWithResult(List<IsolatedPeer.Turn> turns, PeerAnswer result) {
    return switch (result) {
      case StatusIs wrong ->
          peer.statusAfter(turns, wrong.seq())
              .filter(status ->
                  status.fate() == wrong.fate() && Objects.equals(status.value(), wrong.value()))
              .isPresent();
      case MinIs wrong -> endsWithNumber(turns, Effect.MinIs.class, wrong.number());
      case MaxIs wrong -> endsWithNumber(turns, Effect.MaxIs.class, wrong.number());
    };
  }

  private boolean endsWithNumber(
      List<IsolatedPeer.Turn> turns, Class<? extends Effect.NumberIs> kind, int number) {
    return peer.lastTurnEffects(turns).stream()
        .filter(kind::isInstance)
        .map(kind::cast)
        .anyMatch(answer -> answer.number() == number);
  }

  private boolean changesMin(int turn) {
    return peer.lastTurnEffects(peer.turnsUpTo(turn)).stream()
        .anyMatch(Effect.MinIs.class::isInstance);
  }

  /**
   * Handles a status that became wrong in a turn that delivered a done number below the instance.
   * An earlier, higher done number may have deleted the instance, which went unnoticed while its
   * status was FORGOTTEN. Returns the turn of that earlier number, or -1.
   */
  private int earlierDoneCovering(int turn, StatusIs status) {
    Integer currentDone = doneNumberIn(turn);
    if (currentDone == null || currentDone >= status.seq()) {
      return -1;
    }
    for (int earlier = 0; earlier < turn; earlier++) {
      Integer done = doneNumberIn(earlier);
      if (done != null && done >= status.seq()) {
        return earlier;
      }
    }
    return -1;
  }

  /**
   * The argument of {@code done} that a turn delivers, from the application or from another peer;
   * else null.
   */
  private @Nullable Integer doneNumberIn(int turn) {
    Stimulus stimulus = peer.inputOf(turn).stimulus();
    if (stimulus instanceof Stimulus.Done called) {
      return called.seq();
    }
    if (stimulus instanceof Stimulus.Deliver delivery
        && delivery.request() instanceof SeqArgs update) {
      return update.seq();
    }
    return null;
  }

  /** True for the status of an instance that the peer was right to forget. */
  private boolean isForgotten(PeerAnswer result) {
    return result instanceof StatusIs status
        && index
            .eventsBefore(status.id(), MinIs.class)
            .anyMatch(min -> min.peer() == status.peer() && min.number() > status.seq());
  }

  /** The earlier result of the same method that this one contradicts. */
  private Optional<PeerAnswer> contradictedResult(PeerAnswer result) {
    return index
        .eventsBefore(result.id(), PeerAnswer.class)
        .filter(earlier ->
            finding.marks().contains(earlier.id()) && earlier.getClass() == result.getClass())
        .findFirst();
  }
}
