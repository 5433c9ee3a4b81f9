package paxoslab.visualizer.cluster;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import paxoslab.lab.Parts;
import paxoslab.trace.Header;
import paxoslab.visualizer.chapters.Chapter;
import paxoslab.visualizer.chapters.StateChange;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.ShardAssignments;
import paxoslab.visualizer.playback.state.ShardHistory;

/**
 * Draws for each shard the group to which it is assigned after a chapter, and the one that has it.
 */
record ShardTable(Timeline run, Chapter chapter, Pen pen) {
  private static final double NAME_COLUMN_WIDTH = 104;
  private static final double MAX_ROW_HEIGHT = 52;
  private static final double HEADING_HEIGHT = 28;
  private static final Font GROUP_FONT = new Font(20, /* bold= */ true);

  /** The tints that tell neighbouring groups apart, as shares of the text's colour. */
  private static final double[] TINTS = {0.12, 0.3, 0.5};

  void draw(Box area) {
    ShardHistory history = ShardHistory.ofGroups(run);
    Parts parts = history.declaration();
    int last = chapter.span().last();
    double rowHeight = Math.min(MAX_ROW_HEIGHT, (area.height() - 2 * HEADING_HEIGHT) / 2);
    Box row = new Box(area.x(), area.y() + HEADING_HEIGHT, area.width(), HEADING_HEIGHT);
    drawName(parts.word(), row);
    for (int shard = 0; shard < parts.count(); shard++) {
      Point centre = cell(row, shard, parts).centre();
      pen.text(String.valueOf(shard), centre, Pen.TEXT, pen.theme.second(), Pen.CENTRE);
    }

    row = new Box(area.x(), row.bottom(), area.width(), rowHeight);
    if (!parts.assignments().isEmpty()) {
      List<String> owners =
          ShardAssignments.of(run)
              .at(last)
              .map(ShardAssignments.Assignment::owners)
              .orElse(Collections.nCopies(parts.count(), parts.owner()));
      Stream<Integer> reassigned =
          chapter.changes(StateChange.Assigned.class).stream()
              .flatMap(change -> change.assignment().changed().stream());
      drawRow("assigned to", owners, reassigned.toList(), row, history);
      row = new Box(area.x(), row.bottom(), area.width(), rowHeight);
    }
    Stream<Integer> moved =
        chapter.changes(StateChange.Moved.class).stream()
            .flatMap(change -> change.move().shards().stream());
    drawRow("held by", holders(history), moved.toList(), row, history);
  }

  private List<String> holders(ShardHistory history) {
    int last = chapter.span().last();
    String[] holders = new String[history.declaration().count()];
    Arrays.fill(holders, "");
    for (int group = 0; group < history.groups().size(); group++) {
      for (ShardHistory.Holding holding : history.holdings(group)) {
        for (int shard : holding.shards()) {
          if (holding.start() <= last
              && last < holding.end()
              && shard >= 0
              && shard < holders.length) {
            holders[shard] = history.groups().get(group).name();
          }
        }
      }
    }
    return List.of(holders);
  }

  /** The cells that the chapter has changed stand out. */
  private void drawRow(
      String name, List<String> groups, List<Integer> changed, Box row, ShardHistory history) {
    drawName(name, row);
    List<String> names = history.groups().stream().map(Header.Group::name).toList();
    for (int shard = 0; shard < groups.size(); shard++) {
      Box cell = cell(row, shard, history.declaration());
      double tint = TINTS[Math.floorMod(names.indexOf(groups.get(shard)) - 1, TINTS.length)];
      if (changed.contains(shard)) {
        pen.fill(cell, /* cornerRadius= */ 4, pen.theme.text());
      } else {
        pen.fill(cell, /* cornerRadius= */ 4, pen.theme.faint(pen.theme.muted(), tint));
      }
      int ink = changed.contains(shard) ? pen.theme.ground() : pen.theme.text();
      pen.text(
          pen.fit(groups.get(shard), GROUP_FONT, cell.width()),
          cell.centre(),
          GROUP_FONT,
          ink,
          Pen.CENTRE);
    }
  }

  private void drawName(String name, Box row) {
    Point end = new Point(row.x() + NAME_COLUMN_WIDTH - 8, row.centre().y());
    pen.text(name, end, Pen.TEXT, pen.theme.second(), Pen.RIGHT);
  }

  private static Box cell(Box row, int shard, Parts parts) {
    double width = (row.width() - NAME_COLUMN_WIDTH) / parts.count();
    return new Box(row.x() + NAME_COLUMN_WIDTH + shard * width, row.y(), width, row.height())
        .grown(-2);
  }
}
