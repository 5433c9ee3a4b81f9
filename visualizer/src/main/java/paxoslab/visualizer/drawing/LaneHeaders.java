package paxoslab.visualizer.drawing;

import java.util.OptionalInt;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Header.Group;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.drawing.layout.HeadingRoom;
import paxoslab.visualizer.drawing.layout.TableMoment;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.StateTable;
import paxoslab.visualizer.playback.state.ValueLabel;

/**
 * Draws the table to the left of a diagram's lanes, which shows each node's name and current state.
 *
 * <p>A server's row has its {@link StateColumns}. If the lane is high enough, <i>detail lines</i>
 * below a Paxos peer's name say what it waits for and has stored. Lengths in constants are pixels
 * at scale 1.
 */
final class LaneHeaders extends DiagramPainter {

  private static final double NAME_WIDTH = 56;
  private static final double GROUP_NAME_WIDTH = 100;

  /** The room between the logs and the lanes. */
  private static final double LOGS_MARGIN = 14;

  private static final double WIDTH_WITH_DISKS = 300;
  private static final double LINE_HEIGHT = HeadingRoom.LINE_HEIGHT;

  // The widths that the whole diagram needs before the headers may take more room.
  private static final double MIN_WIDTH_FOR_TABLE = 640;
  private static final double MIN_WIDTH_FOR_DISKS = 800;

  private static final double MIN_LANE_HEIGHT_FOR_DETAILS = 50;
  private static final double MIN_LANE_HEIGHT_ABOVE_VALUE_ROW = 64;

  /** How far a detail line may hang below its lane without touching the next name. */
  private static final double MAX_OVERHANG = 12;

  private final double width;
  private final double cellsLeft = cellsLeft(sketch);

  /**
   * The event whose state the table shows. At a violation, it may differ from the current event.
   */
  private final TableMoment moment;

  private final StateColumns columns;

  // While a row is drawn: the baseline of its next detail line, and where its room for them ends.
  private double nextBaseline;
  private double baselineLimit;

  LaneHeaders(Plan plan, double width) {
    super(plan);
    this.width = width;

    // The curtain is closed while a violation is revealed step by step. A what-if is a run in which
    // the user chooses what happens to a message.
    boolean mustShowCurrentEvent = !curtain.isOpen() || plan.isWhatIf();
    Finding violation = plan.hidesFuture() ? null : shownViolation().orElse(null);
    this.moment =
        mustShowCurrentEvent
            ? TableMoment.current(plan.present())
            : TableMoment.choose(timeline, plan.present(), content, plan.holdings(), violation);
    double margin = protocol.hasLogBesideLanes() ? sketch.px(LOGS_MARGIN) : 0;
    double room = Math.max(1, width - cellsLeft - margin);
    this.columns =
        new StateColumns(plan, moment.index(), new Box(cellsLeft, 0, room, view.laneHeight()));
  }

  /** The width of a table that has only the log. */
  static double logOnlyWidth(Sketch sketch, Timeline timeline) {
    return cellsLeft(sketch) + LaneLogs.width(sketch, timeline) + sketch.px(LOGS_MARGIN);
  }

  /** Returns the width of the headers, which is the same at every event of a run. */
  static double width(Sketch sketch, Timeline timeline) {
    double columnsWidth = StateColumns.width(sketch, timeline);
    if (isNarrow(sketch) || columnsWidth == 0) {
      return namesOnlyWidth(sketch, timeline);
    }
    boolean showsDisks =
        Protocol.of(timeline).drawsVoteBoxes()
            && ReconstructedDisks.of(timeline).areUsed()
            && sketch.frame().width() > sketch.px(MIN_WIDTH_FOR_DISKS);
    double margin = Protocol.of(timeline).hasLogBesideLanes() ? sketch.px(LOGS_MARGIN) : 0;
    return Math.max(
        cellsLeft(sketch) + columnsWidth + margin, showsDisks ? sketch.px(WIDTH_WITH_DISKS) : 0);
  }

  /** The instance whose cell in a store's log lies at a point. */
  OptionalInt instanceAt(Point point) {
    return hasRoomForTable() ? columns.instanceAt(point) : OptionalInt.empty();
  }

  private static double cellsLeft(Sketch sketch) {
    return sketch.px(DiagramSizes.LEFT_MARGIN + NAME_WIDTH);
  }

  static boolean isNarrow(Sketch sketch) {
    return sketch.frame().width() < sketch.px(MIN_WIDTH_FOR_TABLE);
  }

  /** The width of the lane headers with names only. */
  static double namesOnlyWidth(Sketch sketch, Timeline timeline) {
    return sketch.px(
        ShardHistory.of(timeline).isPresent() || GroupLanes.areUsed(timeline)
            ? GROUP_NAME_WIDTH
            : DiagramSizes.LEFT_MARGIN + NAME_WIDTH + 4);
  }

