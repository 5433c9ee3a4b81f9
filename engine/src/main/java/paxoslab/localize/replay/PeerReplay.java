package paxoslab.localize.replay;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Request;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.sim.RecordedStimulus;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Place;

/**
 * Replays one peer of a run in isolation, up to any turn or line, and queries it there. A peer is a
 * pure function of its stimuli, so it replies as it would have in the run. A <i>turn</i> is its
 * handling of one stimulus, until all its tasks wait.
 */
public final class PeerReplay {
  /** A delivery id that no run uses, and a line limit that no turn reaches. */
  public static final int ALL = Integer.MAX_VALUE;

  /** The most conditions that are tried in one turn. */
  public static final int MOST_CONDITIONS = 40;

  /** The most lines that are examined individually in one turn. */
  private static final int MAX_LINES = 200;

  private final ReplayableRun run;
  private final int peer;
  private final List<RecordedStimulus> heard;

  /**
   * A probe request and the reply to look for, usually the wrong one that the peer gave in the run.
   */
  public record Question(Request<?> request, Predicate<Record> answer) {}

  public PeerReplay(ReplayableRun run, int peer) {
    this.run = run;
    this.peer = peer;
    this.heard = run.record(peer);
  }

  public int turns() {
    return heard.size();
  }

  public RecordedStimulus heard(int turn) {
    return heard.get(turn);
  }

  /** The index of the turn that an event began, or -1. */
  public int turn(int event) {
    return IntStream.range(0, heard.size())
        .filter(i -> event != TraceEvent.NONE && heard.get(i).event() == event)
        .findFirst()
        .orElse(-1);
  }

  /**
   * True if the peer gives the expected reply after running at most {@code mostLines} of a turn.
   */
  public boolean repliesAsExpected(Question question, int turn, int mostLines) {
    return repliesAsExpected(question, upTo(turn, mostLines), heard.get(turn).nowMicros());
  }

  public boolean repliesAsExpected(Question question, List<IsolatedPeer.Turn> before, long now) {
    List<IsolatedPeer.Turn> turns = new ArrayList<>(before);
    turns.add(new IsolatedPeer.Turn(now, new Stimulus.Deliver(ALL, question.request())));
    return last(turns).stream()
        .anyMatch(
            effect ->
                effect instanceof Effect.SendReply reply
                    && reply.delivery() == ALL
                    && question.answer().test(reply.reply()));
  }

  /** Finds by binary search the first wrong step between a correct step and a wrong one. */
  public static int firstWrong(int right, int wrong, IntPredicate isWrong) {
    int low = right;
    int high = wrong;
    while (high - low > 1) {
      int middle = low + (high - low) / 2;
      if (isWrong.test(middle)) {
        high = middle;
      } else {
        low = middle;
      }
    }
    return high;
  }

  /** The line of a turn after which the reply is wrong; null if none is known. */
  public @Nullable String lineThatChanges(int turn, IntPredicate isWrongAfter) {
    int lines = 1;
    while (lines < ALL / 2 && lineAfter(turn, lines) != null) {
      lines *= 2;
    }
    return lineAfter(turn, firstWrong(0, lines, isWrongAfter) - 1);
  }

  /** The line at which the peer begins a turn; null if it runs none of its code. */
  public @Nullable String firstLine(int turn) {
    return lineAfter(turn, 0);
  }

  /** The line at which a task resumes after waiting, skipping a helper method that only waits. */
  public @Nullable String lineAfterWait(int turn) {
    String first = lineAfter(turn, 0);
    String next = lineAfter(turn, 1);
    return next == null || Place.methodOf(String.valueOf(first)).equals(Place.methodOf(next))
        ? first
        : next;
  }

  /** The lines of a turn in execution order, up to {@link #MAX_LINES}. */
  public List<String> lines(int turn) {
    return eachLine(turn).toList();
  }

  /** Like {@link #lines}, but lazy, because each line costs a replay. */
  public Stream<String> eachLine(int turn) {
    return IntStream.range(0, MAX_LINES)
        .mapToObj(lines -> lineAfter(turn, lines))
        .takeWhile(Objects::nonNull);
  }

