package paxoslab.localize;

import java.util.List;
import java.util.Optional;
import paxoslab.check.store.StoreFacts;
import paxoslab.host.Host;
import paxoslab.host.LostHostException;
import paxoslab.rules.HostRules;
import paxoslab.sim.World;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;

/**
 * Finds the cause of a liveness failure while the run's nodes still exist, so that their tasks show
 * where they wait.
 */
public final class RunInspector {
  private final RunState state;

  /** Inspects a paused run, with its events and violations so far. */
  public RunInspector(
      Header header,
      List<TraceEvent> events,
      List<Finding> findings,
      List<Host> hosts,
      World world) {
    this.state = new RunState(header, events, findings, hosts, world);
  }

  /** Returns a failed expectation, with its cause if the run shows one. */
  public Finding explain(Finding failed) {
    return explain(failed, TraceEvent.NONE, TraceEvent.NONE, TraceEvent.NONE);
  }

  /**
   * Returns a missed deadline, with its cause if the run shows one.
   *
   * @param instance the instance that the test waited for, or NONE
   * @param node the node that it waited for, or NONE
   * @param floodedSince the event at which the wait began if it had too many events; else NONE
   */
  public Finding explain(Finding missedDeadline, int instance, int node, int floodedSince) {
    Finding explained =
        CauseRanking.explain(new StoppedRun(missedDeadline, state, instance, node, floodedSince));
    // Other clients may wait too, so the evidence must identify this client's call.
    if (!explained.evidence().isEmpty() || explained.kind() != Finding.Kind.PROGRESS) {
      return explained;
    }
    return state
        .operationOf(node)
        .map(operation -> explained.shownBy(operation.evidence(), explained.where()))
        .orElse(explained);
  }

  /**
   * If the violation is a lack of progress, adds what the relevant tasks wait for, and in a store
   * what its log proves. The instance and the node are those that the test waited for, or NONE.
   */
  public Finding withTasks(Finding finding, int instance, int node) {
    Finding withTasks;
    try {
      withTasks =
          StallReport.isStall(finding)
              ? new StallReport(finding, state, instance, node).explain()
              : finding;
    } catch (LostHostException e) {
      withTasks = finding.followedByAside("Its tasks are unknown: " + e.getMessage());
    }
    return StoreFacts.addTo(withTasks, state.header(), state.events(), node);
  }

  /** The violation of a run that has too many events. */
  public Finding eventLimitViolation() {
    return CauseRanking.eventLimitViolation(state, BusiestNode.find(state.countedEventsFrom(0)));
  }

  /** The violation of a run in which too many tasks wait, blaming the node that caused them. */
  public Finding explainTaskLimit(Finding violation) {
    return TaskLimitExplainer.explain(violation, state);
  }

  /** Detects a handler that waits for a future that nothing will complete. */
  public Optional<Finding> findDeadlock() {
    return state.findStuckTask().filter(stuck -> stuck.violates(HostRules.HANDLER_DEADLOCK));
  }
}
