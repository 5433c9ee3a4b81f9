package paxoslab.explore;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import paxoslab.rules.HostRules;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.sim.Choices;
import paxoslab.sim.Losses;
import paxoslab.trace.Choice;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

/**
 * Shrinks a failing run to a shorter one that violates the same rule. It resets random choices,
 * omits the scenario's steps, silences peers and drops messages. As in delta debugging (Zeller and
 * Hildebrandt 2002), it tries ever smaller chunks until nothing more can be removed.
 *
 * <p>A swarm's run has thousands of choices, and the budget allows only a few runs of that length.
 * So the shrinker first removes whole <em>parts</em>: fault cycles, faults, clients and operations.
 */
public final class Shrinker {
  /** The default budget in events, which takes about three seconds. */
  public static final long MOST_EVENTS = 1_000_000;

  /** Values are lowered only in runs with at most this many choices, which a reader can follow. */
  private static final int MAX_CHOICES_TO_LOWER = 100;

  /** Long values take time to copy and to collect: this many characters count as one event. */
  private static final int CHARACTERS_PER_EVENT = 128;

  /** The cost of starting a run, in events. */
  private static final int COST_OF_A_RUN = 100;

  /** The most chunks into which one kind of part is split while random choices are redrawn. */
  private static final int MAX_CHUNKS_REDRAWN = 4;

  /** The most chunks in the next phase, which keeps the recorded choices. */
  private static final int MAX_CHUNKS = 16;

  /**
   * Hard rules that depend on the test's expectations, and so don't apply once a step is omitted.
   */
  private static final Set<String> EXPECTATION_RULES =
      Set.of(Rules.LESSON.id(), HostRules.TASK_LEAK.id(), HostRules.DETERMINISTIC.id());

  /** The beginning of the key of a step or a random choice that is a fault of nodes or links. */
  private static final Pattern FAULT_KEY =
      Pattern.compile("(" + Choices.OMIT + "/)?(crash|kill|partition|cut|deaf|pause|slow-syncs)");

  /** Runs one scenario repeatedly, each time with other choices. */
  @FunctionalInterface
  public interface Experiment {
    /**
     * Runs the scenario with these choices; all others take their defaults.
     *
     * @param mostEvents a run that has more is abandoned, without a failure
     */
    RunResult play(Map<String, Long> choices, int mostEvents);

    /** As {@link #play}, but a scenario with a seed draws its random choices from it again. */
    default RunResult redraw(Map<String, Long> choices, int mostEvents) {
      return play(choices, mostEvents);
    }
  }

  /** Returns a run's choices, changed to remove the choices, steps or parts with these keys. */
  private interface Removal {
    Map<String, Long> of(RunResult run, Collection<String> keys);
  }

  private final Experiment experiment;
  private final Finding finding;
  private RunResult best;
  private final Budget budget;
  private int runs;

  private Shrinker(Experiment experiment, RunResult failing, Finding finding, Budget budget) {
    this.budget = budget;
    this.experiment = experiment;
    this.finding = finding;
    this.best = failing;
  }

  /**
   * Shrinks a failing run of this experiment.
   *
   * @throws IllegalArgumentException if the run passed
   */
  public static ShrinkResult shrink(Experiment experiment, RunResult failing) {
    return shrink(experiment, failing, new Budget(MOST_EVENTS));
  }

  /** As {@link #shrink(Experiment, RunResult)}, within a budget. */
  public static ShrinkResult shrink(Experiment experiment, RunResult failing, Budget budget) {
    Finding finding =
        failing.failure().orElseThrow(() -> new IllegalArgumentException("this run passed"));
    Shrinker shrinker = new Shrinker(experiment, failing, finding, budget);

    if (!failing.parts().isEmpty()) {
      shrinker.removeLargeChunks();
    }
    shrinker.toFixedPoint();
    boolean complete = !budget.isSpent();
    // Paxos's events are so cheap that the budget above is enough for its faults.
    if (!failing.parts().isEmpty() && !failing.trace().header().lab().isEmpty()) {
      shrinker.removeFaults(budget.renewed(), failing.trace().length());
    }
    return new ShrinkResult(shrinker.best.trace(), shrinker.runs, complete);
  }

