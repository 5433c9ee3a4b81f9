package paxoslab.runner;

/**
 * A finished run, with observations that its trace doesn't record.
 *
 * @param longSleepNoticed true if lengthening an idle task's sleep may have changed the run
 * @param worked true if the run showed that a lab's service does something
 * @param randomized true if the test generates a different scenario for each seed
 */
record MeasuredRun(SeedRun run, boolean longSleepNoticed, boolean worked, boolean randomized) {
  MeasuredRun with(SeedRun updatedRun) {
    return new MeasuredRun(updatedRun, longSleepNoticed, worked, randomized);
  }
}
