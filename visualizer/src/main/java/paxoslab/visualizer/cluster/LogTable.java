package paxoslab.visualizer.cluster;

import java.util.List;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.RunPalette;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.LogTerms;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.wire.Brief;

/**
 * Draws the servers' logs as a table, with a row for each server and a column for each of the
 * latest log positions.
 *
 * <p>A cell shows an entry's value and its <em>epoch</em>, the number of its term or ballot. It is
 * outlined while the entry is tentative, and filled once the server knows that it is decided. A
 * tick in the header marks a position at which a majority has chosen a value. Each replica group
 * has its own header, and a legend explains the symbols that were used. Sizes are in pixels, and a
 * lane is a server's index.
 */
final class LogTable {
  private static final double NAME_COLUMN_WIDTH = 58;
  private static final double HEADER_HEIGHT = 22;
  private static final double LEGEND_HEIGHT = 30;
  private static final double MIN_CELL_WIDTH = 62;
  private static final double MAX_PREFERRED_CELL_WIDTH = 128;
  private static final double MAX_CELL_WIDTH = 2.5 * MAX_PREFERRED_CELL_WIDTH;

  /** The extra width that a cell needs to show "term 2" instead of a bare "2". */
  private static final double NUMBER_LABEL_WIDTH = 48;

  private static final int NO_EPOCH = -1;
  private static final NodeState.Cell EMPTY_CELL =
      new NodeState.Cell("", NO_EPOCH, /* decided= */ false);
  private static final NodeState.Cell EMPTY_DECIDED_CELL =
      new NodeState.Cell("", NO_EPOCH, /* decided= */ true);

  private final Timeline run;
  private final List<NodeState> nodes;

  /** The protocol's words for its log, such as "slot" and "ballot". */
  private final LogTerms vocabulary;

  private final Pen pen;
  private final MajorityMarks majorities;

  // The symbols drawn so far, which the legend must explain.
  private boolean drewTentativeEntry;
  private boolean drewDecidedEntry;
  private boolean drewTick;
  private boolean drewBareNumber;

  private int followedPosition = Integer.MAX_VALUE;

  /** A table that marks no majorities. */
  LogTable(Timeline run, List<NodeState> nodes, LogTerms vocabulary, Pen pen) {
    this(run, nodes, vocabulary, pen, MajorityMarks.none(run, nodes));
  }

  LogTable(
      Timeline run, List<NodeState> nodes, LogTerms vocabulary, Pen pen, MajorityMarks majorities) {
    this.run = run;
    this.nodes = nodes;
    this.vocabulary = vocabulary;
    this.pen = pen;
    this.majorities = majorities;
  }

  /** Keeps a position in sight although the logs go on; -1 for none. */
  LogTable following(int position) {
    followedPosition = position < 0 ? Integer.MAX_VALUE : position;
    return this;
  }

  /** True if the run decides a single value, so that the table needs no position numbers. */
  boolean hasOnePosition() {
    return vocabulary.positionName().isEmpty();
  }

  static double height(int rows, double rowHeight) {
    return HEADER_HEIGHT + rows * rowHeight + LEGEND_HEIGHT;
  }

  /** Draws the table at the top of an area, and returns the y coordinate of its bottom. */
  double draw(Box area, double maxRowHeight) {
    return draw(area, maxRowHeight, hasOnePosition() ? 1 : Integer.MAX_VALUE);
  }

