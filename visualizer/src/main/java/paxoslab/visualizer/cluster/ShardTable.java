package paxoslab.visualizer.cluster;

import java.util.List;
import java.util.stream.IntStream;
import paxoslab.visualizer.chapters.Chapter;
import paxoslab.visualizer.chapters.StateChange;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.ShardHistory;

/** Draws which group holds which shards after a chapter, and frames those that have just moved. */
record ShardTable(Timeline run, Chapter chapter, Pen pen) {
  private static final double NAME_COLUMN_WIDTH = 58;
  private static final double MAX_ROW_HEIGHT = 56;
  private static final double LINE_HEIGHT = 30;

  void draw(Box area) {
    ShardHistory history = ShardHistory.ofGroups(run);
    List<Integer> owners =
        IntStream.range(0, history.groups().size())
            .filter(group -> !history.holdings(group).isEmpty())
            .boxed()
            .toList();
    double rowHeight = Math.min(MAX_ROW_HEIGHT, (area.height() - 2 * LINE_HEIGHT) / owners.size());
    double top = area.centre().y() - rowHeight * owners.size() / 2;
    Point heading = new Point(area.x() + NAME_COLUMN_WIDTH, top - LINE_HEIGHT / 2);
    String plural = history.declaration().word() + "s";
    pen.text(plural + " held", heading, Pen.TEXT, pen.theme.second(), Pen.LEFT);
    for (int group : owners) {
      drawRow(history, group, new Box(area.x(), top, area.width(), rowHeight));
      top += rowHeight;
    }
    if (!chapter.changes(StateChange.Moved.class).isEmpty()) {
      Point sample = new Point(heading.x() + 10, top + LINE_HEIGHT / 2);
      pen.outline(Box.around(sample, 16, 14), /* cornerRadius= */ 3, 2, pen.theme.text());
      pen.text(
          "arrived in this chapter", sample.plus(14, 0), Pen.SMALL, pen.theme.muted(), Pen.LEFT);
    }
  }

  private void drawRow(ShardHistory history, int group, Box row) {
    int last = chapter.span().last();
    List<Integer> held =
        history.holdings(group).stream()
            .filter(holding -> holding.start() <= last && last < holding.end())
            .flatMap(holding -> holding.shards().stream())
            .toList();
    List<Integer> arrived =
        chapter.changes(StateChange.Moved.class).stream()
            .flatMap(change -> change.move().shards().stream())
            .toList();
    Font font = new Font(20, /* bold= */ true);
    Point name = new Point(row.x() + NAME_COLUMN_WIDTH - 8, row.centre().y());
    pen.text(history.groups().get(group).name(), name, font, pen.theme.text(), Pen.RIGHT);

    int count = history.declaration().count();
    double width = (row.width() - NAME_COLUMN_WIDTH) / count;
    for (int shard = 0; shard < count; shard++) {
      Box cell =
          new Box(row.x() + NAME_COLUMN_WIDTH + shard * width, row.y(), width, row.height())
              .grown(-2);
      if (!held.contains(shard)) {
        pen.fill(cell, /* cornerRadius= */ 4, pen.theme.panel());
        continue;
      }
      pen.fill(cell, 4, arrived.contains(shard) ? pen.theme.text() : pen.theme.ownership());
      pen.fill(cell.grown(-2.5), /* cornerRadius= */ 2, pen.theme.ownership());
      pen.text(String.valueOf(shard), cell.centre(), font, pen.theme.text(), Pen.CENTRE);
    }
  }
}