  /**
   * The cost of replaying a run, in events and not in time, so that decisions based on it are the
   * same on every machine.
   */
  public static long price(Trace trace) {
    return trace.length() + letters(trace) / CHARACTERS_PER_EVENT;
  }

  /** The length of all strings that applications proposed or wrote. */
  public static long letters(Trace trace) {
    return RunIndex.all(trace.events(), TraceEvent.Call.class)
        .mapToLong(call -> call.value() instanceof Value.Text text ? text.text().length() : 0)
        .sum();
  }

  /** True if the violation still proves a bug in a run that omits steps or messages. */
  public static boolean leavesOutSteps(Finding finding) {
    return finding.severity() == Severity.HARD && !EXPECTATION_RULES.contains(finding.rule());
  }

  /** Tries every kind of change in large chunks before any kind in small ones. */
  private void removeLargeChunks() {
    // Choices are keyed by a message's number on its link. Removing an early part shifts those
    // numbers, so the recorded choices would no longer hit the later faults' messages: redraw them.
    for (int chunks = 1; chunks <= MAX_CHUNKS_REDRAWN; chunks *= 2) {
      removeParts(chunks, experiment::redraw);
    }
    for (int chunks = 1; chunks <= MAX_CHUNKS; chunks *= 2) {
      removeChunks(Shrinker::randomChoices, chunks, Shrinker::without, experiment);
      removeParts(chunks, experiment);
    }
  }

  private void removeParts(int chunks, Experiment how) {
    for (int kind = 0; kind < best.parts().size(); kind++) {
      int current = kind;
      removeChunks(run -> earlierParts(run, current), chunks, Shrinker::with, how);
    }
    if (leavesOutSteps(finding)) {
      removeChunks(run -> allButLast(run.steps()), chunks, Shrinker::with, how);
    }
  }

  private static List<String> earlierParts(RunResult run, int kind) {
    return kind < run.parts().size() ? allButLast(run.parts().get(kind)) : List.of();
  }

  /** A run ends at its violation, which nearly always needs the last part. */
  private static List<String> allButLast(List<String> keys) {
    return keys.subList(0, Math.max(0, keys.size() - 1));
  }

  private void removeChunks(
      Function<RunResult, List<String>> parts, int chunks, Removal removal, Experiment how) {
    int size = parts.apply(best).size();
    // With fewer parts, the previous round has already tried each one alone.
    if (size > chunks / 2) {
      leaveOut(parts, (size + chunks - 1) / chunks, removal, how);
    }
  }

  private void toFixedPoint() {
    Trace before;
    do {
      before = best.trace();
      resetChoices();
      if (leavesOutSteps(finding)) {
        leaveOutSteps();
        silencePeers();
        loseMessages();
      }
      lowerValues();
    } while (ShrinkResult.ORDER.compare(best.trace(), before) < 0 && !budget.isSpent());
  }

  /**
   * Tries the run without each crash, partition and pause, the latest first, because a reader takes
   * those that remain for part of the bug. The other phases may have ended before they reached
   * single faults, and they keep a fault if the run is slightly longer without it.
   */
  private void removeFaults(Budget own, int originalLength) {
    List<String> keys = new ArrayList<>(leavesOutSteps(finding) ? best.steps() : List.of());
    keys.addAll(randomChoices(best));
    keys.removeIf(key -> !FAULT_KEY.matcher(key).lookingAt());
    int longest = Math.min(originalLength - 1, best.trace().length() * 5 / 4);
    for (int i = keys.size() - 1; i >= 0 && !own.isSpent(); i--) {
      List<String> key = List.of(keys.get(i));
      Map<String, Long> choices =
          Choices.isRandom(keys.get(i)) ? without(best, key) : with(best, key);
      RunResult attempt = experiment.play(choices, longest);
      runs++;
      own.spend(COST_OF_A_RUN + price(attempt.trace()));
      if (failsTheSameWay(attempt)) {
        best = attempt;
      }
    }
  }

  /** Resets faults, delays and all other choices of the network to their defaults. */
  private void resetChoices() {
    leaveOut(Shrinker::randomChoices, Shrinker::without);
  }