  /** The line that runs after {@code lines} others in a turn; null if the turn has no more. */
  private @Nullable String lineAfter(int turn, int lines) {
    return last(upTo(turn, lines)).stream()
        .filter(Effect.Stopped.class::isInstance)
        .map(effect -> ((Effect.Stopped) effect).at())
        .findFirst()
        .orElse(null);
  }

  /** Returns a new, mutable list of all turns up to this one. */
  public List<IsolatedPeer.Turn> upTo(int turn) {
    List<IsolatedPeer.Turn> turns = new ArrayList<>();
    for (RecordedStimulus recorded : heard.subList(0, turn + 1)) {
      turns.add(new IsolatedPeer.Turn(recorded.nowMicros(), recorded.stimulus()));
    }
    return turns;
  }

  /** All turns up to this one, which stops after {@code mostLines} lines. */
  public List<IsolatedPeer.Turn> upTo(int turn, int mostLines) {
    return upTo(turn, turn, mostLines);
  }

  /** All turns up to {@code last}, with {@code turn} stopped after {@code mostLines} lines. */
  public List<IsolatedPeer.Turn> upTo(int last, int turn, int mostLines) {
    return mostLines == ALL ? upTo(last) : changed(new Stimulus.StopAfter(mostLines), turn, last);
  }

  /** All turns up to {@code last}, with a stimulus inserted that changes how {@code turn} runs. */
  public List<IsolatedPeer.Turn> changed(Stimulus change, int turn, int last) {
    List<IsolatedPeer.Turn> turns = upTo(last);
    turns.add(turn, new IsolatedPeer.Turn(heard.get(turn).nowMicros(), change));
    return turns;
  }

  /**
   * A replay with one change to the student's code in one turn.
   *
   * @param turns all replayed turns
   * @param effects the effects of the changed turn and all later ones
   * @param here the location of the change
   */
  public record Trial(List<IsolatedPeer.Turn> turns, List<Effect> effects, Effect.Located here) {}

  /** Inverts each condition of a turn, one at a time, and replays to the last turn each time. */
  public Stream<Trial> conditions(int turn, int last) {
    return trials(Stimulus.Invert::new, 0, turn, last);
  }

  private Stream<Trial> trials(IntFunction<Stimulus> change, int skipped, int turn, int last) {
    return IntStream.rangeClosed(skipped + 1, skipped + MOST_CONDITIONS)
        .mapToObj(place -> trial(changed(change.apply(place), turn, last), turn))
        .takeWhile(Optional::isPresent)
        .flatMap(Optional::stream);
  }

  /** Replays these turns; empty if the changed turn doesn't reach the place to change. */
  private Optional<Trial> trial(List<IsolatedPeer.Turn> turns, int turn) {
    List<Effect> effects = effectsFrom(turn, turns);
    return effects.stream()
        .filter(Effect.Located.class::isInstance)
        .findFirst()
        .map(here -> new Trial(turns, effects, (Effect.Located) here));
  }

  /** The last turn that began before an event. */
  public int turnBefore(int event) {
    return IntStream.range(0, heard.size())
        .filter(i -> heard.get(i).event() != TraceEvent.NONE && heard.get(i).event() < event)
        .max()
        .orElse(-1);
  }

  /**
   * The line of a turn's first boolean result or condition whose inversion makes the peer correct.
   * Method results are tried before the conditions that use them.
   *
   * @param right tests whether the peer is correct after these turns, the last of which is changed
   */
  public Optional<String> firstDecision(int turn, Predicate<List<IsolatedPeer.Turn>> right) {
    return helping(Stimulus.Deny::new, turn, 0, right)
        .findFirst()
        .map(Effect.Located::at)
        .or(() -> firstCondition(turn, right));
  }

  /** Like {@link #firstDecision}, but tries only conditions. */
  private Optional<String> firstCondition(int turn, Predicate<List<IsolatedPeer.Turn>> right) {
    return helping(Stimulus.Invert::new, turn, 0, right).findFirst().map(Effect.Located::at);
  }

  /**
   * Like {@link #firstDecision}, but prefers the innermost method, whose conditions are the most
   * specific.
   *
   * @param skipped the number of the turn's conditions that come too early to matter
   */
  public Optional<String> innermostDecision(
      int turn, int skipped, Predicate<List<IsolatedPeer.Turn>> right) {
    return helping(Stimulus.Deny::new, turn, 0, right)
        .findFirst()
        .or(
            () ->
                helping(Stimulus.Invert::new, turn, skipped, right)
                    .reduce(
                        (one, later) -> later.stack().size() > one.stack().size() ? later : one))
        .map(Effect.Located::at);
  }

