package paxoslab.visualizer.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * Finds the rivals in a protocol such as Multi-Paxos, whose ballots are for the whole log: the
 * servers that lead, or ask to, at the same time. Where colours show terms, they already differ.
 */
record RivalLeaders(Timeline run) {
  private boolean hasColourlessBallots() {
    return Ring.groups(run).size() == 1
        && run.lab().isPresent()
        && ServerTable.ofReplication(run).log().hasSlots();
  }

  /** The rivals after an event, by their ballots, lowest first; empty unless there are several. */
  NavigableMap<Integer, Integer> byBallot(int index) {
    NavigableMap<Integer, Integer> rivals =
        hasColourlessBallots() && index >= 0 ? claimants(index) : new TreeMap<>();
    return rivals.size() > 1 ? rivals : new TreeMap<>();
  }

  private NavigableMap<Integer, Integer> claimants(int index) {
    NavigableMap<Integer, Integer> claimants = new TreeMap<>();
    for (int lane : run.peerLanes()) {
      Roles.Role role = Roles.of(run).at(index, lane);
      if (!run.faultsAfter(index).isDown(lane)
          && (role.leads() || Protocol.of(run).votes(index, lane).isPresent())) {
        claimants.put(role.epoch(), lane);
      }
    }
    return claimants;
  }

  /** By event, a headline for each server that gives up its claim for a rival's higher ballot. */
  Map<Integer, String> findPreemptions() {
    Map<Integer, String> headlines = new HashMap<>();
    Roles roles = Roles.of(run);
    for (int lane : hasColourlessBallots() ? run.peerLanes() : List.<Integer>of()) {
      for (int index : roles.changes(lane)) {
        Roles.Role before = roles.at(index - 1, lane);
        int ballot = roles.at(index, lane).epoch();
        NavigableMap<Integer, Integer> rivals =
            ballot > before.epoch() ? byBallot(index - 1) : new TreeMap<>();
        Integer rival = rivals.get(ballot);
        if (rival != null && rivals.containsValue(lane)) {
          String text = "%s preempts %s: its %s %d is above %d";
          headlines.put(
              index,
              text.formatted(
                  run.laneName(rival),
                  run.laneName(lane),
                  before.epochName(),
                  ballot,
                  before.epoch()));
        }
      }
    }
    return headlines;
  }
}
