package paxoslab.runner;

import java.util.List;
import paxoslab.localize.BugKey;
import paxoslab.rules.HostRules;
import paxoslab.rules.Severity;
import paxoslab.sim.Choices;
import paxoslab.trace.Finding;

/**
 * Runs one seed of a test with the shortcut {@link Choices#SLOW_LOOPS}, which saves work but may
 * change the run's timing. A run that fails is repeated without it, so a solution never fails
 * because of it.
 */
final class ShortcutRunner {
  private ShortcutRunner() {}

  /** True if the run took the shortcut. */
  static boolean isTakenBy(SeedRun run) {
    return run.trace().choices().stream()
        .anyMatch(choice -> choice.key().equals(Choices.SLOW_LOOPS));
  }

  /** Returns the run that is graded, after confirming any failure in a run without the shortcut. */
  static MeasuredRun runConfirmed(LessonRunFactory runs, LessonMethod test, long seed) {
    return confirm(runs, test, runs.executeSeeded(test, seed, /* maySlowLoops= */ true));
  }

  /** The same after the first run, which may have taken the shortcut. */
  static MeasuredRun confirm(LessonRunFactory runs, LessonMethod test, MeasuredRun first) {
    long seed = first.run().seed();
    // A noted violation can make the solution unsafe, so it needs the same confirmation.
    boolean isClean = first.run().passed() && first.run().notedViolations().isEmpty();
    if (isClean || !isTakenBy(first.run())) {
      return first;
    }
    MeasuredRun exact =
        runs.quietly(() -> runs.executeSeeded(test, seed, /* maySlowLoops= */ false));
    return !exact.run().passed() && canReportInstead(first.run(), exact.run())
        ? first.withCostOf(exact)
        : exact.withCostOf(first);
  }

  /** True if the report can show the far shorter run with the shortcut instead of the exact one. */
  private static boolean canReportInstead(SeedRun run, SeedRun exact) {
    if (run.passed() || !notedRules(run).equals(notedRules(exact))) {
      return false;
    }
    Finding failure = run.failure().orElseThrow();
    return BugKey.compute(failure).equals(BugKey.compute(exact.failure().orElseThrow()))
        && !failure.violates(HostRules.RUN_LIMITS)
        && failure.severity() == Severity.HARD;
  }

  private static List<String> notedRules(SeedRun run) {
    return run.notedViolations().stream().map(Finding::ruleId).sorted().toList();
  }
}
