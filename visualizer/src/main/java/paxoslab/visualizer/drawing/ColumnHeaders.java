package paxoslab.visualizer.drawing;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Disks;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.StateTable;
import paxoslab.wire.Value;

/**
 * Draws the header of a narrow, vertical diagram: the servers' state, and below it the column
 * names.
 */
final class ColumnHeaders extends Marks {
  /** The height of the names. */
  static final double HEAD = 44;

  private static final double ROW = 22;

  /** The number of table columns that fit. */
  private static final int CELLS = 2;

  /** More servers' rows would leave the diagram no room. */
  private static final int MAX_ROWS = 5;

  private static final double NAME = 40;
  private static final double CELL = 76;

  /** The share of the width for what Paxos peers have on their disks. */
  private static final double DISK = 0.5;

  private final Sketch page = sketch.upright();

  ColumnHeaders(Plan plan) {
    super(plan.atStep());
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
    page.box(new Box(0, 0, page.frame().width(), table + page.px(HEAD - 4)), 0, theme.ground());
    drawNames(table - page.px(8));
    Font font = page.font(14, false);
    for (int lane : view.rows() == null ? view.lanes() : List.<Integer>of()) {
      String status = page.fit(status(lane), font, view.laneHeight());
      page.centred(new Point(view.y(lane), table + page.px(31)), status, font, theme.second());
    }
    if (table > 0) {
      drawTable();
    }
  }

  /** A node's condition, whose cause may have scrolled out of sight; or "". */
  private String status(int lane) {
    if (timeline.size() == 0) {
      return "";
    }
    Roles.Role role = Roles.of(timeline).at(plan.present(), lane);
    if (protocol.isDown(plan.present(), lane)) {
      return "crashed";
    } else if (role.leads()) {
      String whole = "leads " + role.time() + " " + role.number();
      return page.width(whole, page.font(14, false)) <= view.laneHeight() ? whole : "leads";
    }
    for (Cut cut : Cut.after(plan.present(), timeline)) {
      List<Integer> named = cut.named(timeline, any -> true);
      if (cut.isOneWay() && named.get(0) == lane) {
        return "can't reach " + timeline.laneName(named.get(1));
      } else if (!cut.isOneWay() && named.contains(lane)) {
        return "cut off";
      }
    }
    return "";
  }

  private void drawNames(double top) {
    Font font = page.font(view.laneHeight() < page.px(100) ? 16 : 20, true);
    for (int lane : view.lanes()) {
      Point head = new Point(view.y(lane), top + page.px(20));
      page.centred(head, view.name(lane), font, theme.text());
    }
  }

  private void drawTable() {
    StateTable holdings = plan.holdings();
    boolean logs = !ServerTable.of(timeline).log().isEmpty();
    int columns = Math.min(logs ? 1 : CELLS, holdings.heads().size());
    boolean disks =
        plan.isSlide()
            && holdings.hasBallots()
            && rows().stream()
                .anyMatch(lane -> !Disks.of(timeline).at(timeline.size(), lane).isEmpty());
    double right = page.frame().width() * (disks ? 1 - DISK : 1);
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
    Font small = page.font(14, false);
    if (holdings.hasBallots() && Acceptors.of(timeline).manyInstances()) {
      page.words(0, baseline, "#" + holdings.instance(), small, theme.second());
    }
    if (logs) {
      entries.drawHead(baseline);
    } else if (disks) {
      page.words(right, baseline, "on disk", small, theme.muted());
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
      } else if (disks) {
        page.fitted(
            right, baseline, page.frame().width() - right, synced(lane), small, theme.second());
      }
    }
  }

  private String synced(int lane) {
    String saved =
        Disks.of(timeline).at(plan.present(), lane).stream()
            .filter(entry -> entry.durable() instanceof Value.Struct)
            .flatMap(entry -> protocol.saved(entry, true).stream())
            .collect(Collectors.joining("; "));
    return saved.isEmpty() ? StateTable.NOTHING : saved;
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
