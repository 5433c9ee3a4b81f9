package paxoslab.runner;

import java.util.List;
import paxoslab.host.ClassCopy;
import paxoslab.host.Stimulus;
import paxoslab.localize.ReplayableTest;
import paxoslab.localize.replay.ReplayableRun;
import paxoslab.sim.Choices;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;

/** Adapts a test and one seed to {@link ReplayableTest}, for locating the line of a bug. */
record SeededLesson(LessonRunFactory runs, Effort effort, LessonMethod lesson, long seed)
    implements ReplayableTest {
  @Override
  public int peers() {
    return lesson.under(seed).peers();
  }

  @Override
  public ReplayableRun recordedRun(Trace trace) {
    return runs.newReplay(lesson, seed, trace.choiceValues(), Integer.MAX_VALUE)
        .withEffortMeter(effort::chargeExplanation);
  }

  @Override
  public ReplayableRun seededRun() {
    return run(Integer.MAX_VALUE);
  }

  @Override
  public Outcome runMutated(int step, int maxEvents) {
    SeedRun run = run(maxEvents).runMutated(new Stimulus.Change(step));
    return new Outcome(run.failure().map(Finding::ruleId).orElse(null), run.events());
  }

  @Override
  public List<ReplayableTest> siblings() {
    return LessonMethod.in(List.of(lesson.method().getDeclaringClass())).stream()
        .filter(other -> !other.id().equals(lesson.id()))
        .<ReplayableTest>map(other -> new SeededLesson(runs, effort, other, seed))
        .toList();
  }

  private LessonRun run(int maxEvents) {
    return runs.create(lesson, seed, Choices.seeded(seed), maxEvents, ClassCopy.STOPPING);
  }
}
