package paxoslab.visualizer.overview;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import paxoslab.trace.Header;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.ShardAssignments;
import paxoslab.visualizer.playback.state.ShardHistory;

/**
 * Builds the rows of a sharded service: the assignments and each group's shards over time, and then
 * its dropped replies to clients. Empty rows are left out.
 */
final class ShardRows {
  private ShardRows() {}

  static List<OverviewRow> of(Timeline run) {
    ShardHistory history = ShardHistory.ofGroups(run);
    List<OverviewRow> rows = new ArrayList<>();
    rows.add(new OverviewRow(RowItem.Kind.ASSIGNED.legend, -1, assignments(run), List.of()));
    for (int group = 0; group < history.groups().size(); group++) {
      String title = GroupLanes.titleOf(history.groups().get(group), run);
      rows.add(new OverviewRow(title, -1, holdings(group, history, run), List.of()));
    }
    for (Header.Group group : history.groups()) {
      List<RowItem> replies =
          IntStream.range(0, run.size())
              .filter(index -> run.answersClient(index) && group.nodes().contains(run.lane(index)))
              .mapToObj(index -> NodeRows.reply(index, run))
              .filter(reply -> reply.kind() == RowItem.Kind.DROPPED_REPLY)
              .toList();
      rows.add(
          new OverviewRow(GroupLanes.titleOf(group, run) + " replies", -1, replies, List.of()));
    }
    rows.removeIf(row -> row.items().isEmpty());
    return rows;
  }

  private static List<RowItem> assignments(Timeline run) {
    List<ShardAssignments.Assignment> all = ShardAssignments.of(run).all();
    List<RowItem> bars = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      ShardAssignments.Assignment assignment = all.get(i);
      int end = i + 1 < all.size() ? all.get(i + 1).event() : run.size() - 1;
      String shards = Wording.ranges(assignment.changed());
      String change = " to " + String.join(", ", assignment.receivers());
      bars.add(
          RowItem.period(
              RowItem.Kind.ASSIGNED,
              assignment.event(),
              end,
              ShardHistory.ofGroups(run).describe(assignment.changed()) + change,
              shards + change,
              change.strip()));
    }
    return bars;
  }

  private static List<RowItem> holdings(int group, ShardHistory history, Timeline run) {
    List<RowItem> bars = new ArrayList<>();
    for (ShardHistory.Holding holding : history.holdings(group)) {
      String numbers = Wording.ranges(holding.shards());
      bars.add(
          RowItem.period(
              RowItem.Kind.HELD,
              holding.start(),
              Math.min(holding.end(), run.size() - 1),
              history.describe(holding.shards()),
              numbers,
              numbers.replace(" ", ""),
              "…"));
    }
    return bars;
  }
}
