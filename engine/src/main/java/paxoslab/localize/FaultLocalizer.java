package paxoslab.localize;

import paxoslab.localize.replay.FailedRun;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;

/**
 * Finds the line of the student's code behind a violation by replaying the run. Use one instance
 * for each solution, because its searches share a budget and a cache.
 */
public final class FaultLocalizer {
  private final Solution solution;
  private final RepairSearch repairs = new RepairSearch();

  public FaultLocalizer(Solution solution) {
    this.solution = solution;
  }

  /**
   * Returns the violation with its cause or line, if a replay proves one.
   *
   * @param finding a violation with a node and an event of the trace
   */
  public Finding explain(ReplayableTest test, Trace trace, Finding finding) {
    return CauseRanking.explain(failedRun(test, trace, finding));
  }

  /** Adds the line of the step that a lab's invariant blames, if a line matches the step's clue. */
  public Finding blame(ReplayableTest test, Trace trace, Finding finding) {
    return BlamedLineSearch.locate(failedRun(test, trace, finding), solution);
  }

  private FailedRun failedRun(ReplayableTest test, Trace trace, Finding finding) {
    return new FailedRun(
        () -> test.recordedRun(trace),
        trace,
        finding,
        found -> repairs.explain(test, trace, found));
  }
}
