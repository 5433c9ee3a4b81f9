package paxoslab.localize.replay;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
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
import paxoslab.wire.Location;

/**
 * Replays one node of a failed run (the <i>peer</i>, which may also be a server or a client) in
 * isolation, to find the line of the student's code that made it misbehave. A node is a pure
 * function of its inputs, so a replay with the recorded inputs behaves exactly as the run did.
 *
 * <p>A {@link Stimulus} is one input, such as a request, a reply or a timer. A <i>turn</i> is the
 * node's handling of one stimulus, until all its tasks wait. Turns are numbered from 0, and their
 * outputs, such as sent messages, are {@link Effect}s. A <i>line</i> is a source location such as
 * {@code PaxosPeer.start, PaxosPeer.java:41}.
 *
 * <p>The student's code is instrumented, so a special stimulus can alter the next turn. The
 * searches use three kinds of experiment:
 *
 * <ul>
 *   <li>Stop a turn after some lines, and send a probe request to see the node's state at that
 *       point.
 *   <li>Invert one condition or method result, and see whether the node then behaves correctly
 *       ({@link InversionSearch}).
 *   <li>Replace one stimulus, such as a reply by a timeout.
 * </ul>
 *
 * <p>Every experiment replays a fresh node from its first turn.
 */
public final class PeerReplay {
  /** A line limit that lets a turn run to its end. */
  public static final int ALL_LINES = Integer.MAX_VALUE;

  /** The delivery id of a probe request. No recorded request has this id or one just below it. */
  public static final int PROBE_DELIVERY_ID = Integer.MAX_VALUE;

  /** The most lines that are examined individually in one turn. */
  private static final int MAX_LINES = 200;

  /** The most syncs that a probe request may wait for. */
  private static final int MAX_PROBE_SYNCS = 4;

  private final ReplayableRun run;
  private final int peer;

  /** The node's recorded input for each turn. */
  private final List<RecordedStimulus> inputs;

  /**
   * A probe request and the reply to look for, usually the wrong one that the peer gave in the run.
   */
  public record ReplyProbe(Request<?> request, Predicate<Record> replyMatcher) {}

  public PeerReplay(ReplayableRun run, int peer) {
    this.run = run;
    this.peer = peer;
    this.inputs = run.record(peer);
  }

  public int turnCount() {
    return inputs.size();
  }

  public RecordedStimulus inputOf(int turn) {
    return inputs.get(turn);
  }

  /** The index of the turn that an event began, or -1. */
  public int turnStartedBy(int event) {
    return IntStream.range(0, inputs.size())
        .filter(i -> event != TraceEvent.NONE && inputs.get(i).event() == event)
        .findFirst()
        .orElse(-1);
  }

  /**
   * True if the peer's reply to the probe matches, when the probe arrives after at most {@code
   * maxLines} lines of a turn.
   */
  public boolean replyMatches(ReplyProbe probe, int turn, int maxLines) {
    return replyMatches(probe, turnsUpTo(turn, maxLines), inputs.get(turn).nowMicros());
  }

  /**
   * True if the peer's reply to the probe matches, when the probe arrives at the given time after
   * the given turns.
   */
  public boolean replyMatches(ReplyProbe probe, List<IsolatedPeer.Turn> before, long nowMicros) {
    List<IsolatedPeer.Turn> turns = new ArrayList<>(before);
    turns.add(
        new IsolatedPeer.Turn(nowMicros, new Stimulus.Deliver(PROBE_DELIVERY_ID, probe.request())));
    int probeTurn = turns.size() - 1;
    // A peer with a disk replies only once the syncs that the probe causes have ended.
    List<List<Effect>> effects =
        run.replayAlone(
            peer,
            past ->
                Stream.concat(
                        turns.stream(),
                        IntStream.range(0, MAX_PROBE_SYNCS)
                            .boxed()
                            .flatMap(_ -> endOfLastSync(past, nowMicros).stream()))
                    .iterator());
    return effects.stream()
        .skip(probeTurn)
        .flatMap(List::stream)
        .anyMatch(effect ->
            effect instanceof Effect.SendReply reply
                && reply.delivery() == PROBE_DELIVERY_ID
                && probe.replyMatcher().test(reply.reply()));
  }

