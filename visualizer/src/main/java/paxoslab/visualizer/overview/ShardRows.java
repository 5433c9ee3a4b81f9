package paxoslab.visualizer.overview;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import paxoslab.trace.Header;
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
      rows.add(
          new OverviewRow(
              history.groups().get(group).name(), -1, holdings(group, history, run), List.of()));
    }
    for (Header.Group group : history.groups()) {
      List<RowItem> replies =
          IntStream.range(0, run.size())
              .filter(index -> run.answersClient(index) && group.nodes().contains(run.lane(index)))
              .mapToObj(index -> NodeRows.reply(index, run))
              .toList();
      rows.add(new OverviewRow(group.name() + " replies", -1, replies, List.of()));
    }
    rows.removeIf(row -> row.items().isEmpty());
    return rows;
  }

  private static List<RowItem> holdings(int group, ShardHistory history, Timeline run) {
    Set<Integer> held = new TreeSet<>();
    if (group == history.initialOwner()) {
      IntStream.range(0, history.declaration().count()).forEach(held::add);
    }
    NavigableMap<Integer, List<Integer>> heldFrom = new TreeMap<>(Map.of(0, List.copyOf(held)));
    for (ShardHistory.Move move : history.moves()) {
      boolean changes =
          move.to() == group ? held.addAll(move.shards()) : held.removeAll(move.shards());
      if (changes && move.arrives() < run.size()) {
        heldFrom.put(move.arrives(), List.copyOf(held));
      }
    }
    List<RowItem> bars = new ArrayList<>();
    heldFrom.forEach(
        (start, shards) -> {
          if (!shards.isEmpty()) {
            int end = Objects.requireNonNullElse(heldFrom.higherKey(start), run.size() - 1);
            String numbers = Wording.ranges(shards);
            bars.add(
                RowItem.period(
                    RowItem.Kind.HELD,
                    start,
                    end,
                    history.describe(shards),
                    numbers,
                    numbers.replace(" ", ""),
                    "…"));
          }
        });
    return bars;
  }
}
