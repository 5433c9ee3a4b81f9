package paxoslab.visualizer.cluster;

import java.util.List;
import java.util.function.IntPredicate;
import paxoslab.visualizer.drawing.Palette;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.LogTerms;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;

/** Draws the latest entries of each server's log. Each group has its own positions. */
record LogTable(Timeline run, List<NodeState> nodes, LogTerms terms, Pen pen) {
  private static final double NAMES = 58;
  private static final double HEAD = 22;
  private static final double LEGEND = 36;
  private static final double NARROWEST = 62;
  private static final double WIDEST = 128;

  /** Draws the table at the top of an area, and returns the y coordinate of its bottom. */
  double draw(Box area, double maxRowHeight) {
    return draw(area, maxRowHeight, Integer.MAX_VALUE, place -> false);
  }

  /**
   * The same with a limit on the columns.
   *
   * @param chosen true for a position, from 0, whose head says that it is chosen
   */
  double draw(Box area, double maxRowHeight, int maxColumns, IntPredicate chosen) {
    List<Integer> servers = run.peerLanes();
    long groups = servers.stream().map(run::group).distinct().count();
    double row = Math.min(maxRowHeight, (area.height() - LEGEND - groups * HEAD) / servers.size());
    int columns = Math.max(1, Math.min(maxColumns, (int) ((area.width() - NAMES) / cellWidth())));
    double width = Math.min(2 * WIDEST, (area.width() - NAMES) / columns);
    double left = area.x() + NAMES;
    double y = area.y();
    int first = 0;
    for (int i = 0; i < servers.size(); i++) {
      int lane = servers.get(i);
      if (i == 0 || !run.group(lane).equals(run.group(servers.get(i - 1)))) {
        first = Math.max(0, longestInGroup(lane) - columns);
        head(new Box(left, y, width, HEAD), first, columns, chosen);
        y += HEAD;
      }
      row(lane, new Box(left, y, width, row), first, columns);
      y += row;
    }
    legend(new Point(left + 2, y + LEGEND / 2));
    return y + LEGEND;
  }

  /** A width that fits the last entries. It is capped because a store's operations are long. */
  private double cellWidth() {
    double widest = NARROWEST;
    for (NodeState node : nodes) {
      List<NodeState.Cell> log = node.log();
      for (NodeState.Cell cell : log.subList(Math.max(0, log.size() - 3), log.size())) {
        widest = Math.max(widest, pen.width(cell.text(), Pen.SMALL) + 22);
      }
    }
    return Math.min(widest, WIDEST);
  }

  private int longestInGroup(int member) {
    return run.peerLanes().stream()
        .filter(lane -> run.group(lane).equals(run.group(member)))
        .mapToInt(lane -> nodes.get(lane).log().size())
        .max()
        .orElse(0);
  }

  private void head(Box firstCell, int first, int columns, IntPredicate chosen) {
    int ink = pen.theme.muted();
    Point left = new Point(firstCell.x(), firstCell.y() + HEAD / 2);
    pen.text(terms.position(), left.plus(-4, 0), Pen.SMALL, ink, Pen.RIGHT);
    for (int column = 0; column < columns; column++) {
      String position = String.valueOf(first + column + terms.first());
      Point centre = left.plus((column + 0.5) * firstCell.width(), 0);
      if (chosen.test(first + column)) {
        int green = pen.theme.words(pen.theme.decided());
        pen.text(position + " chosen", centre, new Font(14, true), green, Pen.CENTRE);
      } else {
        pen.text(position, centre, Pen.SMALL, ink, Pen.CENTRE);
      }
    }
  }

  private void row(int lane, Box firstCell, int first, int columns) {
    Theme theme = pen.theme;
    NodeState node = nodes.get(lane);
    int ink = theme.text();
    if (node.down()) {
      ink = theme.muted();
    } else if (node.leads()) {
      ink = theme.words(new Palette(run, theme).number(node.number()));
    }
    Point name = new Point(firstCell.x() - 8, firstCell.y() + firstCell.height() / 2);
    Font font = new Font(Math.min(20, 0.7 * firstCell.height()), true);
    pen.text(run.laneName(lane), name, font, ink, Pen.RIGHT);
    for (int column = 0; column < columns; column++) {
      double x = firstCell.x() + column * firstCell.width();
      Box box = new Box(x, firstCell.y(), firstCell.width(), firstCell.height()).grown(-2);
      NodeState.Cell cell =
          first + column < node.log().size() ? node.log().get(first + column) : null;
      if (cell == null || (cell.text().isEmpty() && cell.number() < 0 && !cell.decided())) {
        pen.fill(box, 4, theme.panel());
      } else {
        cell(cell, box, node.down());
      }
    }
  }

  private void cell(NodeState.Cell cell, Box box, boolean down) {
    Theme theme = pen.theme;
    int colour = theme.faint(new Palette(run, theme).cell(cell), down ? 0.45 : 1);
    int ink = down ? theme.muted() : theme.text();
    if (cell.decided()) {
      pen.fill(box, 4, colour);
      ink = Pen.inkOn(colour);
    } else {
      pen.outline(box, 4, 2, colour);
    }
    double room = box.width() - 6;
    if (cell.number() >= 0) {
      Point corner = new Point(box.right() - 4, box.bottom() - 9);
      room -= pen.text("" + cell.number(), corner, new Font(12, true), ink, Pen.RIGHT);
    }
    String text = cell.text().isEmpty() ? "no-op" : cell.text();
    double size = pen.width(text, new Font(21, true)) <= room ? 21 : 14;
    Font font = new Font(Math.min(size, 0.7 * box.height()), true);
    Point centre = new Point(box.x() + 3 + room / 2, box.y() + box.height() / 2 - 1);
    pen.text(pen.fit(text, font, room), centre, font, ink, Pen.CENTRE);
  }

  private void legend(Point left) {
    int ink = pen.theme.muted();
    Palette palette = new Palette(run, pen.theme);
    // Where colour means term, only the fill tells the two kinds apart.
    boolean neutral = !Protocol.of(run).hasPhases();
    int held = neutral ? ink : palette.cell(new NodeState.Cell("", -1, false));
    int decided = neutral ? ink : palette.cell(new NodeState.Cell("", -1, true));
    pen.outline(Box.around(left.plus(8, 0), 16, 14), 3, 2, held);
    Point next =
        left.plus(
            36 + pen.text(terms.tentativeLabel(), left.plus(22, 0), Pen.SMALL, ink, Pen.LEFT), 0);
    pen.fill(Box.around(next.plus(8, 0), 16, 14), 3, decided);
    next =
        next.plus(36 + pen.text(terms.finalLabel(), next.plus(22, 0), Pen.SMALL, ink, Pen.LEFT), 0);
    if (!terms.number().isEmpty()) {
      pen.text("corner: " + terms.number(), next, Pen.SMALL, ink, Pen.LEFT);
    }
  }
}
