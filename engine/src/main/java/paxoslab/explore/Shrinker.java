package paxoslab.explore;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.sim.Choices;
import paxoslab.sim.DroppableMessages;
import paxoslab.trace.Choice;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

/**
 * Shrinks a failing run to a shorter one that violates the same rule.
 *
 * <p>A run is determined by its {@link Choices}, a map from keys to numbers. Deleting a random
 * choice resets it to its default, which removes a fault or delay. Adding a special key omits a
 * step of the test, drops a message or silences a peer. The shrinker replays the run with such
 * changes, and keeps each result that is shorter and still fails. As in delta debugging (Zeller and
 * Hildebrandt 2002), it changes ever smaller chunks of keys, until nothing helps or its budget is
 * spent.
 *
 * <p>A run of a randomized test has thousands of choices, and the budget allows only a few replays
 * of that length. So the shrinker first removes whole <em>parts</em>, which the test marks: fault
 * cycles, faults, clients and operations.
 */
public final class Shrinker {
  /** The default budget in events, which takes about three seconds. */
  public static final long DEFAULT_BUDGET_EVENTS = 1_000_000;

  /** Values are lowered only in runs with at most this many choices, which a reader can follow. */
  private static final int MAX_CHOICES_TO_LOWER = 100;

  /** Long values take time to copy and to collect: this many characters count as one event. */
  private static final int CHARACTERS_PER_EVENT = 128;

  /** The cost of starting a run, in events. */
  private static final int COST_OF_A_RUN = 100;

  /** The finest split that {@link #removeLargeChunks} tries while it redraws the random choices. */
  private static final int MAX_CHUNKS_REDRAWN = 4;

  /** The finest split that it tries afterwards, with the recorded choices. */
  private static final int MAX_CHUNKS = 16;

  /** Rules that depend on the test's expectations, and so don't apply once a step is omitted. */
  private static final Set<RuleEntry> EXPECTATION_RULES =
      Set.of(Rules.LESSON, HostRules.TASK_LEAK, HostRules.DETERMINISTIC);

  /**
   * Matches the start of the key of any step or random choice that makes a node or link fail, such
   * as {@code omit/crash/1/0}.
   */
  private static final Pattern FAULT_KEY =
      Pattern.compile("(" + Choices.OMIT + "/)?(crash|kill|partition|cut|deaf|pause|slow-syncs)");

  /** Runs one scenario repeatedly, each time with other choices. */
  @FunctionalInterface
  public interface Experiment {
    /**
     * Runs the scenario with these choices; all others take their defaults.
     *
     * @param maxEvents a longer run is abandoned, and doesn't count as a failure
     */
    RunResult run(Map<String, Long> choices, int maxEvents);

    /** As {@link #run}, but a scenario with a seed draws its random choices from it again. */
    default RunResult redraw(Map<String, Long> choices, int maxEvents) {
      return run(choices, maxEvents);
    }
  }

  /** Returns a run's choices, changed to remove the choices, steps or parts with these keys. */
  private interface Removal {
    Map<String, Long> apply(RunResult run, Collection<String> keys);
  }

  private final Experiment experiment;

  /** The original run's violation, which every candidate must reproduce. */
  private final Finding violation;

  /** The scenario of that violation. A run that fails in another would mislead about the test. */
  private final Optional<String> scenario;

  /** The shortest failing run so far. */
  private RunResult best;

  private final EventBudget budget;
  private int runs;

  private Shrinker(
      Experiment experiment, RunResult failing, Finding violation, EventBudget budget) {
    this.budget = budget;
    this.experiment = experiment;
    this.violation = violation;
    this.scenario = failing.trace().scenarioOf(violation);
    this.best = failing;
  }

  /**
   * Shrinks a failing run of this experiment, within a budget.
   *
   * @throws IllegalArgumentException if the run passed
   */
  public static ShrinkResult shrink(Experiment experiment, RunResult failing, EventBudget budget) {
    Finding violation =
        failing.failure().orElseThrow(() -> new IllegalArgumentException("this run passed"));
    Shrinker shrinker = new Shrinker(experiment, failing, violation, budget);

    boolean isRandomizedTest = !failing.parts().isEmpty();
    if (isRandomizedTest) {
      shrinker.removeLargeChunks();
    }
    shrinker.shrinkUntilStable();
    boolean complete = !budget.isSpent();
    // Paxos runs are so cheap that the first budget is enough to remove their needless faults.
    boolean isPaxos = failing.trace().header().lab().isEmpty();
    if (isRandomizedTest && !isPaxos) {
      shrinker.removeFaults(budget.renewed(), failing.trace().length());
    }
    return new ShrinkResult(shrinker.best.trace(), shrinker.runs, complete);
  }

  /**
   * The cost of replaying a run, in events and not in time, so that decisions based on it are the
   * same on every machine.
   */
  public static long replayCost(Trace trace) {
    return trace.length() + valueCharacters(trace) / CHARACTERS_PER_EVENT;
  }

