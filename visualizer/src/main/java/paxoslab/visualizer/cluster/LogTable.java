package paxoslab.visualizer.cluster;

import java.util.List;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Palette;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.LogTerms;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;

/** Draws the latest entries of each server's log. Each group has its own positions. */
final class LogTable {
  private static final double NAMES = 58;
  private static final double HEAD = 22;
  private static final double LEGEND = 30;
  private static final double NARROWEST = 62;
  private static final double WIDEST = 128;

  /** The room that a cell needs to say what its number is, as in "term 2". */
  private static final double NAMED_NUMBER = 48;

  private final Timeline run;
  private final List<NodeState> nodes;
  private final LogTerms terms;
  private final Pen pen;
  private final MajorityMarks majorities;

  /** What the legend has to explain. */
  private boolean hasTentative;

  private boolean hasDecided;
  private boolean hasTick;

  private boolean hasBareNumber;

  /** A table that marks no majorities. */
  LogTable(Timeline run, List<NodeState> nodes, LogTerms terms, Pen pen) {
    this(run, nodes, terms, pen, new MajorityMarks(run, -1, -1, nodes));
  }

  LogTable(Timeline run, List<NodeState> nodes, LogTerms terms, Pen pen, MajorityMarks majorities) {
    this.run = run;
    this.nodes = nodes;
    this.terms = terms;
    this.pen = pen;
    this.majorities = majorities;
  }

  boolean hasOnePosition() {
    return terms.position().isEmpty();
  }

  static double height(int rows, double rowHeight) {
    return HEAD + rows * rowHeight + LEGEND;
  }

  /** Draws the table at the top of an area, and returns the y coordinate of its bottom. */
  double draw(Box area, double maxRowHeight) {
    return draw(area, maxRowHeight, hasOnePosition() ? 1 : Integer.MAX_VALUE);
  }

  /** The same with a limit on the columns. */
  double draw(Box area, double maxRowHeight, int maxColumns) {
    if (isHidden()) {
      return area.y();
    }
    List<Integer> servers = run.peerLanes();
    long groups = servers.stream().map(run::group).distinct().count();
    double row = Math.min(maxRowHeight, (area.height() - LEGEND - groups * HEAD) / servers.size());
    // Capped, because a store's operations are long.
    double needed = Math.max(NARROWEST, Math.min(WIDEST, textWidth()));
    int columns = Math.max(1, Math.min(maxColumns, (int) ((area.width() - NAMES) / needed)));
    double width = Math.min(2.5 * WIDEST, (area.width() - NAMES) / columns);
    double left = area.x() + NAMES;
    double y = area.y();
    int first = 0;
    for (int i = 0; i < servers.size(); i++) {
      int lane = servers.get(i);
      if (i == 0 || !run.group(lane).equals(run.group(servers.get(i - 1)))) {
        first = Math.max(0, longestInGroup(lane) - columns);
        head(lane, new Box(left, y, width, HEAD), first, columns);
        y += HEAD;
      }
      name(lane, new Point(left - 8, y + row / 2), row, Pen.RIGHT);
      for (int column = 0; column < columns; column++) {
        position(lane, first + column, new Box(left + column * width, y, width, row));
      }
      y += row;
    }
    legend(new Point(area.x() + 2, y + LEGEND / 2));
    return y + LEGEND;
  }

  /** The lectures before Paxos explain the table only once it has an entry. */
  private boolean isHidden() {
    return !run.hasBallots()
        && nodes.stream().flatMap(node -> node.log().stream()).allMatch(NodeState.Cell::isEmpty);
  }

  /** Draws logs of one position side by side, which takes only one row. */
  void drawAcross(Box area) {
    if (isHidden()) {
      return;
    }
    double width = area.width() / run.peerLanes().size();
    double x = area.x();
    for (int lane : run.peerLanes()) {
      name(lane, new Point(x + width / 2, area.y() + HEAD / 2), HEAD, Pen.CENTRE);
      position(lane, 0, new Box(x, area.y() + HEAD, width, area.height() - HEAD - LEGEND));
      x += width;
    }
    legend(new Point(area.x() + 2, area.bottom() - LEGEND / 2));
  }

  /** A width that fits the last entries. */
  private double textWidth() {
    double widest = 0;
    for (NodeState node : nodes) {
      List<NodeState.Cell> log = node.log();
      for (NodeState.Cell cell : log.subList(Math.max(0, log.size() - 3), log.size())) {
        widest = Math.max(widest, pen.width(cell.text(), Pen.SMALL_LABEL) + 34);
      }
    }
    return widest;
  }

  private int longestInGroup(int member) {
    return run.peerLanes().stream()
        .filter(lane -> run.group(lane).equals(run.group(member)))
        .mapToInt(lane -> nodes.get(lane).log().size())
        .max()
        .orElse(0);
  }

  private void head(int lane, Box firstCell, int first, int columns) {
    if (hasOnePosition()) {
      return;
    }
    int ink = pen.theme.second();
    Point left = new Point(firstCell.x(), firstCell.y() + HEAD / 2);
    pen.text(terms.position(), left.plus(-2, 0), Pen.SMALL, ink, Pen.RIGHT);
    for (int column = 0; column < columns; column++) {
      String position = String.valueOf(first + column + terms.first());
      Point centre = left.plus((column + 0.5) * firstCell.width(), 0);
      double width = pen.text(position, centre, Pen.SMALL, ink, Pen.CENTRE);
      if (majorities.isChosen(lane, first + column)) {
        tick(centre.plus(width / 2 + 12, 0));
        hasTick = true;
      }
    }
  }