  /** Like {@link #draw(Box, double)}, with a limit on the number of columns. */
  double draw(Box area, double maxRowHeight, int maxColumns) {
    if (isHidden()) {
      return area.y();
    }
    List<Integer> servers = run.peerLanes();
    long groupCount = servers.stream().map(run::group).distinct().count();
    double rowHeight =
        Math.min(
            maxRowHeight,
            (area.height() - LEGEND_HEIGHT - groupCount * HEADER_HEIGHT) / servers.size());
    // Long entries, such as a store's operations, are truncated so that more columns fit.
    double preferredWidth =
        Math.max(MIN_CELL_WIDTH, Math.min(MAX_PREFERRED_CELL_WIDTH, widthOfLatestEntries()));
    int columns =
        Math.max(
            1, Math.min(maxColumns, (int) ((area.width() - NAME_COLUMN_WIDTH) / preferredWidth)));
    double cellWidth = Math.min(MAX_CELL_WIDTH, (area.width() - NAME_COLUMN_WIDTH) / columns);
    double left = area.x() + NAME_COLUMN_WIDTH;
    double y = area.y();
    int firstPosition = 0;
    for (int i = 0; i < servers.size(); i++) {
      int lane = servers.get(i);
      boolean startsGroup = i == 0 || !run.group(lane).equals(run.group(servers.get(i - 1)));
      if (startsGroup) {
        firstPosition = Math.max(0, Math.min(followedPosition, longestLogInGroup(lane) - columns));
        drawHeader(lane, new Box(left, y, cellWidth, HEADER_HEIGHT), firstPosition, columns);
        y += HEADER_HEIGHT;
      }
      drawServerName(lane, new Point(left - 8, y + rowHeight / 2), rowHeight, Pen.RIGHT);
      for (int column = 0; column < columns; column++) {
        drawPosition(
            lane,
            firstPosition + column,
            new Box(left + column * cellWidth, y, cellWidth, rowHeight));
      }
      y += rowHeight;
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
        && nodes.stream().flatMap(node -> node.log().stream()).allMatch(NodeState.Cell::isEmpty);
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
      drawPosition(
          lane,
          /* position= */ 0,
          new Box(
              x,
              area.y() + HEADER_HEIGHT,
              cellWidth,
              area.height() - HEADER_HEIGHT - LEGEND_HEIGHT));
      x += cellWidth;
    }
    drawLegend(new Point(area.x() + 2, area.bottom() - LEGEND_HEIGHT / 2));
  }

  /** The cell width that fits the last three entries of every log. */
  private double widthOfLatestEntries() {
    double widest = 0;
    for (NodeState node : nodes) {
      List<NodeState.Cell> log = node.log();
      for (NodeState.Cell cell : log.subList(Math.max(0, log.size() - 3), log.size())) {
        widest = Math.max(widest, pen.width(cell.text(), Pen.SMALL_LABEL) + 34);
      }
    }
    return widest;
  }

  private int longestLogInGroup(int member) {
    return run.peerLanes().stream()
        .filter(lane -> run.group(lane).equals(run.group(member)))
        .mapToInt(lane -> nodes.get(lane).log().size())
        .max()
        .orElse(0);
  }

