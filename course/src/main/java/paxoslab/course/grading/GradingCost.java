package paxoslab.course.grading;

import paxoslab.course.rubric.LabPoints.PartPlan;
import paxoslab.report.Grader;
import paxoslab.report.GradingListener;
import paxoslab.runner.LessonResult;
import paxoslab.runner.RunOptions;
import paxoslab.solution.Solution;
import paxoslab.store.Part;

/**
 * Estimates what grading a solution costs, from the events of one run of each test. It reads no
 * clock, because the estimate may be made on a different machine from the grading.
 */
public final class GradingCost {
  /** Starting the grader's processes, and compiling the lab and the submission. */
  private static final double START_SECONDS = 9;

  /** An event of Paxos or its store, with the round trip to the peers' process. */
  private static final double EVENT_SECONDS = 60e-6;

  /** An event of another lab. The built-in labs need between 80 and 190 microseconds. */
  private static final double LAB_EVENT_SECONDS = 120e-6;

  private GradingCost() {}

  /** The CPU-seconds of all processes, for all seeds. */
  public static double seconds(GradingSettings settings, Solution solution) {
    Grader grader = new Grader(solution, new RunOptions(0, 1L, false));
    long events = 0;
    for (LessonResult result : grader.score(settings.lessons(), GradingListener.SILENT).results()) {
      for (PartPlan plan : settings.parts()) {
        if (plan.test().id().equals(result.lesson().id())) {
          events += (long) plan.test().seeds() * result.runs().getFirst().events();
        }
      }
    }
    return START_SECONDS
        + events * (settings.assignment() instanceof Part ? EVENT_SECONDS : LAB_EVENT_SECONDS);
  }
}
