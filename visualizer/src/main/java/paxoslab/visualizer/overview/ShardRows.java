package paxoslab.visualizer.overview;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import paxoslab.trace.Header;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.ShardHistory;

/**
 * Builds the rows of a sharded service: each group's shards over time, and then its replies to
 * clients. Empty rows are left out.
 */
final class ShardRows {
  private ShardRows() {}

  static List<OverviewRow> of(Timeline run) {
    ShardHistory history = ShardHistory.ofGroups(run);
    List<OverviewRow> rows = new ArrayList<>();
    for (int group = 0; group < history.groups().size(); group++) {
      String title = GroupLanes.titleOf(history.groups().get(group), run);
      rows.add(new OverviewRow(title, -1, holdings(group, history, run), List.of()));
    }
    for (Header.Group group : history.groups()) {
      List<RowItem> replies =
          IntStream.range(0, run.size())
              .filter(index -> run.answersClient(index) && group.nodes().contains(run.lane(index)))
              .mapToObj(index -> NodeRows.reply(index, run))
              .toList();
      rows.add(
          new OverviewRow(GroupLanes.titleOf(group, run) + " replies", -1, replies, List.of()));
    }
    rows.removeIf(row -> row.items().isEmpty());
    return rows;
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