  private void drawHeader(int lane, Box firstCell, int firstPosition, int columns) {
    if (hasOnePosition()) {
      return;
    }
    int ink = pen.theme.second();
    Point left = new Point(firstCell.x(), firstCell.y() + HEADER_HEIGHT / 2);
    pen.text(vocabulary.positionName(), left.plus(-2, 0), Pen.SMALL, ink, Pen.RIGHT);
    for (int column = 0; column < columns; column++) {
      // The vocabulary's first position is the number at which the protocol starts counting.
      String position = String.valueOf(firstPosition + column + vocabulary.firstPosition());
      Point centre = left.plus((column + 0.5) * firstCell.width(), 0);
      double width = pen.text(position, centre, Pen.SMALL, ink, Pen.CENTRE);
      if (majorities.isChosen(lane, firstPosition + column)) {
        drawTick(centre.plus(width / 2 + 12, 0));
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

  /**
   * Draws a server's entry at a log position. If a bug has chosen two values there, and the server
   * voted for one that its entry doesn't show, that vote is drawn beside the entry.
   */
  private void drawPosition(int lane, int position, Box box) {
    NodeState node = nodes.get(lane);
    NodeState.Cell cell = position < node.log().size() ? node.log().get(position) : EMPTY_CELL;
    List<Majority> overwrittenVotes =
        majorities.conflictingMajorities(lane, position).stream()
            .filter(majority -> !majority.value().equals(cell.text()))
            .toList();
    double width = box.width() / (overwrittenVotes.size() + 1);
    drawCell(cell, new Box(box.x(), box.y(), width, box.height()).grown(-2), node.down());
    for (int i = 0; i < overwrittenVotes.size(); i++) {
      Majority vote = overwrittenVotes.get(i);
      Box part = new Box(box.x() + (i + 1) * width, box.y(), width, box.height()).grown(-2);
      pen.fill(part, /* cornerRadius= */ 4, majorities.tint(vote, pen));
      drawEntryText(
          vote.value(), run.hasBallots() ? vote.ballot() : NO_EPOCH, part, pen.theme.text());
    }
  }

  private void drawCell(NodeState.Cell cell, Box box, boolean down) {
    Theme theme = pen.theme;
    int colour = theme.faint(new RunPalette(run, theme).cellInk(cell), down ? 0.4 : 1);
    if (cell.isEmpty()) {
      pen.fill(box, /* cornerRadius= */ 4, theme.panel());
    } else if (cell.equals(NodeState.Cell.FORGOTTEN)) {
      pen.fill(box, /* cornerRadius= */ 4, theme.panel());
      pen.text(
          pen.fit(cell.text(), Pen.SMALL, box.width()),
          Pen.centre(box),
          Pen.SMALL,
          theme.second(),
          Pen.CENTRE);
    } else if (cell.decided()) {
      drewDecidedEntry = true;
      pen.fill(box, /* cornerRadius= */ 4, colour);
      drawEntryText(
          cell.label(), cell.epoch(), box, down ? theme.text() : Pen.contrastingInk(colour));
    } else {
      drewTentativeEntry = true;
      pen.outline(box, /* cornerRadius= */ 4, /* border= */ 2, colour);
      drawEntryText(cell.label(), cell.epoch(), box, down ? theme.muted() : theme.text());
    }
  }

  /**
   * Draws an entry's epoch, if it has one, at the right of a cell, and its text in the remaining
   * space.
   */
  private void drawEntryText(String text, int epoch, Box box, int ink) {
    Font large = new Font(Math.min(21, 0.8 * box.height()), /* bold= */ true);
    Font small = new Font(Math.min(14, large.size()), /* bold= */ true);
    double y = Pen.centre(box).y();
    double right = box.right() - Math.min(8, box.width() / 14);
    if (epoch >= 0 && box.width() >= widthOfLatestEntries() + NUMBER_LABEL_WIDTH) {
      right -= pen.text(String.valueOf(epoch), new Point(right, y), large, ink, Pen.RIGHT) + 4;
      Point onSameBaseline =
          new Point(right, y + Pen.BASELINE_OFFSET * (large.size() - small.size()));
      right -=
          pen.text(
              vocabulary.epochName(),
              onSameBaseline,
              new Font(small.size(), /* bold= */ false),
              ink,
              Pen.RIGHT);
    } else if (epoch >= 0) {
      Font numberFont = new Font(Math.min(17, large.size()), /* bold= */ false);
      String number = (Brief.resemblesBallot(text) ? "at " : "") + epoch;
      right -= pen.text(number, new Point(right, y), numberFont, ink, Pen.RIGHT);
      drewBareNumber = true;
    }
    double room = right - box.x() - 4;
    Font font = pen.width(text, large) + 8 <= room ? large : small;
    pen.text(
        pen.fit(text, font, room), new Point(box.x() + 3 + room / 2, y), font, ink, Pen.CENTRE);
  }

  private void drawLegend(Point left) {
    int ink = pen.theme.muted();
    RunPalette palette = new RunPalette(run, pen.theme);
    // In Paxos, a cell's colour shows whether it is decided. Elsewhere it shows the term, so the
    // legend's samples are grey.
    boolean colourShowsTerm = !Protocol.of(run).hasPhases();
    int tentativeColour = colourShowsTerm ? ink : palette.cellInk(EMPTY_CELL);
    int decidedColour = colourShowsTerm ? ink : palette.cellInk(EMPTY_DECIDED_CELL);
    Point at = left.plus(8, 0);
    if (drewTentativeEntry) {
      pen.outline(Box.around(at, 16, 14), /* cornerRadius= */ 3, /* border= */ 2, tentativeColour);
      at = drawLegendText(at, vocabulary.tentativeLabel());
    }
    if (drewTick) {
      drawTick(at);
      at = drawLegendText(at, "chosen");
    }
    if (drewDecidedEntry) {
      pen.fill(Box.around(at, 16, 14), /* cornerRadius= */ 3, decidedColour);
      at = drawLegendText(at, vocabulary.finalLabel());
    }
    if (drewBareNumber) {
      drawLegendText(at.plus(-20, 0), "number: " + vocabulary.epochName());
    }
  }

  /** Writes the meaning of a symbol, and returns the place of the next symbol. */
  private Point drawLegendText(Point symbol, String meaning) {
    return symbol.plus(
        34 + pen.text(meaning, symbol.plus(13, 0), Pen.SMALL, pen.theme.muted(), Pen.LEFT), 0);
  }
}
