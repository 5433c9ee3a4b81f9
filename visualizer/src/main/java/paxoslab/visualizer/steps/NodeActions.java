package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.List;
import paxoslab.topology.ActiveFaults;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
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
      } else if (nodes.leavesNetworkAsItIs(i)) {
        continue;
      } else if (run.event(i) instanceof TraceEvent.Caption && !run.isPaxosAlone()) {
        continue; // Its lanes would be empty, so it appears on the next step's page.
      } else if (isFault(run.event(i)) || run.event(i) instanceof TraceEvent.Note) {
        actions.add(Action.at(Action.Kind.FAULT, i, run));
      } else if (nodes.isChange(i)) {
        actions.add(Action.at(Action.Kind.CHANGE, i, run));
      }
    }
    return actions;
  }

  private boolean leavesNetworkAsItIs(int index) {
    return run.event(index) instanceof TraceEvent.Partition
        ? Cut.after(index - 1, run).equals(Cut.after(index, run))
        : run.isPaxosAlone()
            && ActiveFaults.concernsWholeNetwork(run.event(index))
            && !run.faultsAfter(index - 1).hasNetworkFault();
  }

  static boolean isFault(TraceEvent event) {
    return Origins.isCrashOrRestart(event) || ActiveFaults.isNetworkEvent(event);
  }

  private boolean isChange(int index) {
    TraceEvent event = run.event(index);
    if (event instanceof TraceEvent.Call
        || event instanceof TraceEvent.Return
        || Acceptors.of(run).learns(index)) {
      return true;
    } else if (event instanceof TraceEvent.Result) {
      return event instanceof TraceEvent.MinIs min
          && min.number() > 0
          && min.number() != ForgettingTracker.of(run).min(index - 1, min.peer());
    }
    return !run.isPaxos()
        && run.lane(index) >= 0
        && (beginsToLead(index, run) || stepsDown(index, run) || changesLog(index));
  }

  /** What a call of start means to its peer. Only the first is a proposal. */
  enum Start {
    FIRST,
    REPEATED,
    ALREADY_LEARNED,
    /** The instance is forgotten, and the peer sends nothing for it. */
    IGNORED
  }

  static Start start(int index, Timeline run) {
    int lane = run.lane(index);
    int instance = run.matter().instance(index);
    if (instance < ForgettingTracker.of(run).min(index, lane)) {
      boolean isIgnored =
          Proposers.of(run).staysSilentAfter(index)
              && run.trace().failure().filter(violation -> violation.peer() == lane).isEmpty();
      return isIgnored ? Start.IGNORED : Start.FIRST;
    } else if (Acceptors.of(run).at(index, instance, lane).chosen() != null) {
      return Start.ALREADY_LEARNED;
    }
    return Proposers.of(run).ownValues(index).isEmpty() ? Start.FIRST : Start.REPEATED;
  }

  /** 1, 0 or -1 if a result of min() is higher than its peer's previous one, equal or lower. */
  static int directionOfMin(int index, Timeline run) {
    ForgettingTracker tracker = ForgettingTracker.of(run);
    int lane = run.lane(index);
    return Integer.compare(tracker.min(index, lane), tracker.min(index - 1, lane));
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