  /** Covers whatever sticks out of the lanes, and draws the headers. */
  void draw() {
    double top = view.area().y() - sketch.px(DiagramSizes.TOP_MARGIN);
    double height = view.area().bottom() + sketch.px(DiagramSizes.RULER_HEIGHT) - top;
    double left = view.area().x() - sketch.px(10);
    sketch.box(new Box(0, top, left, height), /* arc= */ 0, theme.ground());
    double right = view.area().right() + sketch.px(10);
    sketch.box(
        new Box(right, top, sketch.frame().width() - right, height), /* arc= */ 0, theme.ground());

    double fontSize = rowFont(20, /* bold= */ true).size();
    double previousNameBottom = top;

    if (view.lanes().stream().anyMatch(this::showsState)) {
      drawHeadings(view.y(view.lanes().getFirst()) - sketch.px(HeadingRoom.BASELINE));
      if (moment.legendNote() != null) {
        legend.note(moment.legendNote());
      }
    }
    for (int lane : view.lanes()) {
      double baseline = view.y(lane) + fontSize * 0.36;
      if (baseline - fontSize < previousNameBottom) {
        continue; // With this many lanes, not all names fit.
      }
      previousNameBottom = baseline - fontSize * 0.1;
      drawRow(lane, baseline, fontSize);
    }
  }

  /** A font for a row's first line, which shrinks with low lanes. */
  private Font rowFont(double size, boolean bold) {
    // A replay's caption may mention any node, so small names are better than missing ones.
    double minSize = plan.isReplay() ? 8 : sketch.px(14);
    return new Font(Math.min(sketch.px(size), Math.max(minSize, view.laneHeight())), bold);
  }

  /** False if the headers are only wide enough for names. */
  private boolean hasRoomForTable() {
    return width > sketch.px(GROUP_NAME_WIDTH);
  }

  private boolean showsState(int lane) {
    return hasRoomForTable() && !timeline.isClient(lane) && !view.isGroupLane(lane);
  }

  private boolean hasRoomForDetails() {
    return view.laneHeight() >= sketch.px(MIN_LANE_HEIGHT_FOR_DETAILS);
  }

  private void drawHeadings(double baseline) {
    if (!view.headingRoom().fitsHeadings()) {
      if (protocol.drawsVoteBoxes() && Acceptors.of(timeline).manyInstances()) {
        legend.note("table of instance " + plan.lastInstance());
      }
      return;
    }

    columns.drawHeadings(baseline);
    // A trace doesn't record a server's memory, which may differ if the server is buggy.
    if (content instanceof Content.Run && view.headingRoom().fitsSource()) {
      boolean readsDisks =
          plan.holdings() instanceof StateTable.Declared
              && ReconstructedDisks.of(timeline).areUsed();
      String source = readsDisks ? "as sent or saved" : "from messages";
      sketch.words(
          cellsLeft, baseline - sketch.px(LINE_HEIGHT), source, plainFont(14), theme.muted());
    }
  }

  private void drawRow(int lane, double baseline, double fontSize) {
    double left = sketch.px(DiagramSizes.LEFT_MARGIN);
    double room = (showsState(lane) ? cellsLeft : width) - left - sketch.px(4);
    boolean isMuted = isDown(lane) && !view.isGroupLane(lane) && !view.hasGroupBoxes();
    Font font = new Font(fontSize, /* bold= */ true);
    sketch.fitted(
        left, baseline, room, view.rowName(lane), font, isMuted ? theme.muted() : theme.text());

    new SideMarks(plan).drawBadge(lane);
    nextBaseline = baseline + sketch.px(content instanceof Content.Lecture ? 20 : 22);
    baselineLimit = bottomOfRow(lane);
    drawSubtitle(lane);
    if (!showsState(lane)) {
      return;
    }
    columns.drawRow(lane, view.y(lane));
    if (!protocol.drawsVoteBoxes() || timeline.isScripted(plan.present(), lane)) {
      return;
    } else if (isDown(lane)) {
      nextBaseline += sketch.px(LINE_HEIGHT); // The subtitle has this line.
    } else {
      drawForgetting(lane);
    }
    // Only their author knows the disks' fields, and a proof's captions name the writes that
    // matter.
    if (hasRoomForDetails() && !plan.isReplay() && !plan.isProof()) {
      int maxLines = (int) Math.ceil((baselineLimit - nextBaseline) / sketch.px(LINE_HEIGHT));
      for (StorageLine line :
          StorageLine.truncate(StorageLine.forPeer(plan, moment.index(), lane), maxLines)) {
        sketch.words(left, nextBaseline, line.tag(), plainFont(14), theme.muted());
        int ink = line.muted() ? theme.muted() : theme.text();
        drawDetail(cellsLeft, line.text(), sketch.font(14, line.bold()), ink);
      }
    }
  }

