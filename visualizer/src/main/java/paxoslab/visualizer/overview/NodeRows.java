package paxoslab.visualizer.overview;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import paxoslab.visualizer.chapters.ChapterText;
import paxoslab.visualizer.overview.RowItem.Kind;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * Builds a row for each server with its roles, and for each client that has operations. In a
 * sharded service, {@link ShardRows} replace those of the servers.
 */
final class NodeRows {
  private NodeRows() {}

  static List<OverviewRow> of(Timeline run, FaultPeriods faults) {
    Map<Integer, List<RowItem>> itemsByLane = new TreeMap<>();
    boolean hasGroups = GroupLanes.areUsed(run);
    if (!hasGroups) {
      for (int lane : run.peerLanes()) {
        itemsByLane.put(lane, roles(run, lane));
      }
    }
    for (TimelineOperation operation : Operations.of(run).all()) {
      itemsByLane
          .computeIfAbsent(operation.client(), _ -> new ArrayList<>())
          .add(bar(operation, run));
    }
    if (!hasGroups && Roles.of(run).epochName().isEmpty()) {
      // Where there are no roles, the replies show which server does the work.
      for (int index = 0; index < run.size(); index++) {
        if (run.answersClient(index)) {
          itemsByLane
              .computeIfAbsent(run.lane(index), _ -> new ArrayList<>())
              .add(reply(index, run));
        }
      }
    }
    List<OverviewRow> rows = new ArrayList<>(hasGroups ? ShardRows.of(run) : List.of());
    itemsByLane.forEach((lane, items) -> {
      items.addAll(faults.ofNode(lane));
      rows.add(new OverviewRow(run.laneName(lane), -1, items, List.of()));
    });
    return rows;
  }

  static RowItem reply(int index, Timeline run) {
    return RowItem.moment(isDropped(index, run) ? Kind.DROPPED_REPLY : Kind.REPLY, index);
  }

  private static boolean isDropped(int reply, Timeline run) {
    List<Arrow> copies = run.arrows().leaving(reply).toList();
    return copies.stream().noneMatch(Arrow::isHeard)
        && copies.stream().anyMatch(copy -> copy.end() >= 0);
  }

  private static RowItem bar(TimelineOperation operation, Timeline run) {
    String call = operation.text(Wording.LABEL_VALUE);
    if (operation.isPending()) {
      return RowItem.period(
          Kind.UNFINISHED, operation.call(), run.size() - 1, call, operation.verb());
    }
    return RowItem.period(
        operation.isRead() ? Kind.READ : Kind.OPERATION,
        operation.call(),
        operation.result(),
        ChapterText.labelOf(operation, run),
        call,
        operation.verb());
  }

  private static List<RowItem> roles(Timeline run, int lane) {
    Roles roles = Roles.of(run);
    List<Integer> changes = roles.changes(lane);
    List<RowItem> items = new ArrayList<>();
    for (int i = 0; i < changes.size(); i++) {
      int start = changes.get(i);
      int next = i + 1 < changes.size() ? changes.get(i + 1) : run.size();
      Roles.Role role = roles.at(start, lane);
      if (role.epoch() < 0) {
        continue;
      }
      String epoch = role.epochName() + " " + role.epoch();
      String title = roles.title(next - 1, lane);
      List<String> labels = new ArrayList<>();
      if (!title.isEmpty()) {
        labels.add(role.leads() ? role.leaderTitle() : title + " in " + epoch);
      }
      labels.addAll(List.of(epoch, String.valueOf(role.epoch())));
      Kind kind = role.leads() ? Kind.LEADER : Kind.FOLLOWER;
      items.add(new RowItem(kind, start, Math.min(next, run.size() - 1), role.epoch(), labels));
    }
    return items;
  }
}