  private Stream<Effect.Located> helping(
      IntFunction<Stimulus> change,
      int turn,
      int skipped,
      Predicate<List<IsolatedPeer.Turn>> right) {
    return trials(change, skipped, turn, turn)
        .filter(trial -> trial.here().at() != null)
        .filter(trial -> right.test(trial.turns()))
        .map(Trial::here);
  }

  /** The effects of a range of turns, with the first turn's stimulus replaced. */
  public List<Effect> hearing(Stimulus other, int from, int to) {
    List<IsolatedPeer.Turn> turns = upTo(to);
    turns.set(from, new IsolatedPeer.Turn(heard.get(from).nowMicros(), other));
    return effectsFrom(from, turns);
  }

  /** The effects of each turn, up to the first in which the peer's code fails. */
  public List<List<Effect>> untilFault(List<IsolatedPeer.Turn> turns) {
    return run.replayAlone(peer, past -> turns.stream().takeWhile(any -> !failed(past)).iterator());
  }

  private static boolean failed(List<List<Effect>> turns) {
    return !turns.isEmpty()
        && turns.get(turns.size() - 1).stream().anyMatch(Effect.Fault.class::isInstance);
  }

  private List<Effect> effectsFrom(int turn, List<IsolatedPeer.Turn> turns) {
    List<List<Effect>> effects = run.replayAlone(peer, turns);
    return effects.subList(Math.min(turn, effects.size()), effects.size()).stream()
        .flatMap(List::stream)
        .toList();
  }

  /** Fires the timers that the peer set in a {@link Trial}, and returns the effects of the last. */
  public List<Effect> afterPauses(Trial trial) {
    List<IsolatedPeer.Turn> turns = new ArrayList<>(trial.turns());
    long now = turns.get(turns.size() - 1).nowMicros();
    for (Effect effect : trial.effects()) {
      if (effect instanceof Effect.SetTimer set) {
        turns.add(new IsolatedPeer.Turn(now + set.micros(), new Stimulus.TimerFired(set.timer())));
      }
    }
    return last(turns);
  }

  /** The effects of a turn, including the location of each line that computes this number. */
  public List<Effect> seeking(int number, int turn) {
    return last(changed(new Stimulus.Seek(number), turn, turn));
  }

  /** The effects of each turn. */
  public List<List<Effect>> effects(List<IsolatedPeer.Turn> turns) {
    return run.replayAlone(peer, turns);
  }

  /** Replays the peer in an environment that chooses each turn from the effects so far. */
  public void replayIn(Function<List<List<Effect>>, Iterator<IsolatedPeer.Turn>> environment) {
    run.replayAlone(peer, environment);
  }

  public int node() {
    return peer;
  }

  /** The effects of the last turn. */
  public List<Effect> last(List<IsolatedPeer.Turn> turns) {
    List<List<Effect>> effects = effects(turns);
    return effects.isEmpty() ? List.of() : effects.get(effects.size() - 1);
  }

  /**
   * Inverts each condition of a turn, one at a time, and returns the line of the last one that
   * makes the peer correct.
   *
   * @param place the frame whose method a condition must share with the turn's first condition: the
   *     innermost, or the one through which the simulator entered the student's code
   */
  public Optional<String> search(
      int turn,
      int last,
      Function<Effect.Located, @Nullable String> place,
      Predicate<List<Effect>> right) {
    List<Trial> trials = conditions(turn, last).toList();
    return trials.stream()
        .filter(trial -> method(place, trial).equals(method(place, trials.get(0))))
        .filter(trial -> right.test(trial.effects()))
        .reduce((earlier, later) -> later)
        .map(trial -> trial.here().at());
  }

  private static String method(Function<Effect.Located, @Nullable String> place, Trial trial) {
    return Place.methodOf(String.valueOf(place.apply(trial.here())));
  }

  /** True if the peer sends a request of one of these types. */
  public static boolean sends(List<Class<?>> owed, List<Effect> effects) {
    return effects.stream()
        .anyMatch(
            effect ->
                effect instanceof Effect.SendRequest sent
                    && owed.contains(sent.request().getClass()));
  }
}
