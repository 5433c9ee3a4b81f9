package paxoslab.explore;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.host.CarrierPool;
import paxoslab.host.HostFactory;
import paxoslab.sim.Channel;
import paxoslab.sim.Choices;
import paxoslab.sim.Latency;
import paxoslab.sim.Message;
import paxoslab.sim.Picker;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;
import paxoslab.sim.World;
import paxoslab.solution.Solution;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

/**
 * Model-checks one Paxos instance by running the solution's peers under every schedule of a small
 * {@link Scope}. A schedule is an order of <em>moves</em>: calls of {@code start}, and arrivals of
 * prepares, accepts and their replies. Each schedule runs from the beginning with new peers. {@link
 * ScheduleTree} picks the moves, and skips schedules that differ only in the order of moves at
 * different peers.
 *
 * <p>To keep the search finite, the network drops ballots beyond the scope's limit, messages that a
 * timer resends, and all other types of message. A message that a peer sends to itself arrives
 * immediately.
 *
 * <p>Timers can't be reordered like moves, because all peers share one clock. So the first pass
 * over the schedules makes all moves before any timer fires, and then lets time pass. If a timer
 * then sends a new message, another pass waits after each move, so that such timers fire between
 * the moves. That still omits some orders; see {@link Gap#TIMERS}.
 */
public final class ExhaustiveSearch {
  /** The only instance in which peers propose. */
  private static final int SEQ = 0;

  /** The tree determines each schedule, so all runs have the same seed. */
  private static final long SEED = 0;

  private static final int MAX_EVENTS = 100_000;

  private static final int MAX_ARRIVALS = 1_000;
  private static final int MAX_HISTORIES = 100_000;

  /** The longest time that a run waits for timers and timeouts after a move. */
  private static final long MAX_TIMER_WAIT_MICROS = 2_000_000;

  /** How long a call may wait for a timer. The margin lets it complete before it times out. */
  private static final long MAX_HOLD_MICROS = Header.RPC_TIMEOUT_MICROS - 10_000;

  /** A reason why a search didn't cover its scope. */
  public enum Gap {
    /** The search was stopped early, by its budget or by a violation. */
    SCHEDULES_LEFT,
    /** A peer sent a message after a timer, whose order among the arrivals isn't enumerated. */
    TIMERS,
    /** A run reached the limit on events or arrivals. */
    ABANDONED_RUNS,
    /** No schedule got as far as a decision. */
    NO_DECISION
  }

  /** The messages that a peer has received. They determine its state. */
  private record History(int peer, List<Received> messages) {}

  private record Received(int move, Object content) {}

  private final SolutionPeers peers;
  private final Scope scope;
  private final MoveNumbering numbering;

  /** Replays a failing schedule in the way that its saved trace will be replayed. */
  private final ScheduleRunner replays;

  /** Receives each peer's list of moves after a run; null except in tests of the search itself. */
  private final @Nullable Consumer<Map<Integer, List<Integer>>> orderListener;

  private final Set<Gap> gaps = EnumSet.of(Gap.SCHEDULES_LEFT, Gap.NO_DECISION);

  /**
   * The final states of peers in which this pass has already waited for timers. Many schedules end
   * in the same states, and need not wait again.
   */
  private final Set<History> timerCheckedStates = new HashSet<>();

  private ScheduleTree tree;
  private long schedulesOfEarlierPasses;

  /** How long this pass waits for timers after each move. */
  private long timerWaitMicros = 1;

  /** The longest time so far from a move to the sending of a new message. */
  private long longestSendDelayMicros;

  /** Creates a search of this scope, which must limit the number of ballots. */
  public ExhaustiveSearch(Solution solution, CarrierPool pool, HostFactory hosts, Scope scope) {
    this(solution, pool, hosts, scope, /* orderListener= */ null);
  }

  /**
   * If {@code orderListener} is not null, the search skips no schedule, and passes it the order of
   * each peer's moves after every run. Tests use this to check that skipping loses nothing.
   */
  ExhaustiveSearch(
      Solution solution,
      CarrierPool pool,
      HostFactory hosts,
      Scope scope,
      @Nullable Consumer<Map<Integer, List<Integer>>> orderListener) {
    if (scope.ballots() == 0) {
      throw new IllegalArgumentException("a scope without a limit of ballots has no end");
    }
    this.peers = new SolutionPeers(solution, pool, hosts, scope);
    this.scope = scope;
    this.orderListener = orderListener;
    this.numbering = new MoveNumbering(scope.proposers());
    this.replays = new ScheduleRunner(solution, pool, hosts, scope);
    this.tree = newTree();
  }

  private ScheduleTree newTree() {
    return new ScheduleTree(
        numbering::peerOf,
        orderListener == null ? ScheduleTree.Reduction.PARTIAL_ORDER : ScheduleTree.Reduction.NONE);
  }