  /** The length of all strings that applications proposed or wrote. */
  public static long valueCharacters(Trace trace) {
    return RunIndex.eventsOfType(trace.events(), TraceEvent.Call.class)
        .mapToLong(call -> valueOf(call) instanceof Value.Text text ? text.text().length() : 0)
        .sum();
  }

  private static @Nullable Value valueOf(TraceEvent.Call call) {
    return switch (call) {
      case TraceEvent.Start start -> start.value();
      case TraceEvent.Invoke invoke -> invoke.value();
      case TraceEvent.Done _ -> null;
    };
  }

  /**
   * True if the violation still proves a bug in a run that omits steps or messages. That holds for
   * a safety rule (HARD), but not for a missed limit (BOUND).
   */
  public static boolean mayOmitSteps(Finding violation) {
    return violation.severity() == Severity.HARD && !violation.violatesAny(EXPECTATION_RULES);
  }

  /** Tries every kind of change in large chunks before any kind in small ones. */
  private void removeLargeChunks() {
    // Choices are keyed by a message's number on its link. Removing an early part shifts those
    // numbers, so the recorded choices would no longer hit the later faults' messages: redraw them.
    for (int chunkCount = 1; chunkCount <= MAX_CHUNKS_REDRAWN; chunkCount *= 2) {
      removeParts(chunkCount, experiment::redraw);
    }
    for (int chunkCount = 1; chunkCount <= MAX_CHUNKS; chunkCount *= 2) {
      removeInChunks(Shrinker::randomChoices, chunkCount, Shrinker::withReset, experiment);
      removeParts(chunkCount, experiment);
    }
  }

  /**
   * Tries to omit chunks of each kind of part, from the largest kind to the smallest, and then
   * chunks of steps.
   */
  private void removeParts(int chunkCount, Experiment runner) {
    for (int kind = 0; kind < best.parts().size(); kind++) {
      int kindIndex = kind;
      removeInChunks(
          run -> earlierParts(run, kindIndex), chunkCount, Shrinker::withOmitted, runner);
    }
    if (mayOmitSteps(violation)) {
      removeInChunks(run -> allButLast(run.steps()), chunkCount, Shrinker::withOmitted, runner);
    }
  }

  private static List<String> earlierParts(RunResult run, int kind) {
    return kind < run.parts().size() ? allButLast(run.parts().get(kind)) : List.of();
  }

  /** A run ends at its violation, which nearly always needs the last part. */
  private static List<String> allButLast(List<String> keys) {
    return keys.subList(0, Math.max(0, keys.size() - 1));
  }

  /** Splits the best run's removable keys into this many chunks, and tries to remove each. */
  private void removeInChunks(
      Function<RunResult, List<String>> removableKeys,
      int chunkCount,
      Removal removal,
      Experiment runner) {
    int size = removableKeys.apply(best).size();
    // With fewer keys, the previous round has already tried each one alone.
    if (size > chunkCount / 2) {
      removeChunksOfSize(removableKeys, (size + chunkCount - 1) / chunkCount, removal, runner);
    }
  }

  private void shrinkUntilStable() {
    Trace before;
    do {
      before = best.trace();
      resetChoices();
      if (mayOmitSteps(violation)) {
        omitSteps();
        silencePeers();
        dropMessages();
      }
      lowerValues();
    } while (ShrinkResult.SIMPLEST_FIRST.compare(best.trace(), before) < 0 && !budget.isSpent());
  }

  /**
   * Tries the run without each crash, partition and pause, the latest first, because a reader
   * assumes that the remaining faults are needed for the bug. The earlier phases may have run out
   * of budget before they reached single faults. Unlike them, this phase accepts a run that is up
   * to a quarter longer.
   */
  private void removeFaults(EventBudget faultBudget, int originalLength) {
    List<String> keys = new ArrayList<>(mayOmitSteps(violation) ? best.steps() : List.of());
    keys.addAll(randomChoices(best));
    keys.removeIf(key -> !FAULT_KEY.matcher(key).lookingAt());
    int maxEvents = Math.min(originalLength - 1, best.trace().length() * 5 / 4);
    for (int i = keys.size() - 1; i >= 0 && !faultBudget.isSpent(); i--) {
      List<String> key = List.of(keys.get(i));
      Map<String, Long> choices =
          Choices.isRandom(keys.get(i)) ? withReset(best, key) : withOmitted(best, key);
      RunResult attempt = experiment.run(choices, maxEvents);
      runs++;
      faultBudget.spend(COST_OF_A_RUN + replayCost(attempt.trace()));
      if (failsTheSameWay(attempt)) {
        best = attempt;
      }
    }
  }

  /** Resets faults, delays and all other choices of the network to their defaults. */
  private void resetChoices() {
    removeInShrinkingChunks(Shrinker::randomChoices, Shrinker::withReset);
  }

