package paxoslab.localize;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.api.Request;
import paxoslab.host.Effect;
import paxoslab.host.LonePeer;
import paxoslab.host.Stimulus;
import paxoslab.sim.RecordedStimulus;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

/**
 * Plays one peer of a run alone, up to any turn or line, and asks it there. It is a pure function
 * of what it hears, so it answers as it would have answered in the run.
 */
final class PeerReplay {
  /** Names no request of the run, and is more lines than a turn has. */
  static final int ALL = Integer.MAX_VALUE;

  /** The conditions of a turn that are tried. */
  static final int MOST_CONDITIONS = 40;

  /** The lines of a turn that are looked at one by one. */
  private static final int MOST_LINES = 200;

  private final ReplayableRun run;
  private final int peer;
  private final List<RecordedStimulus> heard;

  /** A request, and the answer to look for: mostly the wrong one that the peer gave in the run. */
  record Question(Request<?> request, Predicate<Record> answer) {}

  PeerReplay(ReplayableRun run, int peer) {
    this.run = run;
    this.peer = peer;
    this.heard = run.record(peer);
  }

  int turns() {
    return heard.size();
  }

  RecordedStimulus heard(int turn) {
    return heard.get(turn);
  }

  /** The place of an event among the turns, or -1. */
  int turn(int event) {
    return IntStream.range(0, heard.size())
        .filter(i -> event != TraceEvent.NONE && heard.get(i).event() == event)
        .findFirst()
        .orElse(-1);
  }

  /** True if the peer answers so after a turn, or after so many lines of it. */
  boolean answersSo(Question question, int turn, int mostLines) {
    return answersSo(question, upTo(turn, mostLines), heard.get(turn).nowMicros());
  }

  boolean answersSo(Question question, List<LonePeer.Turn> before, long now) {
    List<LonePeer.Turn> turns = new ArrayList<>(before);
    turns.add(new LonePeer.Turn(now, new Stimulus.Deliver(ALL, question.request())));
    return last(turns).stream()
        .anyMatch(
            effect ->
                effect instanceof Effect.SendReply reply
                    && reply.delivery() == ALL
                    && question.answer().test(reply.reply()));
  }

  /**
   * The first step after which the answer is wrong, between one that is right and one that is not.
   */
  static int firstWrong(int right, int wrong, IntPredicate isWrong) {
    int low = right;
    int high = wrong;
    while (high - low > 1) {
      int middle = low + (high - low) / 2;
      boolean lost = isWrong.test(middle);
      high = lost ? middle : high;
      low = lost ? low : middle;
    }
    return high;
  }

  /** The line of a turn after which the answer is wrong; null if none is known. */
  @Nullable String lineThatChanges(int turn, IntPredicate isWrongAfter) {
    int lines = 1;
    while (lines < ALL / 2 && lineAfter(turn, lines) != null) {
      lines *= 2;
    }
    return lineAfter(turn, firstWrong(0, lines, isWrongAfter) - 1);
  }

  /** The line at which the peer begins a turn; null if it runs none of its code. */
  @Nullable String firstLine(int turn) {
    return lineAfter(turn, 0);
  }

  /** The line at which a task goes on that had waited, perhaps in a method that only waits. */
  @Nullable String lineAfterWait(int turn) {
    String first = lineAfter(turn, 0);
    String next = lineAfter(turn, 1);
    return next == null || methodOf(first).equals(methodOf(next)) ? first : next;
  }

  /** The lines of a turn in their order, as far as they are worth a look. */
  List<String> lines(int turn) {
    return eachLine(turn).toList();
  }

  /** The same for a reader that may stop early: each line costs a rehearsal. */
  Stream<String> eachLine(int turn) {
    return IntStream.range(0, MOST_LINES)
        .mapToObj(lines -> lineAfter(turn, lines))
        .takeWhile(Objects::nonNull);
  }

  /** The line that comes after so many others in a turn; null if the turn has no more. */
  private @Nullable String lineAfter(int turn, int lines) {
    return last(upTo(turn, lines)).stream()
        .filter(Effect.Stopped.class::isInstance)
        .map(effect -> ((Effect.Stopped) effect).at())
        .findFirst()
        .orElse(null);
  }

  /** All turns up to this one; the caller's own to change. */
  List<LonePeer.Turn> upTo(int turn) {
    List<LonePeer.Turn> turns = new ArrayList<>();
    for (RecordedStimulus told : heard.subList(0, turn + 1)) {
      turns.add(new LonePeer.Turn(told.nowMicros(), told.stimulus()));
    }
    return turns;
  }

