package paxoslab.runner;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.host.StuckTaskException;
import paxoslab.lab.InstalledLab;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;

/**
 * Decides a test's points, and whether it shows the solution to be unsafe. Both depend only on the
 * solution, the test and its seeds, so this class must know nothing of the tests that ran before.
 */
final class LessonScorer {
  /** Fails a test that only forbids something, and that passed only because nothing happened. */
  private static final Finding SERVICE_DOES_NOTHING =
      Finding.of(
          HostRules.NOT_IMPLEMENTED,
          "not implemented yet: this passes, but no test has shown that the servers work");

  /** Rules that further seeds would only violate again, or would take long to violate. */
  private static final Set<RuleEntry> ONE_SEED_IS_ENOUGH =
      Set.of(
          HostRules.NOT_IMPLEMENTED,
          HostRules.REFUSED,
          HostRules.RUN_LIMITS,
          HostRules.UNSENDABLE_VALUE,
          HostRules.PEER_PROCESS,
          Rules.DECIDES_AFTER_HEAL,
          Rules.MIN_PROGRESS);

  private static final int NO_RUN = -1;

  /** The decisions that are left to the caller, because they can't change a grade. */
  interface Schedule {
    /**
     * Returns the run with this seed, as {@link ShortcutRunner#runConfirmed} does, computed on any
     * thread.
     */
    MeasuredRun run(long seed);

    /** Whether to skip the other seeds of a test that has shown a safety violation. */
    boolean endsOnceUnsafe();

    /** Whether to skip the other seeds of a test that has failed, and so to give no grade. */
    boolean givesUp();
  }

  private final LessonRunFactory runs;

  /** Caches {@link #serviceWorks} by the lab's name. */
  private final Map<String, Boolean> serviceWorksByLab = new HashMap<>();

  LessonScorer(LessonRunFactory runs) {
    this.runs = runs;
  }

  LessonResult score(LessonMethod test, RunOptions options, Schedule schedule) {
    List<SeedRun> finishedRuns = new ArrayList<>();
    boolean worked = false;
    boolean isLost = false;
    boolean isUnsafe = false;
    // The index of the run that the report shows, which is the shortest failing one.
    int shown = NO_RUN;
    for (long seed : options.seedsOf(test)) {
      if (shown != NO_RUN && schedule.givesUp()) {
        break;
      }
      MeasuredRun measured = schedule.run(seed);
      worked |= measured.serviceWorked();
      SeedRun run = measured.run();
      if (finishedRuns.isEmpty() && run.passed() && !options.debugged()) {
        run = DeterminismCheck.check(runs, test, run);
      }
      run = checkSoloReplay(run);
      finishedRuns.add(run);
      int unshown = finishedRuns.size() - 1;
      if (!run.passed() && (shown == NO_RUN || run.events() < finishedRuns.get(shown).events())) {
        int latest = unshown;
        unshown = shown;
        shown = latest;
      }
      if (unshown != NO_RUN && !options.keepTraces()) {
        // The events of a thousand other runs would fill the memory.
        finishedRuns.set(unshown, finishedRuns.get(unshown).withoutEvents());
      }
      LessonResult ofSeed = new LessonResult(test, List.of(run));
      isLost |= ofSeed.isLost();
      isUnsafe |= !ofSeed.safetyViolations().isEmpty();
      boolean isLastSeed =
          measured.randomized() || run.failure().filter(LessonScorer::needsNoOtherSeed).isPresent();
      if (isLost && (isLastSeed || (isUnsafe && schedule.endsOnceUnsafe()))) {
        break;
      }
    }
    LessonResult result = new LessonResult(test, finishedRuns);
    if (options.debugged()) {
      return result;
    }
    InstalledLab lab = test.lab();
    if (lab != null
        && result.passed()
        && !worked
        && !serviceWorksByLab.computeIfAbsent(lab.name(), _ -> serviceWorks(lab))) {
      return new LessonResult(
          test, finishedRuns.stream().map(run -> run.with(SERVICE_DOES_NOTHING)).toList());
    }
    // A failure that can't be reproduced costs the partial credit.
    return result.isLost()
        ? result
        : result.withFirstFailure(run -> DeterminismCheck.check(runs, test, run));
  }

  private static boolean needsNoOtherSeed(Finding failure) {
    return failure.violatesAny(ONE_SEED_IS_ENOUGH)
        || failure.hasCause(Cause.TOO_MANY_WAIT)
        || failure.hasAnyCause(StuckTaskException.CAUSES);
  }

  /** True if the first seed of any of the lab's tests shows that the service works. */
  private boolean serviceWorks(InstalledLab lab) {
    for (LessonMethod test : LessonMethod.of(lab)) {
      if (runs.quietly(() -> ShortcutRunner.runConfirmed(runs, test, 1)).serviceWorked()) {
        return true;
      }
    }
    return false;
  }

  /** Fails a passing run if a peer behaves differently when it is replayed without the others. */
  private SeedRun checkSoloReplay(SeedRun run) {
    if (!run.passed()) {
      return run;
    }
    return runs.factory()
        .replayAlone()
        .map(difference -> run.with(SoloReplayViolation.finding(run.trace(), difference)))
        .orElse(run);
  }
}
