package paxoslab.visualizer.drawing;

import java.util.Comparator;
import java.util.List;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.StateTable;

/**
 * Draws the header of a narrow, vertical diagram: the servers' state, and below it the column
 * names.
 */
final class ColumnHeaders extends Marks {
  /** The height of the names. */
  static final double HEAD = 44;

  private static final double ROW = 24;

  /** The number of table columns that fit. */
  private static final int CELLS = 2;

  /** More servers' rows would leave the diagram no room. */
  private static final int MAX_ROWS = 5;

  private static final double NAME = 40;
  private static final double CELL = 76;

  private final Sketch page = sketch.upright();

  ColumnHeaders(Plan plan) {
    super(plan);
  }

  /** The height of the table above the names, at scale 1; 0 if the run has none. */
  static double tableHeight(Timeline run) {
    boolean empty =
        Protocol.of(run).holdings(0, -1).heads().isEmpty() && ServerTable.of(run).log().isEmpty();
    return empty ? 0 : ROW * (Math.min(run.peerLanes().size(), MAX_ROWS) + 1) + 8;
  }

  /** Draws the state at the top, because the bottom of a phone's page is often scrolled away. */
  void draw() {
    double table = page.px(tableHeight(timeline));
    page.box(new Box(0, 0, page.frame().width(), table + page.px(HEAD - 8)), 0, theme.ground());
    drawNames(table);
    if (table > 0) {
      drawTable();
    }
  }

  void drawNames(double top) {
    Font font = page.font(view.laneHeight() < page.px(100) ? 16 : 20, true);
    for (int lane : view.lanes()) {
      Point head = new Point(view.y(lane), top + page.px(20));
      page.centred(head, timeline.laneName(lane), font, theme.text());
    }
  }

  private void drawTable() {
    StateTable holdings = plan.holdings();
    boolean logs = !ServerTable.of(timeline).log().isEmpty();
    int columns = Math.min(logs ? 1 : CELLS, holdings.heads().size());
    double right = page.frame().width();
    double wide = logs ? page.px(CELL) : (right - page.px(NAME)) / CELLS;
    LogBoxes entries =
        new LogBoxes(
            plan.upright(), plan.present(), page.px(NAME) + columns * wide, right - page.px(14));
    double baseline = page.px(16);
    for (int column = 0; column < columns; column++) {
      double room = column == columns - 1 && !logs ? right - left(column, wide) : wide;
      page.fitted(
          left(column, wide),
          baseline,
          room,
          holdings.heads().get(column),
          page.font(14, false),
          theme.muted());
    }
    if (logs) {
      entries.drawHead(baseline);
    }
    for (int lane : rows()) {
      baseline += page.px(ROW);
      page.fitted(
          0,
          baseline,
          page.px(NAME - 4),
          timeline.laneName(lane),
          page.font(15, true),
          theme.text());
      for (int column = 0; column < columns; column++) {
        drawCell(holdings, lane, column, new Point(left(column, wide), baseline), wide);
      }
      if (logs) {
        entries.draw(lane, baseline);
      }
    }
  }

  /**
   * The servers that get a row. If there are too many, those with a column in the diagram are
   * preferred.
   */
  private List<Integer> rows() {
    return timeline.peerLanes().stream()
        .sorted(Comparator.comparing(view::isFolded))
        .limit(MAX_ROWS)
        .sorted()
        .toList();
  }

  private double left(int column, double wide) {
    return page.px(NAME) + column * wide;
  }

  private void drawCell(StateTable holdings, int lane, int column, Point at, double wide) {
    boolean changed = holdings.changes(plan.present(), lane, column);
    boolean breaks = plan.findings().stream().anyMatch(f -> timeline.indexOf(f) == plan.present());
    int ink = theme.second();
    if (changed) {
      ink = breaks ? theme.violation() : theme.text();
    }
    String text = holdings.at(plan.present(), lane, column);
    page.fitted(at.x(), at.y(), wide - page.px(4), text, page.font(15, changed), ink);
  }
}
