package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import paxoslab.topology.ActiveFaults;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Proposers;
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

  private NodeActions(Timeline run) {
    this.run = run;
  }

  static List<Action> find(Timeline run) {
    NodeActions nodes = new NodeActions(run);
    List<Action> actions = new ArrayList<>();
    for (int i = 0; i < run.size(); i++) {
      if (i == 0 && run.event(i) instanceof TraceEvent.Partition) {
        continue; // The first caption describes an initial partition.
      } else if (isFault(run.event(i)) || run.event(i) instanceof TraceEvent.Note) {
        actions.add(Action.at(Action.Kind.FAULT, i, run));
      } else if (nodes.isChange(i)) {
        actions.add(Action.at(Action.Kind.CHANGE, i, run));
      }
    }
    return actions;
  }

  static boolean isFault(TraceEvent event) {
    return Origins.isCrashOrRestart(event) || ActiveFaults.isNetworkEvent(event);
  }

  private boolean isChange(int index) {
    TraceEvent event = run.event(index);
    if (Operations.isCallOrResult(event) || event instanceof TraceEvent.Call) {
      return true;
    } else if (event instanceof TraceEvent.Result result && result.isChosen()) {
      // A peer may have to learn a value again after a crash.
      return !Objects.equals(
          result.value(), Acceptors.of(run).at(index - 1, result.seq(), result.peer()).chosen());
    } else if (event instanceof TraceEvent.Result result) {
      return ForgettingTracker.isMinAboveZero(result)
          && result.number() != ForgettingTracker.of(run).min(index - 1, result.peer());
    }
    return !run.isPaxos()
        && run.lane(index) >= 0
        && (beginsToLead(index, run) || stepsDown(index, run) || changesLog(index));
  }

  /** True for a start of a forgotten instance, after which the peer sends nothing for it. */
  static boolean ignoresStart(int index, Timeline run) {
    return run.event(index) instanceof TraceEvent.Call start
        && start.op().equals("start")
        && start.seq() < ForgettingTracker.of(run).min(index, start.peer())
        && Proposers.of(run).staysSilentAfter(index)
        && run.trace().failure().filter(violation -> violation.peer() == start.peer()).isEmpty();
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
