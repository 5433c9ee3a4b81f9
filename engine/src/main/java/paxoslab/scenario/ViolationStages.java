package paxoslab.scenario;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.check.restart.CrashExplainer;
import paxoslab.lab.InstalledLab;
import paxoslab.localize.RunInspector;
import paxoslab.rules.Cause;
import paxoslab.sim.World;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/**
 * The stages that may replace a violation between its detection and the report, in their order. A
 * test often fails only at a symptom, such as a missed deadline, and each stage looks for something
 * that is closer to the bug. A stage that finds nothing keeps the violation.
 *
 * <p>A check may already name a cause in the violation that it reports; those stages are part of
 * the check. The runner's checks of whole runs, such as that for determinism, only add a violation,
 * and shrinking makes a new run, which passes through all stages again.
 */
public final class ViolationStages {
  /** The searches that need further runs. Each returns the trace with its failure replaced. */
  public interface Replays {
    Trace addCause(Trace trace);

    Trace addBlamedLine(Trace trace);

    Trace addCopiedValues(Trace trace);
  }

  private final Supervisor supervisor;
  private final World world;
  private final RunInspector inspector;
  private final @Nullable InstalledLab lab;

  ViolationStages(
      Supervisor supervisor, World world, RunInspector inspector, @Nullable InstalledLab lab) {
    this.supervisor = supervisor;
    this.world = world;
    this.inspector = inspector;
    this.lab = lab;
  }

  // ---- 1. At the violation, while the tasks still show where they wait. One of these applies.

  /** Too many waiting tasks are often the fault of the node that sends the requests. */
  Finding atFault(Finding fault) {
    boolean tooManyWait = fault.hasCause(Cause.TOO_MANY_WAIT);
    return tooManyWait ? inspector.explainTaskLimit(fault) : fault;
  }

  /** An exceeded budget may have a known cause, such as a flood of requests. */
  Finding atExpectation(Finding failed) {
    return inspector.explain(failed);
  }

  /** The test's own assertion can't be judged once a rule that the test only notes is violated. */
  static Finding atAssertion(Finding failed, List<Finding> notedViolations) {
    return notedViolations.isEmpty() ? failed : notedViolations.getFirst();
  }

  /**
   * A stall has an obstacle, such as a task that waits forever or proposers that duel.
   *
   * @param floodedSince the event at which the wait began if it had too many events; else NONE
   */
  Finding atStall(Finding late, WaitCondition awaited, int floodedSince) {
    return inspector.explain(late, awaited.instance(), awaited.node(), floodedSince);
  }

  /**
   * A deadline may be missed because a restarted node has lost a write. Follows {@link #atStall}.
   */
  Finding atDeadline(Finding late) {
    List<TraceEvent> events = supervisor.events();
    boolean restarts = events.stream().anyMatch(TraceEvent.Restart.class::isInstance);
    return restarts ? CrashExplainer.explain(late, supervisor.header(), events) : late;
  }

  // ---- 2. When the violation has ended the test, while the nodes can still run code.

  /** A server that has restored a faulty snapshot fails much later, in correct code. */
  public Finding afterTest(Finding failure) {
    return new TwinCheck(world, supervisor).causeOf(failure);
  }

  // ---- 3. When the run is complete. These get the warnings too.

  public List<Finding> afterRun(List<Finding> findings) {
    // A lab's invariant may name the action that led to a wrong result or a stall.
    List<Finding> causes =
        lab == null ? findings : lab.withCauses(findings, supervisor.header(), supervisor.events());
    // The rest comes later, so that it can't affect which invariant explains a failure.
    return causes.stream()
        // A failed expectation has no evidence but the event that the test last looked at.
        .map(finding -> supervisor.lastRead().addEvidenceTo(finding, world))
        // No event shows what the tasks of a stalled run wait for.
        .map(this::withTasks)
        .toList();
  }

  private Finding withTasks(Finding finding) {
    if (supervisor.isStallSkipped()) {
      return finding;
    }
    WaitCondition missed = supervisor.missedCondition();
    return missed == null
        ? inspector.withTasks(finding, TraceEvent.NONE, TraceEvent.NONE)
        : inspector.withTasks(finding, missed.instance(), missed.node());
  }

  // ---- 4. After the verdict, so these may depend on a budget, but can't change the points.

  public static Trace afterVerdict(Trace failed, Replays replays) {
    // Replaying a node with an input omitted or a line changed can prove the cause.
    Trace withCause = replays.addCause(failed);
    // A lab's invariant blames a step, and only a replay shows which lines ran in it.
    Trace withLine = replays.addBlamedLine(withCause);
    // == on copied values can cause anything. It is last, because another line removes its notes.
    return replays.addCopiedValues(withLine);
  }
}
