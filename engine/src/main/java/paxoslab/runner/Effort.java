package paxoslab.runner;

import paxoslab.explore.Shrinker;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;

/**
 * Measures the work that one solution's failures have caused, so that the runner can limit it. The
 * unit is a Paxos event rather than a second, so a report is the same on every machine. A lab's
 * tests cost about 800,000 units.
 */
final class Effort {
  /** The approximate cost of one event in a lab other than Paxos. */
  private static final int LAB_EVENT_COST = 6;

  /** The cost of constructing a run's nodes. */
  private static final int STARTUP_COST = 200;

  /** The cost of a loop that runs until the simulator stops it as endless. */
  private static final int BUSY_LOOP_COST = 50_000;

  private static final int FILLED_MEMORY_COST = 300_000;

  /** The budget for failing runs, and separately for replays that explain a failure. */
  private static final int BUDGET = 150_000;

  final ExplanationBudget explanations;
  private long failureCost;
  private long explanationCost;

  Effort(ExplanationBudget explanations) {
    this.explanations = explanations;
  }

  /** The cost of a run with this number of events, or turns. */
  static long runCost(LessonMethod lesson, long events) {
    return (STARTUP_COST + events) * eventCost(lesson);
  }

  static int eventCost(LessonMethod lesson) {
    return lesson.lab() == null ? 1 : LAB_EVENT_COST;
  }

  static long runCost(LessonMethod lesson, SeedRun run) {
    boolean hadBusyLoop =
        run.failure().filter(failure -> failure.violates(HostRules.BUSY_LOOP)).isPresent();
    long events = Math.max(run.events(), Shrinker.replayCost(run.trace()));
    return runCost(lesson, events) + (hadBusyLoop ? BUSY_LOOP_COST : 0);
  }

  /**
   * The cost of a run's events, of the {@linkplain paxoslab.host.WorkMeter work} between them, and
   * of the collections that a full memory causes.
   */
  static long totalCost(LessonMethod lesson, SeedRun run, long work) {
    boolean filledMemory =
        run.failure().filter(failure -> failure.hasCause(Cause.MEMORY_FILLED)).isPresent();
    return runCost(lesson, run.events()) + work + (filledMemory ? FILLED_MEMORY_COST : 0);
  }

  void chargeFailure(long cost) {
    failureCost += cost;
  }

  void chargeExplanation(long cost) {
    explanationCost += cost;
    explanations.charge(cost);
  }

  /** The cost of all replays so far. */
  long explanationCost() {
    return explanationCost;
  }

  /** True once failing runs have used their budget, and should do only what grading needs. */
  boolean isFailureBudgetSpent() {
    return failureCost > BUDGET;
  }

  /** True once replays have used their budget, and should explain only failures shown in full. */
  boolean isExplanationBudgetSpent() {
    return explanationCost > BUDGET || explanations.isSpent();
  }
}