  /** Says what keeps a Paxos peer from forgetting, or that it has failed to. */
  private void drawForgetting(int lane) {
    int index = latestIndex();
    ForgettingTracker tracker = ForgettingTracker.of(timeline);
    double left = sketch.px(DiagramSizes.LEFT_MARGIN);
    Finding violation = shownViolation().filter(found -> found.peer() == lane).orElse(null);
    if (violation != null && violation.violates(Rules.VALUES_RELEASED) && curtain.isOpen()) {
      drawDetail(left, "holds a value", boldFont(14), theme.violation());
    } else if (!plan.isReplay()) {
      // In a proof, only peers that fail to forget need their reasons.
      if (!plan.isProof() || shownViolation().orElseThrow().violates(Rules.MIN_PROGRESS)) {
        drawDetail(left, tracker.describeStatus(index, lane), plainFont(14), theme.text());
      }
    } else if (timeline.faultsAfter(index).isDeaf(lane)) {
      drawDetail(left, "receives no requests", plainFont(14), theme.second());
    } else {
      drawDetail(left, ownValue(index, lane), plainFont(14), theme.second());
    }
  }

  /** The start may lie on an earlier page. */
  private String ownValue(int index, int lane) {
    return Acceptors.of(timeline).pendingValues(index, plan.lastInstance(), lane).stream()
        .findFirst()
        .map(value -> "own: " + ValueLabel.of(value, timeline))
        .orElse("");
  }

  /** Writes the next detail line if there is room. */
  private void drawDetail(double left, String text, Font font, int ink) {
    if (nextBaseline < baselineLimit && !text.isEmpty()) {
      sketch.fitted(left, nextBaseline, width - left - sketch.px(LOGS_MARGIN), text, font, ink);
      nextBaseline += sketch.px(LINE_HEIGHT);
    }
  }

  /** The current event or the one that the table shows, whichever is later. */
  private int latestIndex() {
    return Math.max(plan.present(), moment.index());
  }

  /** True if a node is shown as crashed. Outside of steps, only a permanent crash counts. */
  private boolean isDown(int lane) {
    int index = latestIndex();
    return timeline.size() > 0
        && (plan.isReplay() || !curtain.isOpen()
            ? timeline.faultsAfter(index).isDown(lane)
            : timeline.killedAt(lane) <= index);
  }

  /**
   * Where a lane's room for detail lines ends. The last lane must stay clear of what is below it.
   */
  private double bottomOfRow(int lane) {
    double bottom = view.y(lane) + view.laneHeight() / 2 + sketch.px(MAX_OVERHANG);
    boolean isTight = !plan.isWhatIf() && (plan.hasObject() || !plan.hasRuler());
    double lastLaneOverhang = isTight ? -4 : MAX_OVERHANG;
    return Math.min(bottom, view.area().bottom() + sketch.px(lastLaneOverhang));
  }

  /**
   * Writes "crashed", "client", "scripted" or the size of a replica group directly below the name.
   */
  private void drawSubtitle(int lane) {
    boolean crashed = isDown(lane);
    double left = sketch.px(DiagramSizes.LEFT_MARGIN);
    Font font = plainFont(14);
    Group group = view.hasGroupBoxes() ? timeline.group(lane).orElse(null) : null;
    // A subtitle must not touch the heading of the row of values below the lanes.
    boolean hasValueRow = plan.hasObject();
    boolean crowded = hasValueRow && view.laneHeight() < sketch.px(MIN_LANE_HEIGHT_ABOVE_VALUE_ROW);
    if (view.isSharedRow(lane)) {
      return;
    } else if (group != null) {
      String servers = group.nodes().size() + " servers";
      sketch.fitted(left, nextBaseline, width - left, servers, font, theme.second());
    } else if (view.isGroupLane(lane)) {
      if (view.laneHeight() >= sketch.px(2 * LINE_HEIGHT)) {
        sketch.words(
            left, nextBaseline, GroupCrashMarks.describeServers(plan, lane), font, theme.second());
      }
    } else if (hasRoomForDetails() && !crowded && (crashed || timeline.isClient(lane))) {
      sketch.words(left, nextBaseline, crashed ? "crashed" : "client", font, theme.second());
    } else if (hasRoomForDetails()
        && !showsState(lane)
        && timeline.isScripted(plan.present(), lane)) {
      sketch.words(left, nextBaseline, "scripted", font, theme.second());

    } else if (crashed
        && content instanceof Content.Replay page
        && timeline.faultsAfter(page.firstEvent() - 1).isDown(lane)) {
      // The crash is on an earlier page, and a subtitle has no room, so the lane itself says it.
      double textWidth = sketch.width("crashed ", font);
      Box tag =
          new Box(
              view.area().x() - sketch.px(2),
              view.y(lane) - font.size() / 2,
              textWidth,
              font.size());
      sketch.box(tag, /* arc= */ 0, theme.ground());
      sketch.words(
          tag.x(),
          view.y(lane) + 0.36 * font.size(),
          "crashed",
          rowFont(14, /* bold= */ false),
          theme.second());
      labels.reserve(tag);
    }
  }
}