  private static List<String> randomChoices(RunResult run) {
    return run.trace().choices().stream().map(Choice::key).filter(Choices::isRandom).toList();
  }

  private void leaveOutSteps() {
    leaveOut(RunResult::steps, Shrinker::with);
  }

  private void loseMessages() {
    leaveOut(
        attempt -> Losses.of(attempt.trace().events()).stream().map(Losses.Loss::key).toList(),
        Shrinker::with);
  }

  /** Drops each peer's messages from the earliest time at which the rule is still violated. */
  private void silencePeers() {
    int peers = best.trace().header().peers();
    for (int peer = 0; peer < peers && !budget.isSpent(); peer++) {
      String key = Choices.SILENT + '/' + peer;
      long low = 1;
      long high = lastTime() + 1;
      while (low < high && !budget.isSpent()) {
        long middle = low + (high - low) / 2;
        if (tried(with(best, key, middle))) {
          high = middle;
        } else {
          low = middle + 1;
        }
      }
    }
  }

  /** Shorter delays are easier to read; the order of events is what matters. */
  private void lowerValues() {
    List<Choice> left = best.trace().choices();
    if (left.size() > MAX_CHOICES_TO_LOWER) {
      return;
    }
    for (Choice choice : left) {
      long value = choice.value();
      while (Math.abs(value) > 1 && tried(with(best, choice.key(), value / 2))) {
        value /= 2;
      }
    }
  }

  private long lastTime() {
    List<TraceEvent> events = best.trace().events();
    return events.isEmpty() ? 0 : events.get(events.size() - 1).t();
  }

  private void leaveOut(Function<RunResult, List<String>> parts, Removal removal) {
    int size = parts.apply(best).size();
    for (int chunk = size; chunk >= 1; chunk = chunk == 1 ? 0 : (chunk + 1) / 2) {
      leaveOut(parts, chunk, removal, experiment);
    }
  }

  /**
   * Tries to remove each chunk, from the last to the first, because late parts are needed least.
   */
  private void leaveOut(
      Function<RunResult, List<String>> parts, int chunk, Removal removal, Experiment how) {
    List<String> left = parts.apply(best);
    int end = left.size();
    while (end > 0 && !budget.isSpent()) {
      int begin = Math.max(0, end - chunk);
      if (tried(removal.of(best, left.subList(begin, end)), how)) {
        left = parts.apply(best);
        end = Math.min(begin, left.size());
      } else {
        end = begin;
      }
    }
  }

  private static Map<String, Long> without(RunResult run, Collection<String> keys) {
    Map<String, Long> choices = run.trace().choiceValues();
    choices.keySet().removeAll(Set.copyOf(keys));
    return choices;
  }

  private static Map<String, Long> with(RunResult run, Collection<String> keys) {
    Map<String, Long> choices = run.trace().choiceValues();
    keys.forEach(key -> choices.put(key, 1L));
    return choices;
  }

  private static Map<String, Long> with(RunResult run, String key, long value) {
    Map<String, Long> choices = run.trace().choiceValues();
    choices.put(key, value);
    return choices;
  }

  /** True if the run violates the same rule; a timeout must also have the same cause. */
  private boolean failsTheSameWay(RunResult attempt) {
    return attempt.violates(finding.rule())
        && (finding.severity() != Severity.BOUND
            || attempt
                .failure()
                .filter(late -> Objects.equals(late.cause(), finding.cause()))
                .isPresent());
  }

  private boolean tried(Map<String, Long> choices) {
    return tried(choices, experiment);
  }

  /** Runs with these choices; keeps the run if it violates the same rule and is smaller. */
  private boolean tried(Map<String, Long> choices, Experiment how) {
    if (budget.isSpent()) {
      return false;
    }
    RunResult attempt = how.play(choices, best.trace().length() + 1);
    runs++;
    budget.spend(COST_OF_A_RUN + choices.size() + price(attempt.trace()));
    boolean better =
        failsTheSameWay(attempt) && ShrinkResult.ORDER.compare(attempt.trace(), best.trace()) < 0;
    if (better) {
      best = attempt;
    }
    return better;
  }
}