  private static Optional<IsolatedPeer.Turn> endOfLastSync(
      List<List<Effect>> past, long nowMicros) {
    return past.getLast().stream()
        .filter(Effect.DiskSync.class::isInstance)
        .findFirst()
        .map(sync ->
            new IsolatedPeer.Turn(
                nowMicros, new Stimulus.TimerFired(((Effect.DiskSync) sync).timer())));
  }

  /**
   * Finds by binary search the first number for which {@code isWrong} holds. It is assumed to be
   * false for {@code correct} and true for {@code wrong}.
   */
  public static int firstWrong(int correct, int wrong, IntPredicate isWrong) {
    int low = correct;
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

  /**
   * Finds the line of a turn at which the peer's state becomes wrong; null if none is known.
   *
   * @param isWrongAfter tests the state after the given number of the turn's lines have run
   */
  public @Nullable Location lineThatChanges(int turn, IntPredicate isWrongAfter) {
    // Find an upper bound on the turn's length by doubling.
    int lines = 1;
    while (lines < ALL_LINES / 2 && lineAfter(turn, lines) != null) {
      lines *= 2;
    }
    return lineAfter(turn, firstWrong(0, lines, isWrongAfter) - 1);
  }

  /** The line at which the peer begins a turn; null if it runs none of its code. */
  public @Nullable Location firstLine(int turn) {
    return lineAfter(turn, 0);
  }

  /** The line at which a task resumes after waiting, skipping a helper method that only waits. */
  public @Nullable Location lineAfterWait(int turn) {
    Location first = lineAfter(turn, 0);
    Location next = lineAfter(turn, 1);
    return next == null || (first != null && first.methodOrLine().equals(next.methodOrLine()))
        ? first
        : next;
  }

  /** The lines of a turn in execution order, up to {@link #MAX_LINES}. */
  public List<Location> lines(int turn) {
    return eachLine(turn).toList();
  }

  /** Like {@link #lines}, but lazy, because each line costs a replay. */
  public Stream<Location> eachLine(int turn) {
    return IntStream.range(0, MAX_LINES)
        .mapToObj(lines -> lineAfter(turn, lines))
        .takeWhile(Objects::nonNull);
  }

  /** The line that runs after {@code lines} others in a turn; null if the turn has no more. */
  private @Nullable Location lineAfter(int turn, int lines) {
    return lastTurnEffects(turnsUpTo(turn, lines)).stream()
        .filter(Effect.Stopped.class::isInstance)
        .map(effect -> ((Effect.Stopped) effect).at())
        .findFirst()
        .orElse(null);
  }

  /** Returns a new, mutable list of the recorded turns up to and including this one. */
  public List<IsolatedPeer.Turn> turnsUpTo(int turn) {
    List<IsolatedPeer.Turn> turns = new ArrayList<>();
    for (RecordedStimulus recorded : inputs.subList(0, turn + 1)) {
      turns.add(new IsolatedPeer.Turn(recorded.nowMicros(), recorded.stimulus()));
    }
    return turns;
  }

  /** All turns up to this one, which stops after {@code maxLines} lines. */
  public List<IsolatedPeer.Turn> turnsUpTo(int turn, int maxLines) {
    return turnsUpTo(turn, turn, maxLines);
  }

  /** All turns up to {@code lastTurn}, with {@code turn} stopped after {@code maxLines} lines. */
  public List<IsolatedPeer.Turn> turnsUpTo(int lastTurn, int turn, int maxLines) {
    return maxLines == ALL_LINES
        ? turnsUpTo(lastTurn)
        : turnsWithChange(new Stimulus.StopAfter(maxLines), turn, lastTurn);
  }

  /**
   * All turns up to {@code lastTurn}, with a stimulus inserted that changes how {@code turn} runs.
   */
  public List<IsolatedPeer.Turn> turnsWithChange(Stimulus change, int turn, int lastTurn) {
    List<IsolatedPeer.Turn> turns = turnsUpTo(lastTurn);
    turns.add(turn, new IsolatedPeer.Turn(inputs.get(turn).nowMicros(), change));
    return turns;
  }

  /** Returns the searches that invert conditions in this peer's code. */
  public InversionSearch inversions() {
    return new InversionSearch(this);
  }

  /** The last turn that began before an event, or -1. */
  public int turnBefore(int event) {
    return IntStream.range(0, inputs.size())
        .filter(i -> inputs.get(i).event() != TraceEvent.NONE && inputs.get(i).event() < event)
        .max()
        .orElse(-1);
  }

  /** The effects of a range of turns, with the first turn's stimulus replaced. */
  public List<Effect> replayWithStimulus(Stimulus replacement, int from, int to) {
    List<IsolatedPeer.Turn> turns = turnsUpTo(to);
    turns.set(from, new IsolatedPeer.Turn(inputs.get(from).nowMicros(), replacement));
    return effectsFrom(from, turns);
  }

  /** The effects of each turn, up to the first in which the peer's code fails. */
  public List<List<Effect>> replayUntilFault(List<IsolatedPeer.Turn> turns) {
    return run.replayAlone(
        peer, past -> turns.stream().takeWhile(_ -> !lastTurnFailed(past)).iterator());
  }

  private static boolean lastTurnFailed(List<List<Effect>> turns) {
    return !turns.isEmpty() && turns.getLast().stream().anyMatch(Effect.Fault.class::isInstance);
  }

  /** Replays these turns, and returns all effects from the given turn on. */
  List<Effect> effectsFrom(int turn, List<IsolatedPeer.Turn> turns) {
    List<List<Effect>> effects = run.replayAlone(peer, turns);
    return effects.subList(Math.min(turn, effects.size()), effects.size()).stream()
        .flatMap(List::stream)
        .toList();
  }

  /** The effects of a turn, including the location of each line that computes this number. */
  public List<Effect> locateNumber(int number, int turn) {
    return lastTurnEffects(turnsWithChange(new Stimulus.Seek(number), turn, turn));
  }

  /** Replays these turns, and returns the effects of each. */
  public List<List<Effect>> replay(List<IsolatedPeer.Turn> turns) {
    return run.replayAlone(peer, turns);
  }

  /** Replays the peer in an environment that chooses each turn from the effects so far. */
  public void replayIn(Function<List<List<Effect>>, Iterator<IsolatedPeer.Turn>> environment) {
    run.replayAlone(peer, environment);
  }

  public int node() {
    return peer;
  }

  /** Replays these turns, and returns the effects of the last one. */
  public List<Effect> lastTurnEffects(List<IsolatedPeer.Turn> turns) {
    List<List<Effect>> effects = replay(turns);
    return effects.isEmpty() ? List.of() : effects.getLast();
  }

  /**
   * An instance's status after these turns. With many instances, a run polls only some after each
   * turn, so it may notice a change late.
   */
  public Optional<Effect.StatusIs> statusAfter(List<IsolatedPeer.Turn> before, int seq) {
    List<IsolatedPeer.Turn> turns = new ArrayList<>(before);
    long nowMicros = before.getLast().nowMicros();
    turns.add(new IsolatedPeer.Turn(nowMicros, new Stimulus.Ask(Stimulus.Scope.EVERYTHING)));
    Effect.StatusIs latest = null;
    for (List<Effect> effects : replayUntilFault(turns)) {
      for (Effect effect : effects) {
        if (effect instanceof Effect.StatusIs status && status.seq() == seq) {
          latest = status;
        }
      }
    }
    return Optional.ofNullable(latest);
  }

  /** True if the peer sends a request of one of these types. */
  public static boolean sendsAnyOf(List<Class<?>> types, List<Effect> effects) {
    return effects.stream()
        .anyMatch(effect ->
            effect instanceof Effect.SendRequest sent && types.contains(sent.request().getClass()));
  }
}