  private void tick(Point at) {
    pen.path(List.of(at.plus(-6, 0), at.plus(-2, 5), at.plus(6, -5)), 3, pen.theme.decided());
  }

  private void name(int lane, Point at, double height, double align) {
    Theme theme = pen.theme;
    NodeState node = nodes.get(lane);
    int ink = theme.text();
    if (node.down()) {
      ink = theme.muted();
    } else if (node.leads()) {
      ink = theme.words(new Palette(run, theme).number(node.number()));
    }
    pen.text(run.laneName(lane), at, new Font(Math.min(20, 0.7 * height), true), ink, align);
  }

  /**
   * Draws a server's entry. If that hides its vote for a second chosen value, both share the box.
   */
  private void position(int lane, int place, Box box) {
    NodeState node = nodes.get(lane);
    NodeState.Cell cell =
        place < node.log().size() ? node.log().get(place) : new NodeState.Cell("", -1, false);
    List<Majority> hidden =
        majorities.rivals(lane, place).stream()
            .filter(it -> !it.value().equals(cell.text()))
            .toList();
    double width = box.width() / (hidden.size() + 1);
    cell(cell, new Box(box.x(), box.y(), width, box.height()).grown(-2), node.down());
    for (int i = 0; i < hidden.size(); i++) {
      Majority vote = hidden.get(i);
      Box part = new Box(box.x() + (i + 1) * width, box.y(), width, box.height()).grown(-2);
      pen.fill(part, 4, majorities.tint(vote, pen));
      entry(vote.value(), run.hasBallots() ? vote.ballot() : -1, part, pen.theme.text());
    }
  }

  private void cell(NodeState.Cell cell, Box box, boolean down) {
    Theme theme = pen.theme;
    int colour = theme.faint(new Palette(run, theme).cell(cell), down ? 0.4 : 1);
    if (cell.isEmpty()) {
      pen.fill(box, 4, theme.panel());
    } else if (cell.equals(NodeState.Cell.FORGOTTEN)) {
      pen.fill(box, 4, theme.panel());
      pen.text(
          pen.fit(cell.text(), Pen.SMALL, box.width()),
          Pen.centre(box),
          Pen.SMALL,
          theme.second(),
          Pen.CENTRE);
    } else if (cell.decided()) {
      hasDecided = true;
      pen.fill(box, 4, colour);
      entry(cell.label(), cell.number(), box, down ? theme.text() : Pen.inkOn(colour));
    } else {
      hasTentative = true;
      pen.outline(box, 4, 2, colour);
      entry(cell.label(), cell.number(), box, down ? theme.muted() : theme.text());
    }
  }

  private void entry(String text, int number, Box box, int ink) {
    Font large = new Font(Math.min(21, 0.8 * box.height()), true);
    Font small = new Font(Math.min(14, large.size()), true);
    double y = Pen.centre(box).y();
    double right = box.right() - Math.min(8, box.width() / 14);
    if (number >= 0 && box.width() >= textWidth() + NAMED_NUMBER) {
      right -= pen.text("" + number, new Point(right, y), large, ink, Pen.RIGHT) + 4;
      Point word = new Point(right, y + 0.35 * (large.size() - small.size()));
      right -= pen.text(terms.number(), word, new Font(small.size(), false), ink, Pen.RIGHT);
    } else if (number >= 0) {
      right -=
          pen.text(
              "" + number,
              new Point(right, y),
              new Font(Math.min(17, large.size()), false),
              ink,
              Pen.RIGHT);
      hasBareNumber = true;
    }
    double room = right - box.x() - 4;
    Font font = pen.width(text, large) + 8 <= room ? large : small;
    pen.text(
        pen.fit(text, font, room), new Point(box.x() + 3 + room / 2, y), font, ink, Pen.CENTRE);
  }

  private void legend(Point left) {
    int ink = pen.theme.muted();
    Palette palette = new Palette(run, pen.theme);
    // Where colour means term, only the fill tells the two kinds apart.
    boolean neutral = !Protocol.of(run).hasPhases();
    int held = neutral ? ink : palette.cell(new NodeState.Cell("", -1, false));
    int decided = neutral ? ink : palette.cell(new NodeState.Cell("", -1, true));
    Point at = left.plus(8, 0);
    if (hasTentative) {
      pen.outline(Box.around(at, 16, 14), 3, 2, held);
      at = explain(at, terms.tentativeLabel());
    }
    if (hasTick) {
      tick(at);
      at = explain(at, "chosen");
    }
    if (hasDecided) {
      pen.fill(Box.around(at, 16, 14), 3, decided);
      at = explain(at, terms.finalLabel());
    }
    if (hasBareNumber) {
      explain(at.plus(-20, 0), "number: " + terms.number());
    }
  }

  /** Writes the meaning of a symbol, and returns the place of the next symbol. */
  private Point explain(Point symbol, String meaning) {
    return symbol.plus(
        34 + pen.text(meaning, symbol.plus(13, 0), Pen.SMALL, pen.theme.muted(), Pen.LEFT), 0);
  }
}
