package paxoslab.visualizer.cluster;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Timeline;

/**
 * Draws the table of the servers' main fields beside the ring, with a row for each server.
 *
 * @param values the cells' texts, by the server's lane (its index) and then by heading. A crashed
 *     server has none.
 * @param hasChanged tests, for a lane and a heading, whether the server's last step changed the
 *     value
 */
record FieldTable(
    Timeline run,
    List<String> headings,
    Map<Integer, Map<String, String>> values,
    BiPredicate<Integer, String> hasChanged,
    Pen pen) {
  private static final double NAME_COLUMN_WIDTH = 58;
  private static final double HEADER_HEIGHT = 22;
  private static final double GAP = 14;
  private static final Font VALUE_FONT = new Font(16, false);
  private static final Font CHANGED_FONT = new Font(16, true);

  /** Draws the table at the top of an area, and returns the y coordinate of its bottom. */
  double draw(Box area, double rowHeight) {
    double[] widths = columnWidths(area.width() - NAME_COLUMN_WIDTH);
    double x = area.x() + NAME_COLUMN_WIDTH;
    for (int column = 0; column < widths.length; column++) {
      String heading = headings.get(column);
      String fitted = pen.fit(heading, Pen.SMALL, widths[column] - GAP / 2);
      pen.text(
          fitted,
          new Point(x + 6, area.y() + HEADER_HEIGHT / 2),
          Pen.SMALL,
          pen.theme.muted(),
          Pen.LEFT);
      double y = area.y() + HEADER_HEIGHT;
      for (int lane : run.peerLanes()) {
        drawCell(lane, heading, new Box(x, y, widths[column], rowHeight).grown(-1.5));
        y += rowHeight;
      }
      x += widths[column];
    }
    double y = area.y() + HEADER_HEIGHT;
    for (int lane : run.peerLanes()) {
      Point name = new Point(area.x() + NAME_COLUMN_WIDTH - 8, y + rowHeight / 2);
      pen.text(run.laneName(lane), name, Pen.LABEL, pen.theme.text(), Pen.RIGHT);
      y += rowHeight;
    }
    return y + GAP;
  }

  /**
   * Gives each column the width of its texts. The widest columns shrink until all fit, and the last
   * takes any spare width.
   */
  private double[] columnWidths(double totalWidth) {
    double[] widths = new double[headings.size()];
    for (int column = 0; column < widths.length; column++) {
      String heading = headings.get(column);
      widths[column] = pen.width(heading, Pen.SMALL) + GAP;
      for (Map<String, String> server : values.values()) {
        double needed = pen.width(server.getOrDefault(heading, ""), CHANGED_FONT) + GAP + 4;
        widths[column] = Math.max(widths[column], Math.min(totalWidth, needed));
      }
    }
    while (Arrays.stream(widths).sum() > totalWidth) {
      double limit = Arrays.stream(widths).max().orElseThrow() - 4;
      Arrays.setAll(widths, column -> Math.min(widths[column], limit));
    }
    widths[widths.length - 1] += totalWidth - Arrays.stream(widths).sum();
    return widths;
  }

  private void drawCell(int lane, String heading, Box box) {
    String text = values.getOrDefault(lane, Map.of()).get(heading);
    if (text == null) {
      return;
    }
    boolean changed = hasChanged.test(lane, heading);
    pen.outline(box, 4, 1.5, changed ? pen.theme.text() : pen.theme.panel());
    pen.fill(box.grown(-1.5), 3, pen.theme.panel());
    Font font = changed ? CHANGED_FONT : VALUE_FONT;
    Point left = new Point(box.x() + 6, box.y() + box.height() / 2);
    pen.text(pen.fit(text, font, box.width() - 10), left, font, pen.theme.text(), Pen.LEFT);
  }
}