  /** All turns up to this one, of which only so many lines run. */
  List<LonePeer.Turn> upTo(int turn, int mostLines) {
    return upTo(turn, turn, mostLines);
  }

  /** All turns up to the last, with only so many lines of one of them. */
  List<LonePeer.Turn> upTo(int last, int turn, int mostLines) {
    return mostLines == ALL ? upTo(last) : changed(new Stimulus.StopAfter(mostLines), turn, last);
  }

  /** All turns up to the last, with a stimulus that changes how one of them goes. */
  List<LonePeer.Turn> changed(Stimulus change, int turn, int last) {
    List<LonePeer.Turn> turns = upTo(last);
    turns.add(turn, new LonePeer.Turn(heard.get(turn).nowMicros(), change));
    return turns;
  }

  /**
   * A turn that has gone otherwise at one place of the student's code.
   *
   * @param turns all that was played
   * @param effects those of this turn and of all later ones
   * @param here the place
   */
  record Trial(List<LonePeer.Turn> turns, List<Effect> effects, Effect.Located here) {}

  /**
   * Lets one condition of a turn after another come out the other way, and plays on to the last
   * turn each time.
   */
  Stream<Trial> conditions(int turn, int last) {
    return trials(Stimulus.Invert::new, 0, turn, last);
  }

  private Stream<Trial> trials(IntFunction<Stimulus> change, int skipped, int turn, int last) {
    return IntStream.rangeClosed(skipped + 1, skipped + MOST_CONDITIONS)
        .mapToObj(place -> trial(changed(change.apply(place), turn, last), turn))
        .takeWhile(Optional::isPresent)
        .flatMap(Optional::stream);
  }

  /** Empty if the turn has no such place. */
  private Optional<Trial> trial(List<LonePeer.Turn> turns, int turn) {
    List<Effect> effects = effectsFrom(turn, turns);
    return effects.stream()
        .filter(Effect.Located.class::isInstance)
        .findFirst()
        .map(here -> new Trial(turns, effects, (Effect.Located) here));
  }

  /**
   * The value that a store's server has for a key after some turns, as it tells a client; null if
   * it tells none.
   *
   * @param decisions what the others have chosen by then, by instance
   */
  @Nullable String valueOf(String key, List<LonePeer.Turn> turns, Map<Integer, Value> decisions) {
    List<AgreeingPeers> world = new ArrayList<>();
    run.playAlone(
        peer,
        effects -> {
          world.add(new AgreeingPeers(peer, effects, turns, key, decisions));
          return world.get(0);
        });
    return world.get(0).answer();
  }

  /** The last turn that began before an event. */
  int turnBefore(int event) {
    return IntStream.range(0, heard.size())
        .filter(i -> heard.get(i).event() != TraceEvent.NONE && heard.get(i).event() < event)
        .max()
        .orElse(-1);
  }

  /**
   * The line of the first decision of a turn after which the peer goes right, if it comes out the
   * other way. A method's answer is tried before the conditions that use it.
   *
   * @param right whether the peer is right after these turns, the last of which has gone otherwise
   */
  Optional<String> firstDecision(int turn, Predicate<List<LonePeer.Turn>> right) {
    return helping(Stimulus.Deny::new, turn, 0, right)
        .findFirst()
        .map(Effect.Located::at)
        .or(() -> firstCondition(turn, right));
  }

  /** As {@link #firstDecision}, of the conditions alone. */
  private Optional<String> firstCondition(int turn, Predicate<List<LonePeer.Turn>> right) {
    return helping(Stimulus.Invert::new, turn, 0, right).findFirst().map(Effect.Located::at);
  }

  /**
   * As {@link #firstDecision}, but of the innermost method: one that calls it decides about more.
   *
   * @param skipped the conditions of the turn that come too early to matter
   */
  Optional<String> innermostDecision(int turn, int skipped, Predicate<List<LonePeer.Turn>> right) {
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
      IntFunction<Stimulus> change, int turn, int skipped, Predicate<List<LonePeer.Turn>> right) {
    return trials(change, skipped, turn, turn)
        .filter(trial -> trial.here().at() != null)
        .filter(trial -> right.test(trial.turns()))
        .map(Trial::here);
  }

  /** True if a server still calls its peer as it did before: whatever else is wrong, that isn't. */
  static boolean goesOn(List<Effect> effects, List<Effect> before) {
    return before.stream().filter(Effect.PeerCalled.class::isInstance).allMatch(effects::contains);
  }

