package paxoslab.localize.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.wire.Location;

/**
 * Looks for a wrong condition in the student's code by inverting conditions in a replay. If a peer
 * behaves correctly when one condition comes out the other way, that condition is a likely bug.
 *
 * <p>A <i>turn</i> is the peer's handling of one input, and its <i>effects</i> are its outputs,
 * such as sent messages. Each {@link Trial} replays the peer with one change in one turn: {@link
 * Stimulus.Invert} inverts the n-th condition that the turn evaluates, and {@link Stimulus.Deny}
 * negates the n-th boolean or Optional that a method returns. The caller defines correct behaviour,
 * and gets back a source location.
 */
public final class InversionSearch {
  /** The most conditions that are tried in one turn. */
  private static final int MAX_CONDITIONS = 40;

  private final PeerReplay peer;

  InversionSearch(PeerReplay peer) {
    this.peer = peer;
  }

  /**
   * A replay with one change to the student's code in one turn.
   *
   * @param turns all replayed turns
   * @param effects the effects of the changed turn and all later ones
   * @param location the location of the change
   */
  public record Trial(
      List<IsolatedPeer.Turn> turns, List<Effect> effects, Effect.Located location) {}

  /** Inverts each condition of a turn, one at a time, and replays to the last turn each time. */
  public Stream<Trial> invertEachCondition(int turn, int lastTurn) {
    return trials(Stimulus.Invert::new, 0, turn, lastTurn);
  }

  /**
   * Lazily applies a change at each position of a turn after the skipped ones. Positions count from
   * 1, in execution order.
   */
  private Stream<Trial> trials(IntFunction<Stimulus> change, int skipped, int turn, int lastTurn) {
    return IntStream.rangeClosed(skipped + 1, skipped + MAX_CONDITIONS)
        .mapToObj(
            position -> trial(peer.turnsWithChange(change.apply(position), turn, lastTurn), turn))
        .takeWhile(Optional::isPresent)
        .flatMap(Optional::stream);
  }

  /** Replays these turns; empty if the changed turn doesn't reach the place to change. */
  private Optional<Trial> trial(List<IsolatedPeer.Turn> turns, int turn) {
    List<Effect> effects = peer.effectsFrom(turn, turns);
    return effects.stream()
        .filter(Effect.Located.class::isInstance)
        .findFirst()
        .map(location -> new Trial(turns, effects, (Effect.Located) location));
  }

  /**
   * The line of a turn's first boolean result or condition whose inversion makes the peer correct.
   * Method results are tried before the conditions that use them.
   *
   * @param isCorrect tests whether the peer is correct after these turns, the last of which is
   *     changed
   */
  public Optional<Location> firstFixingInversion(
      int turn, Predicate<List<IsolatedPeer.Turn>> isCorrect) {
    return fixingChanges(Stimulus.Deny::new, turn, 0, isCorrect)
        .findFirst()
        .map(Effect.Located::at)
        .or(() -> firstCondition(turn, isCorrect));
  }

  /** Like {@link #firstFixingInversion}, but tries only conditions. */
  private Optional<Location> firstCondition(
      int turn, Predicate<List<IsolatedPeer.Turn>> isCorrect) {
    return fixingChanges(Stimulus.Invert::new, turn, 0, isCorrect)
        .findFirst()
        .map(Effect.Located::at);
  }

  /**
   * Like {@link #firstFixingInversion}, but among conditions it prefers the one deepest in the call
   * stack, which is the most specific.
   *
   * @param skipped the number of the turn's conditions that come too early to matter
   */
  public Optional<Location> innermostFixingInversion(
      int turn, int skipped, Predicate<List<IsolatedPeer.Turn>> isCorrect) {
    return fixingChanges(Stimulus.Deny::new, turn, 0, isCorrect)
        .findFirst()
        .or(() ->
            fixingChanges(Stimulus.Invert::new, turn, skipped, isCorrect)
                .reduce((deepest, later) ->
                    later.stack().size() > deepest.stack().size() ? later : deepest))
        .map(Effect.Located::at);
  }

  /** The locations in a turn at which this kind of change makes the peer correct. */
  private Stream<Effect.Located> fixingChanges(
      IntFunction<Stimulus> change,
      int turn,
      int skipped,
      Predicate<List<IsolatedPeer.Turn>> isCorrect) {
    return trials(change, skipped, turn, turn)
        .filter(trial -> trial.location().at() != null)
        .filter(trial -> isCorrect.test(trial.turns()))
        .map(Trial::location);
  }

  /**
   * Inverts each condition of a turn, one at a time, and returns the line of the last one that
   * makes the peer correct.
   *
   * @param isCorrect tests the effects from {@code turn} to {@code lastTurn}
   */
  public Optional<Location> lastFixingCondition(
      int turn, int lastTurn, Predicate<List<Effect>> isCorrect) {
    List<Trial> trials = invertEachCondition(turn, lastTurn).toList();
    return lastFixingLine(trials.stream(), isCorrect);
  }

  /**
   * Like {@link #lastFixingCondition}, but considers only conditions in the same method as the
   * turn's first condition.
   *
   * @param frameOf selects the stack frame whose method is compared: the innermost, or the one
   *     through which the simulator entered the student's code
   */
  public Optional<Location> lastFixingConditionInFirstMethod(
      int turn,
      int lastTurn,
      Function<Effect.Located, @Nullable Location> frameOf,
      Predicate<List<Effect>> isCorrect) {
    List<Trial> trials = invertEachCondition(turn, lastTurn).toList();
    return lastFixingLine(
        trials.stream()
            .filter(trial -> method(frameOf, trial).equals(method(frameOf, trials.getFirst()))),
        isCorrect);
  }

  private static Optional<Location> lastFixingLine(
      Stream<Trial> trials, Predicate<List<Effect>> isCorrect) {
    return trials
        .filter(trial -> isCorrect.test(trial.effects()))
        .reduce((_, later) -> later)
        .map(trial -> trial.location().at());
  }

  private static String method(Function<Effect.Located, @Nullable Location> frameOf, Trial trial) {
    Location frame = frameOf.apply(trial.location());
    return frame == null ? "" : frame.methodOrLine();
  }

  /** Fires the timers that the peer set in a {@link Trial}, and returns the effects of the last. */
  public List<Effect> fireTimersAfter(Trial trial) {
    List<IsolatedPeer.Turn> turns = new ArrayList<>(trial.turns());
    long now = turns.getLast().nowMicros();
    for (Effect effect : trial.effects()) {
      if (effect instanceof Effect.SetTimer set) {
        turns.add(new IsolatedPeer.Turn(now + set.micros(), new Stimulus.TimerFired(set.timer())));
      }
    }
    return peer.lastTurnEffects(turns);
  }
}
