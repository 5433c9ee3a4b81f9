package paxoslab.visualizer.chapters;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Campaign;
import paxoslab.visualizer.playback.state.Campaigns;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardAssignments;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.TimelineOperation;

/** Collects a run's {@link StateChange}s from the models of its state. */
final class StateChangeFinder {
  private final Timeline run;
  private final List<StateChange> changes = new ArrayList<>();

  /** By position, the event at which its value is first chosen. */
  private final NavigableMap<Integer, Integer> chosenAt = new TreeMap<>();

  private StateChangeFinder(Timeline run) {
    this.run = run;
  }

  /** The changes in the order of their events. */
  static List<StateChange> find(Timeline run, List<FaultPeriod> faults) {
    StateChangeFinder finder = new StateChangeFinder(run);
    finder.addFaults(faults);
    finder.addOperations();
    if (GroupLanes.areUsed(run)) {
      // Each group has its own log and leader, which are details of a sharded service.
      finder.addMoves();
    } else {
      finder.addLeaders();
      finder.addLogChanges(faults);
    }
    finder.changes.sort(Comparator.comparingInt(StateChange::event));
    return finder.changes;
  }

  private void addFaults(List<FaultPeriod> faults) {
    for (FaultPeriod period : faults) {
      changes.add(new StateChange.FaultBegun(period.start(), period.fault()));
      if (period.end() < run.size()) {
        changes.add(new StateChange.FaultEnded(period.end(), period.fault()));
      }
    }
  }

  private void addOperations() {
    for (TimelineOperation operation : Operations.of(run).all()) {
      if (!operation.isPending()) {
        changes.add(new StateChange.Completed(operation.result(), operation));
      }
    }
  }

  private void addMoves() {
    for (ShardAssignments.Assignment assignment : ShardAssignments.of(run).all()) {
      changes.add(new StateChange.Assigned(assignment.event(), assignment));
    }
    for (ShardHistory.Move move : ShardHistory.ofGroups(run).moves()) {
      if (move.arrives() < run.size() && move.from() != move.to()) {
        changes.add(new StateChange.Moved(move.arrives(), move));
      }
    }
  }

  private void addLeaders() {
    Roles roles = Roles.of(run);
    Set<List<Integer>> leaderships = new HashSet<>();
    for (int event : roles.leadershipStarts(run).toArray()) {
      int server = run.lane(event);
      Roles.Role role = roles.at(event, server);
      if (leaderships.add(List.of(server, role.epoch()))) {
        changes.add(new StateChange.Elected(event, server, role));
      }
    }
  }

  private void addLogChanges(List<FaultPeriod> faults) {
    if (Protocol.of(run).logTerms().isEmpty() || run.trace().header().groups().size() > 1) {
      return;
    }
    findPaxosChoices();
    addLabLogChanges();
    chosenAt.forEach((position, event) -> changes.add(new StateChange.Chosen(event, position)));
    List<StateChange.CaughtUp> catchUps = new CatchUpFinder(run, chosenAt).find(faults);
    // A snapshot that a server is given isn't one that it makes.
    Set<Integer> installs = catchUps.stream().map(StateChange::event).collect(Collectors.toSet());
    changes.removeIf(
        change -> change instanceof StateChange.Compacted && installs.contains(change.event()));
    changes.addAll(catchUps);
    addPreemptions();
    addForgetting();
  }

  /** A peer that learns a value proves that it is chosen, even if some votes are unseen. */
  private void findPaxosChoices() {
    Votes.of(run)
        .choices()
        .forEach((event, majority) -> chosenAt.merge(majority.instance(), event, Math::min));
    Acceptors acceptors = Acceptors.of(run);
    IntStream.range(0, run.size())
        .filter(acceptors::learns)
        .forEach(event -> chosenAt.merge(acceptors.instance(event), event, Math::min));
  }

  /** In a lab's own protocol, a position counts from when the first server knows it to be final. */
  private void addLabLogChanges() {
    ServerTable table = ServerTable.ofReplication(run);
    if (run.isPaxos() || table.log().isEmpty()) {
      return;
    }
    Protocol protocol = Protocol.of(run);
    BitSet chosen = new BitSet();
    for (int event : table.changes().stream().toArray()) {
      int server = run.lane(event);
      if (server < 0 || run.isClient(server)) {
        continue;
      }
      int length = protocol.logLength(event, server);
      for (int position = chosen.nextClearBit(0);
          position < length;
          position = chosen.nextClearBit(position + 1)) {
        if (protocol.logCell(event, server, position).decided()) {
          chosen.set(position);
          chosenAt.put(position, event);
        }
      }
      if (extendsSnapshot(event, server, run)) {
        changes.add(new StateChange.Compacted(event, server));
      } else if (!table.log().hasSlots()
          && table.log().updateAt(event, server).action() == LogHistory.Action.REPLACES) {
        changes.add(new StateChange.Overwritten(event, server));
      }
    }
  }

  static boolean extendsSnapshot(int event, int server, Timeline run) {
    Protocol protocol = Protocol.of(run);
    return protocol.snapshotLength(event, server) > protocol.snapshotLength(event - 1, server);
  }

  private void addPreemptions() {
    for (Campaigns.Preemption preemption : Campaigns.of(run).preemptions()) {
      Campaign loser = preemption.loser();
      // Once a value is chosen, the proposers only find that out. A scripted one has no aim, and
      // a rival that is down has only left its promises behind.
      if (preemption.index() < chosenAt.getOrDefault(loser.instance(), run.size())
          && !run.isScripted(preemption.index(), loser.proposer())
          && !run.faultsAfter(preemption.index()).isDown(preemption.rival())) {
        changes.add(
            new StateChange.Preempted(
                preemption.index(), loser.proposer(), preemption.rival(), loser.instance()));
      }
    }
  }

  private void addForgetting() {
    ForgettingTracker tracker = ForgettingTracker.of(run);
    int forgottenByAll = 0;
    for (int event : run.where(ForgettingTracker::isMinAboveZero).stream().toArray()) {
      int lowestMin =
          run.peerLanes().stream().mapToInt(peer -> tracker.min(event, peer)).min().orElse(0);
      if (lowestMin > forgottenByAll) {
        forgottenByAll = lowestMin;
        changes.add(new StateChange.Forgotten(event, lowestMin));
      }
    }
  }
}