  private static List<String> randomChoices(RunResult run) {
    return run.trace().choices().stream().map(Choice::key).filter(Choices::isRandom).toList();
  }

  private void omitSteps() {
    removeInShrinkingChunks(RunResult::steps, Shrinker::withOmitted);
  }

  private void dropMessages() {
    removeInShrinkingChunks(
        attempt ->
            DroppableMessages.list(attempt.trace().events()).stream()
                .map(DroppableMessages.Loss::key)
                .toList(),
        Shrinker::withOmitted);
  }

  /**
   * For each peer, finds by binary search the earliest time from which all its messages can be
   * dropped.
   */
  private void silencePeers() {
    int peers = best.trace().header().peers();
    for (int peer = 0; peer < peers && !budget.isSpent(); peer++) {
      String key = Choices.SILENT + '/' + peer;
      long low = 1;
      long high = lastTime() + 1;
      while (low < high && !budget.isSpent()) {
        long middle = low + (high - low) / 2;
        if (tryCandidate(withValue(best, key, middle))) {
          high = middle;
        } else {
          low = middle + 1;
        }
      }
    }
  }

  /**
   * Halves each choice's value while the run still fails, because short delays are easier to read.
   */
  private void lowerValues() {
    List<Choice> choices = best.trace().choices();
    if (choices.size() > MAX_CHOICES_TO_LOWER) {
      return;
    }
    for (Choice choice : choices) {
      long value = choice.value();
      while (Math.abs(value) > 1 && tryCandidate(withValue(best, choice.key(), value / 2))) {
        value /= 2;
      }
    }
  }

  private long lastTime() {
    List<TraceEvent> events = best.trace().events();
    return events.isEmpty() ? 0 : events.getLast().t();
  }

  /** Tries to remove all keys at once, then each half, and so on down to single keys. */
  private void removeInShrinkingChunks(
      Function<RunResult, List<String>> removableKeys, Removal removal) {
    int size = removableKeys.apply(best).size();
    for (int chunkSize = size;
        chunkSize >= 1;
        chunkSize = chunkSize == 1 ? 0 : (chunkSize + 1) / 2) {
      removeChunksOfSize(removableKeys, chunkSize, removal, experiment);
    }
  }

  /** Tries to remove each chunk, from the last to the first, because late keys are needed least. */
  private void removeChunksOfSize(
      Function<RunResult, List<String>> removableKeys,
      int chunkSize,
      Removal removal,
      Experiment runner) {
    List<String> keys = removableKeys.apply(best);
    int end = keys.size();
    while (end > 0 && !budget.isSpent()) {
      int begin = Math.max(0, end - chunkSize);
      if (tryCandidate(removal.apply(best, keys.subList(begin, end)), runner)) {
        keys = removableKeys.apply(best);
        end = Math.min(begin, keys.size());
      } else {
        end = begin;
      }
    }
  }

  /** Returns the run's choices without these random choices, which then take their defaults. */
  private static Map<String, Long> withReset(RunResult run, Collection<String> keys) {
    Map<String, Long> choices = run.trace().choiceValues();
    choices.keySet().removeAll(Set.copyOf(keys));
    return choices;
  }

  /** Returns the run's choices plus these keys, each of which omits a step, part or message. */
  private static Map<String, Long> withOmitted(RunResult run, Collection<String> keys) {
    Map<String, Long> choices = run.trace().choiceValues();
    keys.forEach(key -> choices.put(key, 1L));
    return choices;
  }

  private static Map<String, Long> withValue(RunResult run, String key, long value) {
    Map<String, Long> choices = run.trace().choiceValues();
    choices.put(key, value);
    return choices;
  }

  /**
   * True if the run violates the same rule in the same scenario. A missed limit must also have the
   * same cause.
   */
  private boolean failsTheSameWay(RunResult attempt) {
    if (!attempt.violates(violation.ruleId())) {
      return false;
    }
    Finding failure = attempt.failure().orElseThrow();
    return attempt.trace().scenarioOf(failure).equals(scenario)
        && (violation.severity() != Severity.BOUND
            || Objects.equals(failure.cause(), violation.cause()));
  }

  private boolean tryCandidate(Map<String, Long> choices) {
    return tryCandidate(choices, experiment);
  }

  /**
   * Runs with these choices. If the run fails the same way and is shorter, keeps it and returns
   * true.
   */
  private boolean tryCandidate(Map<String, Long> choices, Experiment runner) {
    if (budget.isSpent()) {
      return false;
    }
    RunResult attempt = runner.run(choices, best.trace().length() + 1);
    runs++;
    budget.spend(COST_OF_A_RUN + choices.size() + replayCost(attempt.trace()));
    boolean better =
        failsTheSameWay(attempt)
            && ShrinkResult.SIMPLEST_FIRST.compare(attempt.trace(), best.trace()) < 0;
    if (better) {
      best = attempt;
    }
    return better;
  }
}
