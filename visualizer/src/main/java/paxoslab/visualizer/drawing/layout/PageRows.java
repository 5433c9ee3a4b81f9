package paxoslab.visualizer.drawing.layout;

import java.util.List;
import java.util.stream.IntStream;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.LaneOrder;
import paxoslab.visualizer.playback.Timeline;

/**
 * The rows of a page of steps, which are equally high.
 *
 * @param lanes the nodes that have a row, from the top
 * @param sharingClients the clients that are drawn on one row, which is that of the first; none if
 *     each has its own
 * @param hasGroupLanes true if the lane of a replica group's first server stands for all of them
 */
public record PageRows(List<Integer> lanes, List<Integer> sharingClients, boolean hasGroupLanes)
    implements LaneLayout {
  LaneOrder order(Timeline run) {
    List<Integer> nodes = IntStream.range(0, run.laneNames().size()).boxed().toList();
    return new LaneOrder(
        nodes.stream()
            .map(node -> lanes.contains(node) ? lanes.indexOf(node) : lanes.size() + node)
            .toList(),
        nodes.stream().map(node -> host(node, run)).toList());
  }

  private int host(int node, Timeline run) {
    if (sharingClients.contains(node)) {
      return sharingClients.getFirst();
    }
    return hasGroupLanes ? GroupLanes.laneOf(node, run) : node;
  }
}
