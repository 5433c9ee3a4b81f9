package paxoslab.visualizer.chapters;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import paxoslab.topology.ActiveFaults;
import paxoslab.topology.InjectedFault;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Timeline;

/** Words a partition by the nodes that it cuts off from most servers. */
final class PartitionSides {
  private final Timeline run;

  /** The sides, from the one with the most servers to those with clients only. */
  private final List<List<Integer>> sides;

  PartitionSides(InjectedFault.CutLinks partition, Timeline run) {
    this.run = run;
    ActiveFaults atStart = run.faultsAfter(run.startOf(partition));
    ActiveFaults atEnd = run.faultsAfter(run.endOf(partition) - 1);
    List<List<Integer>> all = Cut.of(partition, run).allSides(run);
    // A side whose servers are down all along is no part of the network.
    List<List<Integer>> live =
        all.stream()
            .filter(side ->
                !side.stream()
                    .allMatch(node ->
                        atStart.isDown(node) && atStart.crashOf(node).equals(atEnd.crashOf(node))))
            .toList();
    this.sides =
        (live.size() < 2 ? all : live)
            .stream().sorted(Comparator.comparingInt(side -> -serversOf(side).size())).toList();
  }

  /** Names the smaller side, or the clients if they alone are cut off. */
  String describe() {
    long withServers = sides.stream().filter(side -> !serversOf(side).isEmpty()).count();
    if (!hasMainSide()) {
      return withServers == 2
          ? "the network is split in half"
          : "the network is split into " + withServers + " parts";
    }
    List<Integer> named = withServers == 2 ? serversOf(sides.get(1)) : cutOff();
    if (named.isEmpty()) {
      return "the network is cut";
    }
    List<Integer> clients = withServers == 2 ? without(sides.get(1), named) : List.of();
    return clause(
        named, clients.isEmpty() ? "cut off" : "cut off with " + NodeNames.of(clients, run));
  }

  /** What it changes, if it replaces a partition and keeps some of its nodes cut off. */
  Optional<String> describeChangeFrom(PartitionSides earlier) {
    if (!hasMainSide() || !earlier.hasMainSide()) {
      return Optional.empty();
    }
    List<Integer> added = without(cutOff(), earlier.cutOff());
    List<Integer> back = without(earlier.cutOff(), cutOff());
    if (added.equals(cutOff()) || added.isEmpty() == back.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(back.isEmpty() ? clause(added, "cut off too") : clause(back, "reconnected"));
  }

  private boolean hasMainSide() {
    List<Integer> sizes =
        sides.stream().map(side -> serversOf(side).size()).filter(size -> size > 0).toList();
    return sizes.size() < 2 || (sizes.size() == 2 && sizes.getFirst() > sizes.getLast());
  }

  private List<Integer> cutOff() {
    return sides.stream().skip(1).flatMap(List::stream).sorted().toList();
  }

  private List<Integer> serversOf(List<Integer> nodes) {
    return nodes.stream().filter(node -> !run.isClient(node)).sorted().toList();
  }

  private static List<Integer> without(List<Integer> nodes, List<Integer> others) {
    return nodes.stream().filter(node -> !others.contains(node)).toList();
  }

  /** Of servers and clients together, the servers are named. */
  private String clause(List<Integer> nodes, String state) {
    List<Integer> named = serversOf(nodes).isEmpty() ? nodes : serversOf(nodes);
    return run.group(named.getFirst())
            .filter(group -> group.nodes().equals(named) && named.size() > 1)
            .map(group -> GroupLanes.titleOf(group, run) + " is ")
            .orElseGet(() -> NodeNames.of(named, run) + (named.size() == 1 ? " is " : " are "))
        + state;
  }
}
