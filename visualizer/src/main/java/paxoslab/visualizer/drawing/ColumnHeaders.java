package paxoslab.visualizer.drawing;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Roles;

/**
 * Draws the header of the vertical diagram for phones, in which time runs down and each node's lane
 * is a column. The header has a table of the servers' state, and below it each lane's name and
 * status. Constants are in pixels at scale 1.
 */
final class ColumnHeaders extends DiagramPainter {
  /** The height of the lanes' names and statuses. */
  static final double NAMES_HEIGHT = 44;

  private static final double ROW_HEIGHT = 22;

  /** A table with more rows would leave no room for the diagram. */
  private static final int MAX_ROWS = 5;

  private static final double NAME_WIDTH = 40;

  /**
   * The sketch in page coordinates. The inherited one swaps x and y, so a lane's y is its x here.
   */
  private final Sketch page = sketch.upright();

  ColumnHeaders(Plan plan) {
    super(plan.atStep());
  }

  /** The height of the table above the names, at scale 1; 0 if the run has none. */
  static double tableHeight(Timeline run) {
    boolean empty =
        Protocol.of(run).stateTable(/* instance= */ 0, /* index= */ -1).headings().isEmpty()
            && !Protocol.of(run).hasLogBesideLanes();
    return empty ? 0 : ROW_HEIGHT * (Math.min(run.peerLanes().size(), MAX_ROWS) + 1) + 8;
  }

  /** Draws the state at the top, because the bottom of a phone's page is often scrolled away. */
  void draw() {
    double tableHeight = page.px(tableHeight(timeline));
    page.box(
        new Box(0, 0, page.frame().width(), tableHeight + page.px(NAMES_HEIGHT - 4)),
        /* arc= */ 0,
        theme.ground());
    drawNames(tableHeight - page.px(8));
    Font font = plainFont(14);
    for (int lane : view.hasGroupBoxes() ? List.<Integer>of() : view.lanes()) {
      String status = status(lane);
      if (status != null) {
        Point centre = new Point(view.y(lane), tableHeight + page.px(31));
        page.centred(centre, page.fit(status, font, view.laneHeight()), font, theme.second());
      }
    }
    if (tableHeight > 0) {
      drawTable();
    }
  }

  /**
   * Says whether a node has crashed, is scripted, leads or is cut off; null if none of these
   * applies.
   */
  private @Nullable String status(int lane) {
    if (timeline.size() == 0 || view.isSharedRow(lane)) {
      return null;
    } else if (view.isGroupLane(lane)) {
      return GroupCrashMarks.describeServers(plan, lane);
    }
    Roles.Role role = Roles.of(timeline).at(plan.present(), lane);
    if (timeline.faultsAfter(plan.present()).isDown(lane)) {
      return "crashed";
    } else if (timeline.isScripted(plan.present(), lane)) {
      return "scripted";
    } else if (role.leads()) {
      String fullText = "leads " + role.epochName() + " " + role.epoch();
      return page.width(fullText, plainFont(14)) <= view.laneHeight() ? fullText : "leads";
    }
    for (Cut cut : plan.showsPartitions() ? Cut.after(plan.present(), timeline) : List.<Cut>of()) {
      // These are the isolated nodes or, for a one-way cut, its sender and its receiver.
      List<Integer> affectedLanes = cut.named(timeline, _ -> true);
      if (cut.isOneWay() && affectedLanes.get(0) == lane) {
        return "can't reach " + timeline.laneName(affectedLanes.get(1));
      } else if (!cut.isOneWay() && affectedLanes.contains(lane)) {
        return "cut off";
      }
    }
    return new SideMarks(plan).sideOf(lane).map(side -> "side " + side.letter()).orElse(null);
  }

  private void drawNames(double top) {
    Font font = boldFont(view.laneHeight() < page.px(100) ? 16 : 20);
    for (int lane : view.lanes()) {
      Point head = new Point(view.y(lane), top + page.px(20));
      page.centred(head, view.rowName(lane), font, theme.text());
    }
  }

  /** Draws a row for each server: its name, and its {@link StateColumns}. */
  private void drawTable() {
    double left = page.px(NAME_WIDTH);
    Box row = new Box(left, 0, page.frame().width() - left - page.px(4), page.px(ROW_HEIGHT));
    StateColumns columns = new StateColumns(plan.upright(), plan.present(), row);
    double baseline = page.px(16);
    columns.drawHeadings(baseline);
    for (int lane : tableLanes()) {
      baseline += row.height();
      page.fitted(
          0, baseline, left - page.px(4), timeline.laneName(lane), boldFont(15), theme.text());
      columns.drawRow(lane, baseline - page.px(5));
    }
  }

  /**
   * The servers that get a row. If there are too many, those with a lane in the diagram are
   * preferred.
   */
  private List<Integer> tableLanes() {
    return timeline.peerLanes().stream()
        .sorted(Comparator.comparing(view::isFolded))
        .limit(MAX_ROWS)
        .sorted()
        .toList();
  }
}