  /**
   * Runs one schedule after another until a rule is violated, none is left, or the budget is spent.
   *
   * @param shouldContinue checked before each run
   * @param listener receives the number of schedules run, after each
   * @return the run that failed
   */
  public Optional<RunResult> run(BooleanSupplier shouldContinue, LongConsumer listener) {
    while (shouldContinue.getAsBoolean()) {
      if (new SingleRun(Choices.unrecorded()).execute().failure().isPresent()) {
        return Optional.of(recordFailure());
      }
      boolean hasMore = tree.advance() || beginSlowerPass();
      listener.accept(completedSchedules());
      if (!hasMore) {
        gaps.remove(Gap.SCHEDULES_LEFT);
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  /**
   * Begins a pass that waits longer for timers. Returns false instead if the finished pass waited
   * long enough for every message, or as long as is allowed.
   */
  private boolean beginSlowerPass() {
    if (longestSendDelayMicros < timerWaitMicros || timerWaitMicros == MAX_TIMER_WAIT_MICROS) {
      return false;
    }
    timerWaitMicros = Math.min(2 * longestSendDelayMicros, MAX_TIMER_WAIT_MICROS);
    schedulesOfEarlierPasses = completedSchedules();
    tree = newTree();
    timerCheckedStates.clear();
    return true;
  }

  /** Repeats the current run, and records it as {@link ScheduleRunner} will replay it. */
  private RunResult recordFailure() {
    tree.restartRun();
    RunResult found = new SingleRun(Choices.recorded(Map.of())).execute();
    Map<String, Long> choices = new LinkedHashMap<>(found.trace().choiceValues());
    // Replays with any other strategy ignore the recorded latencies once the network has healed.
    choices.put(Strategy.KEY, (long) Strategy.PCTCP.ordinal());
    RunResult replayed = replays.replay(SEED, choices, MAX_EVENTS);
    // A replay ends once all peers have decided, which may be before the violation.
    return replayed.failure().isPresent() ? replayed : found;
  }

  /** The number of schedules that ran to their end. */
  public long completedSchedules() {
    return schedulesOfEarlierPasses + tree.completedRuns();
  }

  /** The reasons why the search so far doesn't cover its scope. */
  public Set<Gap> gaps() {
    return Collections.unmodifiableSet(gaps);
  }

  /** True if every order of the scope was checked. */
  public boolean isComplete() {
    return gaps.isEmpty();
  }

  /** Runs one schedule. As the world's {@link Picker}, it decides which message arrives next. */
  private final class SingleRun implements Picker {
    private final Choices choices;
    private final CheckingRecorder recorder =
        new CheckingRecorder(peers.header(SEED), _ -> true, MAX_EVENTS);

    private final MoveNumbering.RunMoves moves = numbering.newRun();
    private final Map<Integer, List<Integer>> movesByPeer = new HashMap<>();
    private final List<History> histories = new ArrayList<>();
    private final Rule ballotLimit = scope.ballotLimit();

    /**
     * The proposers that have not called {@code start} yet. Such a call's move has the number of
     * its proposer.
     */
    private final BitSet unstarted = new BitSet();

    private @Nullable World runningWorld;
    private int sentCount;
    private int arrivedCount;
    private long lastMoveTime;

    SingleRun(Choices choices) {
      this.choices = choices;
      for (int peer = 0; peer < scope.peers(); peer++) {
        histories.add(new History(peer, new ArrayList<>()));
      }
    }

    RunResult execute() {
      peers.run(SEED, choices, recorder, /* picker= */ this, this::runScenario);
      if (recorder.isTooLong() || arrivedCount == MAX_ARRIVALS) {
        gaps.add(Gap.ABANDONED_RUNS);
      }
      return new RunResult(recorder.trace(choices), List.of());
    }

    private void runScenario(World world) {
      world.channel(new Channel(Latency.recorded(), List.of()));
      runningWorld = world;
      world.rule((m, _) -> admitOrDrop(m, world.now() - lastMoveTime));
      unstarted.set(0, scope.proposers());
      world.at(0, () -> takeNextMove(List.of(), world));
      world.runUntil(
          () -> tree.isBlocked() || isFinished(world), MAX_ARRIVALS * MAX_TIMER_WAIT_MICROS);
      if (tree.isBlocked() || recorder.isOver()) {
        // The run ended early, because it is redundant, too long or has failed. Record a late start
        // for the remaining proposers, which a replay would otherwise start at time 0.
        unstarted.stream()
            .forEach(peer -> choices.record(ScheduleRun.START_AT + peer, world.now() + 1));
        return;
      }
      // If a peer has ended in a new state, see whether a timer sends another message.
      histories.removeIf(timerCheckedStates::contains);
      if (!histories.isEmpty()) {
        world.runUntil(() -> sentCount > arrivedCount, MAX_TIMER_WAIT_MICROS);
      }
      if (!recorder.isOver()) {
        recorder.end(); // Runs the final checks, which may still fail the run.
      }
      if (!recorder.isOver()) {
        onRunPassed(world);
      }
    }

    /**
     * Marks states as checked only after a run has passed, so that a failing run repeats exactly.
     */
    private void onRunPassed(World world) {
      if (timerCheckedStates.size() > MAX_HISTORIES) {
        timerCheckedStates.clear();
      }
      timerCheckedStates.addAll(histories);
      if (world.knowledge().chosenCount(SEQ) > 0) {
        gaps.remove(Gap.NO_DECISION);
      }
      if (orderListener != null) {
        orderListener.accept(movesByPeer);
      }
    }

    private boolean isFinished(World world) {
      boolean noMoveLeft = sentCount == arrivedCount && unstarted.isEmpty();
      return (noMoveLeft || arrivedCount == MAX_ARRIVALS)
          && world.now() >= lastMoveTime + timerWaitMicros;
    }

    /** Drops the messages that the search doesn't schedule, and counts the others. */
    private Verdict admitOrDrop(Message m, long sendDelayMicros) {
      boolean isPrepareOrAccept = m.ballot() >= 0; // Also true for their replies.
      boolean inScope =
          isPrepareOrAccept && !(ballotLimit.judge(m, choices) instanceof Verdict.Drop);
      // Handlers take no virtual time, so only a timer can send later than the last move.
      boolean sentByTimer = sendDelayMicros > 0;
      if (inScope && sentByTimer) {
        gaps.add(Gap.TIMERS);
      }
      boolean resentByTimer = sentByTimer && m.occurrence() > 0;
      if (!inScope || resentByTimer) {
        choices.recordLatency(m, Latency.NEVER_MICROS);
        return Verdict.DROP;
      }
      longestSendDelayMicros = Math.max(longestSendDelayMicros, sendDelayMicros);
      sentCount++;
      return Verdict.PASS;
    }

    /**
     * Begins the wait for timers after a move. Its end is scheduled as an action, because virtual
     * time would otherwise jump past it.
     */
    private void startTimerWait(long moveTime, World world) {
      lastMoveTime = moveTime;
      world.at(
          moveTime + timerWaitMicros,
          () -> {
            // The world calls its picker only while messages are in flight.
            if (lastMoveTime == moveTime && sentCount == arrivedCount && !unstarted.isEmpty()) {
              takeNextMove(List.of(), world);
            }
          });
    }

    /** True if a timer is due soon, and no call would time out while its messages wait for it. */
    private boolean timerFiresFirst(long timerDue, List<MessageInFlight> inFlight) {
      return timerDue < lastMoveTime + timerWaitMicros
          && inFlight.stream().allMatch(message -> timerDue < callTime(message) + MAX_HOLD_MICROS);
    }

    /** Returns when the call began to which this request or reply belongs. */
    private long callTime(MessageInFlight message) {
      int request = message.reply() ? recorder.causeOf(message.sent()) : message.sent();
      return recorder.events.get(request).t();
    }

    private Object content(MessageInFlight message) {
      return recorder.events.get(message.sent()) instanceof TraceEvent.Reply reply
          ? reply.msg()
          : message.request();
    }

    @Override
    public int pick(List<MessageInFlight> inFlight) {
      World world = Objects.requireNonNull(runningWorld);
      if (timerFiresFirst(world.nextTimer(), inFlight) || arrivedCount == MAX_ARRIVALS) {
        return NOTHING;
      }
      return takeNextMove(inFlight, world);
    }

    /**
     * Takes the tree's next move. Returns the index of the message that the world must deliver, or
     * {@code NOTHING} if the move is a start or there is no move.
     */
    private int takeNextMove(List<MessageInFlight> inFlight, World world) {
      int[] messageMoves = new int[inFlight.size()];
      for (int i = 0; i < messageMoves.length; i++) {
        messageMoves[i] = moves.moveOf(inFlight.get(i));
      }
      int nextMove =
          tree.next(
              () -> IntStream.concat(IntStream.of(messageMoves), unstarted.stream()).toArray());
      for (int i = 0; i < messageMoves.length; i++) {
        if (messageMoves[i] == nextMove) {
          arrivedCount++;
          recordMove(nextMove, content(inFlight.get(i)), world);
          return i;
        }
      }
      if (nextMove != ScheduleTree.END && unstarted.get(nextMove)) {
        start(nextMove, world);
      }
      return NOTHING;
    }

    private void start(int proposer, World world) {
      Value value = new Value.Text("v" + proposer);
      long startTime = choices.record(ScheduleRun.START_AT + proposer, world.now() + 1);
      unstarted.clear(proposer);
      world.at(startTime, () -> world.start(proposer, SEQ, value));
      recordMove(proposer, value, world);
    }

    private void recordMove(int move, Object content, World world) {
      int peer = numbering.peerOf(move);
      if (orderListener != null) {
        movesByPeer.computeIfAbsent(peer, _ -> new ArrayList<>()).add(move);
      }
      histories.get(peer).messages().add(new Received(move, content));
      startTimerWait(world.now() + 1, world);
    }
  }
}
