package paxoslab.runner;

import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import paxoslab.localize.BugKey;
import paxoslab.rules.HostRules;
import paxoslab.rules.Severity;
import paxoslab.sim.Shortcut;
import paxoslab.trace.Choice;
import paxoslab.trace.Finding;

/**
 * Runs one seed of a test with {@link Shortcut}s, which save work but may change the run's timing.
 * A run that fails is repeated without shortcuts, so a solution never fails because of them.
 */
final class ShortcutRunner {
  /** If a polling loop acted late in a passing run, the run is repeated only up to this length. */
  private static final int MAX_REPEATED_EVENTS = 1_000;

  /** Explaining an exact run with more events is too slow, so the report uses the shorter run. */
  private static final int MAX_EXPLAINED_EVENTS = 100_000;

  private ShortcutRunner() {}

  /** The shortcuts that a run took, with their values. */
  static Map<Shortcut, Long> takenBy(SeedRun run) {
    Map<Shortcut, Long> taken = new EnumMap<>(Shortcut.class);
    for (Choice choice : run.trace().choices()) {
      Shortcut.withKey(choice.key()).ifPresent(shortcut -> taken.put(shortcut, choice.value()));
    }
    return taken;
  }

  /** Returns the run that is graded, after confirming any failure in a run without shortcuts. */
  static MeasuredRun runConfirmed(LessonRunFactory runs, LessonMethod test, long seed) {
    MeasuredRun first = runUnconfirmed(runs, test, seed);
    if (first.run().passed() || takenBy(first.run()).isEmpty()) {
      return first;
    }
    MeasuredRun exact = runs.quietly(() -> runs.executeSeeded(test, seed, Map.of()));
    return !exact.run().passed() && canReportInstead(first.run(), exact.run()) ? first : exact;
  }

  /**
   * Runs with shortcuts, and doesn't confirm a failure. A passing run that lengthened sleeps may
   * have affected is repeated without them.
   */
  static MeasuredRun runUnconfirmed(LessonRunFactory runs, LessonMethod test, long seed) {
    Map<Shortcut, Long> offered = new EnumMap<>(Map.of(Shortcut.SLOW_LOOPS, 1L));
    // Only Paxos tests lengthen sleeps, because other labs' invariants check timers.
    if (test.lab() == null) {
      offered.put(Shortcut.LONG_SLEEPS, 1L);
      offered.put(Shortcut.LATE_TICKS, 1L);
    }
    MeasuredRun measured = runs.executeSeeded(test, seed, offered);
    if (!measured.run().passed() || !needsRerunWithExactSleeps(measured)) {
      return measured;
    }
    offered.remove(Shortcut.LONG_SLEEPS);
    return runs.quietly(() -> runs.executeSeeded(test, seed, offered));
  }

  private static boolean needsRerunWithExactSleeps(MeasuredRun measured) {
    SeedRun run = measured.run();
    Set<Shortcut> taken = takenBy(run).keySet();
    boolean toleratesLateness =
        taken.contains(Shortcut.LATE_TICKS) && run.events() > MAX_REPEATED_EVENTS;
    return taken.contains(Shortcut.LONG_SLEEPS)
        && ((measured.longSleepNoticed() && !toleratesLateness) || !run.advice().isEmpty());
  }

  /** True if the report can show the far shorter run with shortcuts instead of the exact one. */
  private static boolean canReportInstead(SeedRun run, SeedRun exact) {
    Finding failure = run.failure().orElseThrow();
    if (!BugKey.compute(failure).equals(BugKey.compute(exact.failure().orElseThrow()))
        || failure.rule().equals(HostRules.RUN_LIMITS.id())) {
      return false;
    }
    Set<Shortcut> taken = takenBy(run).keySet();
    if (taken.equals(Set.of(Shortcut.LONG_SLEEPS, Shortcut.LATE_TICKS))) {
      return exact.events() > MAX_EXPLAINED_EVENTS;
    }
    return taken.equals(Set.of(Shortcut.SLOW_LOOPS)) && failure.severity() == Severity.HARD;
  }
}
