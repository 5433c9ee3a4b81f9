package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * Finds the actions of a run that aren't messages: faults, calls, results and changes of state. A
 * result that only repeats an earlier one, as when a test polls, is left out.
 */
final class NodeActions {
  private final Timeline run;
  private final boolean hidesPaxos;

  /** Identifies the results that already have an action. */
  private final Set<List<Object>> reported = new HashSet<>();

  private NodeActions(Timeline run, PaxosVisibility paxos) {
    this.run = run;
    this.hidesPaxos = paxos == PaxosVisibility.HIDDEN;
  }

  static List<Action> find(Timeline run, PaxosVisibility paxos) {
    NodeActions nodes = new NodeActions(run, paxos);
    List<Action> actions = new ArrayList<>();
    for (int i = 0; i < run.size(); i++) {
      if (i == 0 && run.event(i) instanceof TraceEvent.Partition) {
        continue; // The replay's opening step describes an initial partition.
      } else if (isFault(run.event(i)) || run.event(i) instanceof TraceEvent.Note) {
        actions.add(Action.at(Action.Kind.FAULT, i, run));
      } else if (nodes.isChange(i)) {
        actions.add(Action.at(Action.Kind.CHANGE, i, run));
      }
    }
    return actions;
  }

  static boolean isFault(TraceEvent event) {
    return Origins.isCrashOrRestart(event)
        || event instanceof TraceEvent.Partition
        || event instanceof TraceEvent.Heal
        || event instanceof TraceEvent.Deaf;
  }

  private boolean isChange(int index) {
    TraceEvent event = run.event(index);
    if (Operations.isCallOrResult(event)) {
      return true;
    } else if (event instanceof TraceEvent.Call call) {
      // A proposal changes nothing at a peer that knows the decision.
      boolean decided = Acceptors.of(run).at(index, call.seq(), call.peer()).chosen() != null;
      return !hidesPaxos && !(decided && call.op().equals("start"));
    } else if (event instanceof TraceEvent.Result result && result.isChosen()) {
      // While Paxos is hidden, only the first server of a group to learn a value is mentioned.
      // A value that is chosen again matters only if it is a client's operation.
      int seq = Operations.of(run).encodedIn(result.value()).isEmpty() ? -1 : result.seq();
      return reported.add(
          hidesPaxos
              ? Arrays.asList(run.group(result.peer()), seq, result.value())
              : Arrays.asList(result.peer(), result.seq(), result.value()));
    } else if (event instanceof TraceEvent.Result result) {
      return !hidesPaxos
          && ForgettingTracker.isMinAboveZero(result)
          && reported.add(List.of(result.peer(), result.number()));
    }
    return !run.isPaxos()
        && run.lane(index) >= 0
        && (beginsToLead(index, run) || stepsDown(index, run) || changesLog(index));
  }

  static boolean beginsToLead(int index, Timeline run) {
    Roles.Role role = Roles.of(run).at(index, run.lane(index));
    return role.leads() && !role.equals(Roles.of(run).at(index - 1, run.lane(index)));
  }

  static boolean stepsDown(int index, Timeline run) {
    Roles roles = Roles.of(run);
    return roles.at(index - 1, run.lane(index)).leads()
        && !roles.at(index, run.lane(index)).leads();
  }

  /**
   * True for a notable change of a log. The messages already show appends and a follower's commits.
   */
  private boolean changesLog(int index) {
    int lane = run.lane(index);
    return switch (ServerTable.of(run).log().updateAt(index, lane).action()) {
      case COMMITS -> Roles.of(run).at(index, lane).leads();
      case REPLACES, SNAPSHOTS, LOSES -> true;
      case NONE, ADDS -> false;
    };
  }
}
