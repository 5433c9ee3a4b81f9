package paxoslab.explore;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import paxoslab.host.CarrierPool;
import paxoslab.sim.Channel;
import paxoslab.sim.Choices;
import paxoslab.sim.Latency;
import paxoslab.sim.Picker;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;
import paxoslab.sim.World;
import paxoslab.solution.Solution;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Model-checks a solution: runs all schedules of real peers in a small scope, up to the order of
 * arrivals at different peers.
 *
 * <p>All proposers start together; then prepares, accepts and their replies arrive in every order.
 * No timer and no timeout comes before the last of them has arrived, and no message is lost except
 * those of later ballots than the scope has, and those that are neither prepare nor accept. A
 * message that a peer sends to itself arrives immediately.
 *
 * <pre>{@code
 * Exhaustive all = new Exhaustive(solution, pool, new Scope(3, 2, 1));
 * Optional<RunResult> failing = all.run(() -> true, traces -> {});
 * }</pre>
 */
public final class Exhaustive {
  private static final int SEQ = 0;

  private static final int MAX_EVENTS = 100_000;

  /** Much longer than all arrivals take, at a microsecond each, and shorter than any timeout. */
  private static final long MOMENT_MICROS = 1_000;

  /** Identifies a message across schedules, by its content and its index among equal messages. */
  private record Arrival(
      boolean reply, int from, int to, Class<?> type, int ballot, int occurrence) {}

  private final SolutionPeers peers;
  private final Scope scope;
  private final Map<Arrival, Integer> numbers = new HashMap<>();
  private final List<Integer> processes = new ArrayList<>();
  private final ScheduleTree tree;

  private final @Nullable Consumer<Map<Integer, List<Integer>>> comparison;
  private boolean complete;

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
        // Repeat the run, now recording its choices.
        tree.again();
        return Optional.of(new SingleRun(Choices.recorded(Map.of())).attempt());
      }
      boolean more = tree.advance();
      listener.accept(tree.traces());
      if (!more) {
        complete = true;
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  /** The number of distinct schedules that ran to their end. */
  public long traces() {
    return tree.traces();
  }

  /** True once no other schedule is left. */
  public boolean isComplete() {
    return complete;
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

    SingleRun(Choices choices) {
      this.choices = choices;
    }

    RunResult attempt() {
      peers.play(0, choices, watcher, this, this::scenario);
      return new RunResult(watcher.trace(choices), List.of());
    }

    private void scenario(World world) {
      world.channel(new Channel(Latency.recorded(), List.of()));
      Rule limit = scope.ballotLimit();
      world.rule((m, choices) -> m.ballot() < 0 ? Verdict.DROP : limit.judge(m, choices));
      for (int peer = 0; peer < scope.proposers(); peer++) {
        int proposer = peer;
        world.at(0, () -> world.start(proposer, SEQ, new Value.Text("v" + proposer)));
      }
      world.runUntil(tree::isBlocked, MOMENT_MICROS);
      if (!tree.isBlocked() && !watcher.isOver()) {
        watcher.end();
        if (comparison != null) {
          comparison.accept(seen);
        }
      }
    }

    @Override
    public int pick(List<MessageInFlight> inFlight) {
      int[] known = new int[inFlight.size()];
      for (int i = 0; i < known.length; i++) {
        MessageInFlight message = inFlight.get(i);
        known[i] = numberOf.computeIfAbsent(message.sent(), sent -> number(message));
      }
      int next = tree.next(known::clone);
      for (int i = 0; i < known.length; i++) {
        if (known[i] == next) {
          if (comparison != null) {
            seen.computeIfAbsent(inFlight.get(i).to(), to -> new ArrayList<>()).add(next);
          }
          return i;
        }
      }
      return NOTHING;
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
