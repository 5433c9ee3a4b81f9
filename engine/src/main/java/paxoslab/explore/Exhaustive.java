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
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Model-checks a solution: runs all schedules of real peers in a small scope, up to the order of
 * arrivals at different peers.
 *
 * <p>The calls of start, the prepares, the accepts and their replies arrive in every order. No
 * message is lost except those of later ballots than the scope has, those that a timer resends, and
 * those that are neither prepare nor accept. A message that a peer sends to itself arrives
 * immediately.
 *
 * <p>Timers can't be reordered like arrivals, because all peers share one clock. So the first pass
 * delivers every message before any timer, and then lets time pass. If a peer now sends another
 * message of the scope, the search is repeated on a slower network, where such timers fire between
 * the arrivals. That still omits some orders; see {@link Gap#TIMERS}.
 *
 * <pre>{@code
 * Exhaustive all = new Exhaustive(solution, pool, new Scope(3, 2, 1));
 * Optional<RunResult> failing = all.run(() -> true, traces -> {});
 * }</pre>
 */
public final class Exhaustive {
  private static final int SEQ = 0;

  private static final int MAX_EVENTS = 100_000;

  private static final int MAX_ARRIVALS = 1_000;
  private static final int MAX_HISTORIES = 100_000;

  /** How long timers and timeouts are watched after the last arrival. */
  private static final long HORIZON_MICROS = 2_000_000;

  /** Leaves time for all arrivals, at microseconds each, before a call times out. */
  private static final long LONGEST_HOLD_MICROS = Header.RPC_TIMEOUT_MICROS - 10_000;

  /** A reason why a search didn't cover its scope. */
  public enum Gap {
    /** It was stopped, by its budget or by a violation. */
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

  private record Received(int arrival, Object content) {}

  /** Identifies a message across schedules, by its content and its index among equal messages. */
  private record Arrival(
      boolean reply, int from, int to, Class<?> type, int ballot, int occurrence) {}

  private final SolutionPeers peers;
  private final Scope scope;
  private final Map<Arrival, Integer> numbers = new HashMap<>();

  /** By move: its peer. The first moves are the proposers' starts. */
  private final List<Integer> processes = new ArrayList<>();

  private final Schedules replays;

  private final @Nullable Consumer<Map<Integer, List<Integer>>> comparison;
  private final Set<Gap> gaps = EnumSet.of(Gap.SCHEDULES_LEFT, Gap.NO_DECISION);

  /** The final states whose timers this pass has watched. Far fewer exist than schedules. */
  private final Set<History> watched = new HashSet<>();

  private ScheduleTree tree;
  private long tracesOfEarlierPasses;

  /** How long this pass waits for timers after an arrival. */
  private long patienceMicros = 1;

  /** The longest time so far from an arrival to the sending of a new message. */
  private long longestWaitMicros;

  /** All schedules of this scope, whose ballots must be limited. */
  public Exhaustive(Solution solution, CarrierPool pool, Scope scope) {
    this(solution, pool, scope, null);
  }

  /** With a comparison, runs all orders without reduction, and passes it each peer's arrivals. */
  Exhaustive(
      Solution solution,
      CarrierPool pool,
      Scope scope,
      @Nullable Consumer<Map<Integer, List<Integer>>> comparison) {
    if (scope.ballots() == 0) {
      throw new IllegalArgumentException("a scope without a limit of ballots has no end");
    }
    this.peers = new SolutionPeers(solution, pool, scope);
    this.scope = scope;
    this.comparison = comparison;
    IntStream.range(0, scope.proposers()).forEach(processes::add);
    this.replays = new Schedules(solution, pool, scope);
    this.tree = new ScheduleTree(processes::get, comparison == null);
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
      if (new SingleRun(Choices.unrecorded()).attempt().failure().isPresent()) {
        return Optional.of(recordFailure());
      }
      boolean more = tree.advance() || beginSlowerPass();
      listener.accept(traces());
      if (!more) {
        gaps.remove(Gap.SCHEDULES_LEFT);
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  /** False if the finished pass waited long enough for every message. */
  private boolean beginSlowerPass() {
    if (longestWaitMicros < patienceMicros || patienceMicros == HORIZON_MICROS) {
      return false;
    }
    patienceMicros = Math.min(2 * longestWaitMicros, HORIZON_MICROS);
    tracesOfEarlierPasses = traces();
    tree = new ScheduleTree(processes::get, comparison == null);
    watched.clear();
    return true;
  }

  /** Repeats the current run, and records it as {@link Schedules} will replay it. */
  private RunResult recordFailure() {
    tree.again();
    RunResult found = new SingleRun(Choices.recorded(Map.of())).attempt();
    Map<String, Long> choices = new LinkedHashMap<>(found.trace().choiceValues());
    // Only this strategy keeps the recorded latencies after a moment without messages in flight.
    choices.put(Strategy.KEY, (long) Strategy.PCTCP.ordinal());
    RunResult replayed = replays.replay(0, choices, MAX_EVENTS);
    // A replay ends once all peers have decided, which may be before the violation.
    return replayed.failure().isPresent() ? replayed : found;
  }

  /** The number of schedules that ran to their end. */
  public long traces() {
    return tracesOfEarlierPasses + tree.traces();
  }

  /** The reasons why the search so far doesn't cover its scope. */
  public Set<Gap> gaps() {
    return Collections.unmodifiableSet(gaps);
  }

  /** True if every order of the scope was checked. */
  public boolean isComplete() {
    return gaps.isEmpty();
  }

  /** One run. */
  private final class SingleRun implements Picker {
    private final Choices choices;
    private final CheckingRecorder watcher =
        new CheckingRecorder(peers.header(0), rule -> true, MAX_EVENTS);

    /** The number of each message, by the event that sent it. */
    private final Map<Integer, Integer> numberOf = new HashMap<>();

    private final Map<Integer, List<Integer>> seen = new HashMap<>();
    private final Map<Arrival, Integer> alike = new HashMap<>();
    private final List<History> histories = new ArrayList<>();
    private final Rule ballotLimit = scope.ballotLimit();
    private final BitSet unstarted = new BitSet();
    private @Nullable World running;
    private int sent;
    private int arrived;
    private long lastArrival;

    SingleRun(Choices choices) {
      this.choices = choices;
      for (int peer = 0; peer < scope.peers(); peer++) {
        histories.add(new History(peer, new ArrayList<>()));
      }
    }

    RunResult attempt() {
      peers.play(0, choices, watcher, this, this::scenario);
      if (watcher.isTooLong() || arrived == MAX_ARRIVALS) {
        gaps.add(Gap.ABANDONED_RUNS);
      }
      return new RunResult(watcher.trace(choices), List.of());
    }

    private void scenario(World world) {
      world.channel(new Channel(Latency.recorded(), List.of()));
      running = world;
      world.rule((m, any) -> judge(m, world.now() - lastArrival));
      unstarted.set(0, scope.proposers());
      world.at(0, () -> deliverNext(List.of(), world));
      world.runUntil(() -> tree.isBlocked() || isFinished(world), MAX_ARRIVALS * HORIZON_MICROS);
      if (tree.isBlocked() || watcher.isOver()) {
        // A replay would otherwise start these proposers first.
        unstarted.stream()
            .forEach(peer -> choices.record(Schedules.START_AT + peer, world.now() + 1));
        return;
      }
      histories.removeIf(watched::contains);
      if (!histories.isEmpty()) {
        world.runUntil(() -> sent > arrived, HORIZON_MICROS);
      }
      if (!watcher.isOver()) {
        watcher.end();
      }
      if (!watcher.isOver()) {
        passed(world);
      }
    }

    /** Only now are the states marked as watched, so that a failing run repeats exactly. */
    private void passed(World world) {
      if (watched.size() > MAX_HISTORIES) {
        watched.clear();
      }
      watched.addAll(histories);
      if (world.knowledge().chosenCount(SEQ) > 0) {
        gaps.remove(Gap.NO_DECISION);
      }
      if (comparison != null) {
        comparison.accept(seen);
      }
    }

    private boolean isFinished(World world) {
      return ((sent == arrived && unstarted.isEmpty()) || arrived == MAX_ARRIVALS)
          && world.now() >= lastArrival + patienceMicros;
    }

    /** Passes the messages of the scope. One that is sent later than an arrival follows a timer. */
    private Verdict judge(Message m, long waitMicros) {
      boolean inScope = m.ballot() >= 0 && !(ballotLimit.judge(m, choices) instanceof Verdict.Drop);
      if (inScope && waitMicros > 0) {
        gaps.add(Gap.TIMERS);
      }
      if (!inScope || (waitMicros > 0 && m.occurrence() > 0)) {
        choices.recordLatency(m, Latency.NEVER_MICROS);
        return Verdict.DROP;
      }
      longestWaitMicros = Math.max(longestWaitMicros, waitMicros);
      sent++;
      return Verdict.PASS;
    }

    /** Schedules an action, because the world's time jumps from one event to the next. */
    private void waitFrom(long arrival, World world) {
      lastArrival = arrival;
      world.at(
          arrival + patienceMicros,
          () -> {
            // The world calls its picker only while messages are in flight.
            if (lastArrival == arrival && sent == arrived && !unstarted.isEmpty()) {
              deliverNext(List.of(), world);
            }
          });
    }

    /** True if a timer is due soon, and no call would time out while its messages wait for it. */
    private boolean firesFirst(long timer, List<MessageInFlight> inFlight) {
      return timer < lastArrival + patienceMicros
          && inFlight.stream().allMatch(message -> timer < callTime(message) + LONGEST_HOLD_MICROS);
    }

    private long callTime(MessageInFlight message) {
      int request = message.reply() ? watcher.causeOf(message.sent()) : message.sent();
      return watcher.events.get(request).t();
    }

    private Object content(MessageInFlight message) {
      return watcher.events.get(message.sent()) instanceof TraceEvent.Reply reply
          ? reply.msg()
          : message.request();
    }

    @Override
    public int pick(List<MessageInFlight> inFlight) {
      World world = Objects.requireNonNull(running);
      if (firesFirst(world.nextTimer(), inFlight) || arrived == MAX_ARRIVALS) {
        return NOTHING;
      }
      return deliverNext(inFlight, world);
    }

    /** Returns the index of the next message, or NOTHING if a start or nothing comes next. */
    private int deliverNext(List<MessageInFlight> inFlight, World world) {
      int[] known = new int[inFlight.size()];
      for (int i = 0; i < known.length; i++) {
        MessageInFlight message = inFlight.get(i);
        known[i] = numberOf.computeIfAbsent(message.sent(), sent -> number(message));
      }
      int next =
          tree.next(() -> IntStream.concat(IntStream.of(known), unstarted.stream()).toArray());
      for (int i = 0; i < known.length; i++) {
        if (known[i] == next) {
          arrived++;
          receive(next, content(inFlight.get(i)), world);
          return i;
        }
      }
      if (next != ScheduleTree.END && unstarted.get(next)) {
        start(next, world);
      }
      return NOTHING;
    }

    private void start(int proposer, World world) {
      Value value = new Value.Text("v" + proposer);
      long at = choices.record(Schedules.START_AT + proposer, world.now() + 1);
      unstarted.clear(proposer);
      world.at(at, () -> world.start(proposer, SEQ, value));
      receive(proposer, value, world);
    }

    private void receive(int move, Object content, World world) {
      int peer = processes.get(move);
      if (comparison != null) {
        seen.computeIfAbsent(peer, to -> new ArrayList<>()).add(move);
      }
      histories.get(peer).messages().add(new Received(move, content));
      waitFrom(world.now() + 1, world);
    }

    private int number(MessageInFlight m) {
      Arrival first =
          new Arrival(
              m.reply(), m.from(), m.to(), m.request().getClass(), Messages.ballot(m.request()), 0);
      int occurrence = alike.merge(first, 1, Integer::sum) - 1;
      return numbers.computeIfAbsent(
          new Arrival(m.reply(), m.from(), m.to(), first.type(), first.ballot(), occurrence),
          arrival -> {
            processes.add(m.to());
            return processes.size() - 1;
          });
    }
  }
}
