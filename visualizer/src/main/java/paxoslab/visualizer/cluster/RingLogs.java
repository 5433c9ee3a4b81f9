package paxoslab.visualizer.cluster;

import java.util.List;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.RunPalette;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.logs.LogCells;
import paxoslab.visualizer.drawing.logs.LogTable;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.LogTerms;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.NodeState.Cell;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * Places a {@link LogTable} for each replica group beside the ring, with the servers' names and a
 * legend. A tick in the header marks a position at which a majority has chosen a value. Sizes are
 * in the pen's pixels, and a lane is a server's index.
 */
final class RingLogs {
  private static final double NAME_COLUMN_WIDTH = 58;
  private static final double HEADER_HEIGHT = 22;
  private static final double LEGEND_HEIGHT = 30;
  private static final double TICK_WIDTH = 18;

  private final Timeline run;
  private final int index;
  private final List<NodeState> nodes;

  /** The positions that the slide speaks of. */
  private final List<Integer> named;

  /** The protocol's words for its log, such as "slot" and "ballot". */
  private final LogTerms vocabulary;

  private final Pen pen;
  private final Sketch sketch;
  private final LogCells cells;
  private final MajorityMarks majorities;
  private boolean drewTick;

  /** The logs after the event {@code index}, at which the nodes have the given state. */
  RingLogs(
      Timeline run,
      int index,
      List<NodeState> nodes,
      List<Integer> named,
      Pen pen,
      MajorityMarks majorities) {
    this.run = run;
    this.index = index;
    this.nodes = nodes;
    this.named = named;
    this.vocabulary = Protocol.of(run).logTerms().orElseThrow();
    this.pen = pen;
    this.sketch = pen.sketch();
    this.cells = new LogCells(run, sketch);
    this.majorities = majorities;
  }

  /** True if the run decides a single value, so that the table needs no position numbers. */
  boolean hasOnePosition() {
    return vocabulary.positionName().isEmpty();
  }

  static double height(int rows, double rowHeight) {
    return HEADER_HEIGHT + rows * rowHeight + LEGEND_HEIGHT;
  }

  /** Draws the table at the top of an area, and returns the y coordinate of its bottom. */
  double draw(Box area, double maxRowHeight, int maxColumns) {
    if (isHidden()) {
      return area.y();
    }
    List<List<Integer>> groups = Ring.groups(run);
    double rowHeight =
        Math.min(
            maxRowHeight,
            (area.height() - LEGEND_HEIGHT - groups.size() * HEADER_HEIGHT)
                / run.peerLanes().size());
    double left = area.x() + NAME_COLUMN_WIDTH;
    Box row = pen.scaled(new Box(left, 0, area.right() - left, rowHeight));
    double y = area.y();
    for (List<Integer> servers : groups) {
      // With several groups, a named position may be another group's.
      int length = nodes.get(servers.getFirst()).log().size();
      List<Integer> own =
          named.stream().filter(position -> groups.size() == 1 || position < length).toList();
      LogTable table = LogTable.of(cells, index, servers, own, row, maxColumns);
      drawHeader(table, servers.getFirst(), y + HEADER_HEIGHT / 2);
      y += HEADER_HEIGHT;
      for (int lane : servers) {
        drawServerName(lane, new Point(left - 8, y + rowHeight / 2), rowHeight, Pen.RIGHT);
        drawRow(table, lane, sketch.px(y + rowHeight / 2));
        y += rowHeight;
      }
    }
    drawLegend(new Point(area.x() + 2, y + LEGEND_HEIGHT / 2));
    return y + LEGEND_HEIGHT;
  }

  /**
   * The lectures on simple protocols without ballots introduce the table at its first entry, so it
   * is hidden until then.
   */
  private boolean isHidden() {
    return !run.hasBallots()
        && nodes.stream().flatMap(node -> node.log().stream()).allMatch(Cell::isEmpty);
  }

  /** Draws the servers side by side in one row, for logs that have only one position. */
  void drawAcross(Box area) {
    if (isHidden()) {
      return;
    }
    double cellWidth = area.width() / run.peerLanes().size();
    double x = area.x();
    for (int lane : run.peerLanes()) {
      drawServerName(
          lane,
          new Point(x + cellWidth / 2, area.y() + HEADER_HEIGHT / 2),
          HEADER_HEIGHT,
          Pen.CENTRE);
      Box place =
          pen.scaled(
              new Box(
                  x,
                  area.y() + HEADER_HEIGHT,
                  cellWidth,
                  area.height() - HEADER_HEIGHT - LEGEND_HEIGHT));
      drawRow(LogTable.ofOne(cells, index, /* position= */ 0, place), lane, place.centre().y());
      x += cellWidth;
    }
    drawLegend(new Point(area.x() + 2, area.bottom() - LEGEND_HEIGHT / 2));
  }

