package paxoslab.runner;

/** A run with measurements that its trace lacks; {@link LessonRun} explains them. */
record MeasuredRun(SeedRun run, boolean longSleepNoticed, boolean worked, boolean randomized) {
  MeasuredRun with(SeedRun same) {
    return new MeasuredRun(same, longSleepNoticed, worked, randomized);
  }
}