  /**
   * The effects of all turns from one to another, if the peer hears something else in the first.
   */
  List<Effect> hearing(Stimulus other, int from, int to) {
    List<LonePeer.Turn> turns = upTo(to);
    turns.set(from, new LonePeer.Turn(heard.get(from).nowMicros(), other));
    return effectsFrom(from, turns);
  }

  /** The effects of each of some turns, up to the first in which the peer's code fails. */
  List<List<Effect>> untilFault(List<LonePeer.Turn> turns) {
    return run.playAlone(peer, past -> turns.stream().takeWhile(any -> !failed(past)).iterator());
  }

  private static boolean failed(List<List<Effect>> turns) {
    return !turns.isEmpty()
        && turns.get(turns.size() - 1).stream().anyMatch(Effect.Fault.class::isInstance);
  }

  private List<Effect> effectsFrom(int turn, List<LonePeer.Turn> turns) {
    List<List<Effect>> effects = run.playAlone(peer, turns);
    return effects.subList(Math.min(turn, effects.size()), effects.size()).stream()
        .flatMap(List::stream)
        .toList();
  }

  /** The effects at the end of the pauses that a peer makes in a turn that has gone otherwise. */
  List<Effect> afterPauses(Trial trial) {
    List<LonePeer.Turn> turns = new ArrayList<>(trial.turns());
    long now = turns.get(turns.size() - 1).nowMicros();
    for (Effect effect : trial.effects()) {
      if (effect instanceof Effect.SetTimer set) {
        turns.add(new LonePeer.Turn(now + set.micros(), new Stimulus.TimerFired(set.timer())));
      }
    }
    return last(turns);
  }

  /** The effects of a turn, with each line that computes a number. */
  List<Effect> seeking(int number, int turn) {
    return last(changed(new Stimulus.Seek(number), turn, turn));
  }

  /** The effects of each turn. */
  List<List<Effect>> effects(List<LonePeer.Turn> turns) {
    return run.playAlone(peer, turns);
  }

  /**
   * The questions that a store's server asked its peer about the status of instances, in each turn
   * up to this one.
   */
  List<List<Effect.PeerCalled>> reads(int last) {
    List<LonePeer.Turn> turns = upTo(last);
    turns.add(1, new LonePeer.Turn(turns.get(0).nowMicros(), new Stimulus.Follow(0)));
    // Each turn has moved by the one that was added.
    return effects(turns).stream().skip(1).map(PeerReplay::readsIn).toList();
  }

  /** The line at which a store's server learnt its last decision. */
  Optional<String> lineOfDecision() {
    return reads(turns() - 1).stream()
        .flatMap(List::stream)
        .filter(read -> isAnswer(read, Fate.CHOSEN) && read.at() != null)
        .map(read -> String.valueOf(read.at()))
        .reduce((earlier, later) -> later);
  }

  static List<Effect.PeerCalled> readsIn(List<Effect> effects) {
    return effects.stream()
        .filter(effect -> effect instanceof Effect.PeerCalled call && call.op().equals("status"))
        .map(Effect.PeerCalled.class::cast)
        .toList();
  }

  /** True if the peer answered so. */
  static boolean isAnswer(Effect.PeerCalled read, Fate fate) {
    return new Value.Text(fate.name()).equals(read.value());
  }

  /** The effects of the last turn. */
  List<Effect> last(List<LonePeer.Turn> turns) {
    List<List<Effect>> effects = effects(turns);
    return effects.isEmpty() ? List.of() : effects.get(effects.size() - 1);
  }

  /**
   * Lets one condition of a turn after another come out the other way. Returns the last with which
   * the peer goes right.
   *
   * @param place what a condition must have in common with the turn's first: its method, or that by
   *     which the lab entered the student's code
   */
  Optional<String> search(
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
    return methodOf(place.apply(trial.here()));
  }

  /** Such as {@code PaxosPeer.java:41}, without the method. */
  static String placeOf(String line) {
    return line.replaceFirst(".*, ", "");
  }

  static String methodOf(@Nullable String line) {
    return String.valueOf(line).replaceFirst(", .*", "");
  }

  /** True if the peer sends a request of such a kind. */
  static boolean sends(List<Class<?>> owed, List<Effect> effects) {
    return effects.stream()
        .anyMatch(
            effect ->
                effect instanceof Effect.SendRequest sent
                    && owed.contains(sent.request().getClass()));
  }
}
