package paxoslab.runner;

/**
 * A finished run of one test with one seed, together with observations that the runner needs and
 * that the trace doesn't record.
 *
 * @param serviceWorked true if the student's service did something useful, such as completing an
 *     operation. {@link LessonScorer} uses it to recognize a solution that passes only by doing
 *     nothing
 * @param randomized true if the test generates a different scenario for each seed
 * @param cost the {@link Effort} of all runs that this result took
 */
record MeasuredRun(SeedRun run, boolean serviceWorked, boolean randomized, long cost) {
  MeasuredRun withRun(SeedRun updatedRun) {
    return new MeasuredRun(updatedRun, serviceWorked, randomized, cost);
  }

  MeasuredRun withCostOf(MeasuredRun discarded) {
    return new MeasuredRun(run, serviceWorked, randomized, cost + discarded.cost);
  }
}