  private void drawHeader(LogTable table, int lane, double y) {
    if (hasOnePosition()) {
      return;
    }
    boolean hasTicks = table.positions().stream().anyMatch(at -> majorities.isChosen(lane, at));
    for (int position : table.positions()) {
      Point end = table.drawHeading(position, sketch.px(y), hasTicks ? sketch.px(TICK_WIDTH) : 0);
      if (majorities.isChosen(lane, position)) {
        drawTick(new Point(end.x() / sketch.px(1) + 12, y));
        drewTick = true;
      }
    }
  }

  private void drawTick(Point at) {
    pen.path(List.of(at.plus(-6, 0), at.plus(-2, 5), at.plus(6, -5)), 3, pen.theme.decided());
  }

  private void drawServerName(int lane, Point at, double height, double align) {
    Theme theme = pen.theme;
    NodeState node = nodes.get(lane);
    int ink = theme.text();
    if (node.down()) {
      ink = theme.muted();
    } else if (node.leads()) {
      ink = theme.words(new RunPalette(run, theme).termInk(node.epoch()));
    }
    pen.text(
        run.laneName(lane), at, new Font(Math.min(20, 0.7 * height), /* bold= */ true), ink, align);
  }

  /** Draws a server's row, whose middle is at a y coordinate of the sketch. */
  private void drawRow(LogTable table, int lane, double y) {
    if (run.isScripted(index, lane)) {
      // Empty cells would claim that the server has no entries.
      Point left = new Point(table.place(table.positions().first(), y).orElseThrow().x(), y);
      pen.text(
          "scripted by the test",
          left.scaled(1 / sketch.px(1)),
          Pen.TEXT,
          pen.theme.muted(),
          Pen.LEFT);
      return;
    }
    table.drawRow(lane, y, position -> overwrittenVotes(lane, position).size() + 1);
    for (int position : table.positions()) {
      Box place = table.place(position, y).orElseThrow();
      List<Majority> votes = overwrittenVotes(lane, position);
      double width = place.width() / (votes.size() + 1);
      for (int i = 0; i < votes.size(); i++) {
        Majority vote = votes.get(i);
        int ballot = run.hasBallots() ? vote.ballot() : Cell.NO_EPOCH;
        cells.drawTinted(
            new Cell(vote.value(), ballot, Cell.Status.TENTATIVE, /* request= */ ""),
            new Box(place.x() + (i + 1) * width, place.y(), width, place.height()),
            majorities.tint(vote, pen),
            pen.theme.text());
      }
    }
  }

  /** If a bug has chosen two values, a server's votes for them that its entry doesn't show. */
  private List<Majority> overwrittenVotes(int lane, int position) {
    String shown = Protocol.of(run).logCell(index, lane, position).text();
    return majorities.conflictingMajorities(lane, position).stream()
        .filter(majority -> !majority.value().equals(shown))
        .toList();
  }

  private void drawLegend(Point left) {
    int ink = pen.theme.muted();

    // In Paxos, a cell's colour shows whether it is decided. Elsewhere it shows the term, so the
    // legend's samples are grey.
    boolean colourShowsTerm = !Protocol.of(run).hasPhases();
    int tentativeColour = colourShowsTerm ? ink : pen.theme.accept();
    int decidedColour = colourShowsTerm ? ink : pen.theme.decided();
    Point at = left.plus(8, 0);
    if (cells.drawnSymbols().contains(LogCells.Symbol.TENTATIVE)) {
      pen.outline(Box.around(at, 16, 14), /* cornerRadius= */ 3, /* border= */ 2, tentativeColour);
      at = drawLegendText(at, vocabulary.tentativeLabel());
    }
    if (drewTick) {
      drawTick(at);
      at = drawLegendText(at, "chosen");
    }
    if (cells.drawnSymbols().contains(LogCells.Symbol.DECIDED)) {
      pen.fill(Box.around(at, 16, 14), /* cornerRadius= */ 3, decidedColour);
      at = drawLegendText(at, vocabulary.finalLabel());
    }
    if (cells.drawnSymbols().contains(LogCells.Symbol.BARE_EPOCH)) {
      drawLegendText(at.plus(-20, 0), "number: " + vocabulary.epochName());
    }
  }

  /** Writes the meaning of a symbol, and returns the place of the next symbol. */
  private Point drawLegendText(Point symbol, String meaning) {
    return symbol.plus(
        34 + pen.text(meaning, symbol.plus(13, 0), Pen.SMALL, pen.theme.muted(), Pen.LEFT), 0);
  }
}
