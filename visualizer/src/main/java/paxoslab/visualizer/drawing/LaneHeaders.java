package paxoslab.visualizer.drawing;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Header.Group;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.drawing.layout.HeadingRoom;
import paxoslab.visualizer.drawing.layout.TableMoment;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.StateTable;

/**
 * Draws the table to the left of a diagram's lanes, which shows each node's name and current state.
 *
 * <p>A server's row has the cells of the protocol's {@link StateTable}, such as its promise or its
 * term, followed by its {@link LaneLogs log}. If the lane is high enough, <i>detail lines</i> below
 * the name say what the server waits for and has stored. Lengths in constants are pixels at scale
 * 1.
 */
final class LaneHeaders extends DiagramPainter {

  private static final double NAME_WIDTH = 56;
  private static final double GROUP_NAME_WIDTH = 100;
  private static final double COLUMN_WIDTH = 72;
  private static final double DONE_COLUMN_WIDTH = 44;
  private static final double MIN_DETAILS_WIDTH = 128;

  /** The room between the logs and the lanes. */
  private static final double LOGS_MARGIN = 14;

  private static final double WIDTH_WITH_DISKS = 300;
  private static final double LINE_HEIGHT = HeadingRoom.LINE_HEIGHT;

  // The widths that the whole diagram needs before the headers may take more room.
  private static final double MIN_WIDTH_FOR_TABLE = 640;
  private static final double MIN_WIDTH_FOR_DISKS = 800;

  private static final double MIN_LANE_HEIGHT_FOR_DETAILS = 50;
  private static final double MIN_LANE_HEIGHT_ABOVE_VALUE_ROW = 64;

  /** How far a detail line may extend into the lanes, which start with free space. */
  static final double LANE_OVERLAP = 16;

  /** How far a detail line may hang below its lane without touching the next name. */
  private static final double MAX_OVERHANG = 12;

  private final double width;
  private final double cellsLeft = cellsLeft(sketch);

  /** The x coordinate of the log column; equal to the width if there is none. */
  private final double logsLeft;

  private final StateTable table;

  /**
   * The event whose state the table shows. At a violation, it may differ from the current event.
   */
  private final TableMoment moment;

  private final int columnCount;

  /** Null if the diagram has no logs, or no room for them. */
  private final @Nullable LaneLogs logs;

  // While a row is drawn: the baseline of its next detail line, and where its room for them ends.
  private double nextBaseline;
  private double baselineLimit;

  LaneHeaders(Plan plan, double width) {
    super(plan);
    this.width = width;
    this.table = plan.holdings();

    // The curtain is closed while a violation is revealed step by step. A what-if is a run in which
    // the user chooses what happens to a message.
    boolean mustShowCurrentEvent = !curtain.isOpen() || plan.isWhatIf();
    Finding violation = plan.hidesFuture() ? null : shownViolation().orElse(null);
    this.moment =
        mustShowCurrentEvent
            ? TableMoment.current(plan.present())
            : TableMoment.choose(timeline, plan.present(), content, table, violation);

    int allColumns = isInstanceReplay(timeline, content) ? 0 : table.columnsBesideLog();
    double logsRight = width - sketch.px(LOGS_MARGIN);
    boolean hasLogs = hasRoomForTable() && protocol.hasLogBesideLanes();
    // If a violation's captioned proof doesn't depend on votes, a lab's logs replace all columns
    // but the first.
    boolean needsVotes =
        !plan.isWordedProof()
            || shownViolation()
                .filter(found -> found.facts().fields().contains("vote"))
                .isPresent();
    this.columnCount =
        hasLogs && !needsVotes && table instanceof StateTable.Declared
            ? Math.min(1, allColumns)
            : allColumns;
    this.logsLeft = hasLogs ? cellsLeft + columnCount * columnWidth() : width;
    this.logs =
        hasLogs ? new LaneLogs(plan, moment.index(), logsLeft, logsRight, view.laneHeight()) : null;
  }

  /** The boxes of such a replay show every promise and sync, so its table has only the log. */
  static boolean isInstanceReplay(Timeline run, Content content) {
    return content instanceof Content.Replay && Protocol.of(run).drawsVoteBoxes();
  }

  /** The width of a table that has only the log. */
  static double logOnlyWidth(Sketch sketch, Timeline timeline) {
    return cellsLeft(sketch) + LaneLogs.width(sketch, timeline) + sketch.px(LOGS_MARGIN);
  }

  /** Returns the width of the headers, which is the same at every event of a run. */
  static double width(Sketch sketch, Timeline timeline) {
    Protocol protocol = Protocol.of(timeline);
    // A peer's done() and min() may replace its promise.
    double cellsWidth =
        IntStream.of(-1, timeline.size())
            .mapToObj(index -> protocol.stateTable(/* instance= */ 0, index))
            .mapToDouble(table -> table.columnsBesideLog() * sketch.px(columnWidth(table)))
            .max()
            .orElseThrow();
    if (isNarrow(sketch) || (cellsWidth == 0 && !protocol.hasLogBesideLanes())) {
      return namesOnlyWidth(sketch, timeline);
    }
    double width =
        cellsWidth
            + (protocol.hasLogBesideLanes() ? logOnlyWidth(sketch, timeline) : cellsLeft(sketch));
    if (!ReconstructedDisks.of(timeline).areUsed()) {
      return width;
    }
    boolean hasRoom = sketch.frame().width() > sketch.px(MIN_WIDTH_FOR_DISKS);
    return Math.max(
        width,
        protocol.drawsVoteBoxes() && hasRoom
            ? sketch.px(WIDTH_WITH_DISKS)
            : cellsLeft(sketch) + sketch.px(MIN_DETAILS_WIDTH));
  }

  private static double columnWidth(StateTable table) {
    return table instanceof StateTable.DoneAndMin ? DONE_COLUMN_WIDTH : COLUMN_WIDTH;
  }

  private double columnWidth() {
    return sketch.px(columnWidth(table));
  }

  /** The instance whose cell in a store's log lies at a point. */
  OptionalInt instanceAt(Point point) {
    return logs == null ? OptionalInt.empty() : logs.instanceAt(point);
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
        ShardHistory.of(timeline).isPresent()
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
    int firstMark = sketch.marks().size();
    if (view.lanes().stream().anyMatch(this::showsState)) {
      drawHeadings(view.y(view.lanes().get(0)) - sketch.px(HeadingRoom.BASELINE));
      if (moment.legendNote() != null) {
        addToLegend(moment.legendNote());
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
    keepLabelsOff(sketch.marks().subList(firstMark, sketch.marks().size()));
  }

  /** The headers' texts may reach into the lanes. */
  private void keepLabelsOff(List<Mark> headers) {
    if (plan.isReplay()) {
      for (Mark mark : headers) {
        if (mark instanceof Mark.Words words) {
          double height = words.font().size();
          labels.reserve(
              new Box(
                  words.left().x(),
                  words.left().y() - height,
                  sketch.width(words.text(), words.font()),
                  height));
        }
      }
      return;
    }
    // A violation's labels must not move between its steps, so they avoid all that may be written.
    boolean mayHaveLongDetails =
        hasRoomForDetails()
            && width < sketch.px(WIDTH_WITH_DISKS)
            && ReconstructedDisks.of(timeline).areUsed();
    for (int lane : view.lanes()) {
      if (showsState(lane)) {
        labels.reserve(new Box(0, view.y(lane), width - sketch.px(4), 1));
        if (mayHaveLongDetails) {
          double top = view.y(lane) + sketch.px(LINE_HEIGHT);
          labels.reserve(new Box(0, top, width + sketch.px(LANE_OVERLAP), bottomOfRow(lane) - top));
        }
      }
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
    Font font = plainFont(14);
    if (!view.headingRoom().fitsHeadings()) {
      if (protocol.drawsVoteBoxes() && Acceptors.of(timeline).manyInstances()) {
        addToLegend("table of instance " + table.instance());
      }
      return;
    }

    for (int i = 0; i < columnCount; i++) {
      sketch.fitted(
          columnLeft(i),
          baseline,
          columnLeft(i + 1) - columnLeft(i),
          table.headings().get(i),
          font,
          theme.muted());
    }
    if (logs != null) {
      logs.drawHeadings(baseline);
    }
    // A trace doesn't record a server's memory, which may differ if the server is buggy.
    if (plan.isDiagnosis() && view.headingRoom().fitsSource()) {
      String source =
          ReconstructedDisks.of(timeline).areUsed() ? "as sent or saved" : "from messages";
      sketch.words(cellsLeft, baseline - sketch.px(LINE_HEIGHT), source, font, theme.muted());
    }
  }

  /** The x coordinate of a column. The last column takes the remaining width. */
  private double columnLeft(int column) {
    return column == columnCount ? logsLeft : cellsLeft + column * columnWidth();
  }

  /** Draws a server's cells, and highlights those that the current event changed. */
  private void drawCells(int lane, double baseline) {
    // A new term appears as soon as its message arrives, but the vote only once it is written.
    // At a violation, include the writes that follow, so that the two cells agree.
    boolean hasTerms = view.ribbon() > 0;
    boolean includesWrites = shownViolation().isPresent() && hasTerms && curtain.isOpen();
    int index =
        includesWrites
            ? ReconstructedDisks.of(timeline).afterWrites(plan.present())
            : moment.index();
    for (int i = 0; i < columnCount; i++) {
      String cell = table.at(index, lane, i);
      if (cell.equals(StateTable.UNKNOWN)) {
        addToLegend(StateTable.UNKNOWN + ": unknown");
      }
      boolean changed =
          table.changes(plan.present(), lane, i) && cell.equals(table.at(plan.present(), lane, i));
      Font font = rowFont(16, changed);
      boolean isTermColumn = table.headings().get(i).equals(Roles.of(timeline).epochName());
      Roles.Role role = Roles.of(timeline).at(plan.present(), lane);
      boolean leads =
          isTermColumn && role.leads() && (plan.isSlide() || content instanceof Content.Run);
      String fullText = cell + (leads ? " leads" : "");
      String text = sketch.fit(fullText, font, columnLeft(i + 1) - columnLeft(i) - sketch.px(4));
      if (changed) {
        double pad = sketch.px(6);
        double boxWidth = sketch.width(text, font) + 2 * pad;
        sketch.box(
            new Box(
                columnLeft(i) - pad, baseline - 1.25 * font.size(), boxWidth, 1.75 * font.size()),
            4,
            theme.now());
      }
      sketch.words(
          columnLeft(i),
          baseline,
          text,
          font,
          isTermColumn ? theme.words(palette.termInk(role.epoch())) : theme.text());
    }
  }

  private void drawRow(int lane, double baseline, double fontSize) {
    double left = sketch.px(DiagramSizes.LEFT_MARGIN);
    double room = (showsState(lane) ? cellsLeft : width) - left - sketch.px(4);
    sketch.fitted(
        left,
        baseline,
        room,
        view.name(lane),
        new Font(fontSize, /* bold= */ true),
        isDown(lane) && !view.isGroupLane(lane) && view.rows() == null
            ? theme.muted()
            : theme.text());

    nextBaseline = baseline + sketch.px(content instanceof Content.Lecture ? 20 : 22);
    baselineLimit = bottomOfRow(lane);
    drawSubtitle(lane, isDown(lane));
    if (!showsState(lane)) {
      return;
    }

    if (timeline.isScripted(plan.present(), lane)) {
      Font font = rowFont(14, /* bold= */ false);
      String text = "scripted by the test";
      boolean fits = sketch.width(text, font) <= width - cellsLeft;
      sketch.words(cellsLeft, baseline, fits ? text : "scripted", font, theme.second());
      return;
    }
    drawCells(lane, baseline);
    if (logs != null && view.laneHeight() >= sketch.px(14)) {
      logs.drawRow(lane, view.y(lane));
    }
    if (protocol.drawsVoteBoxes()) {
      drawForgetting(lane);
    }
    // A passing run's disks agree with its table, and only their author knows their fields.
    if (hasRoomForDetails() && !plan.isReplay()) {
      drawDisk(lane);
    }
  }

  /** Says what keeps a Paxos peer from forgetting, or that it has failed to. */
  private void drawForgetting(int lane) {
    int index = latestIndex();
    ForgettingTracker tracker = ForgettingTracker.of(timeline);
    boolean leaks =
        curtain.isOpen()
            && shownViolation()
                .filter(
                    found ->
                        found.peer() == lane && found.rule().equals(Rules.VALUES_RELEASED.id()))
                .isPresent();
    if (leaks) {
      drawDetail(/* tag= */ null, "holds a value", boldFont(14), theme.violation());
    } else if (!plan.isReplay()) {
      drawDetail(/* tag= */ null, tracker.describeStatus(index, lane), plainFont(14), theme.text());
    } else if (!isDown(lane) && nextBaseline < baselineLimit) {
      String text =
          timeline.faultsAfter(index).isDeaf(lane)
              ? "receives no requests"
              : tracker.describeInstance(index, lane, table.instance());
      double left = sketch.px(DiagramSizes.LEFT_MARGIN);
      sketch.fitted(left, nextBaseline, width - left, text, plainFont(14), theme.second());
    }
  }

  private void drawDisk(int lane) {
    if (plan.present() >= protocol.listsDiskFrom(lane, this::isInDiagram)) {
      if (isDown(lane)) {
        nextBaseline += sketch.px(LINE_HEIGHT); // The tag "disk" would overwrite the subtitle.
      }
      int maxLines = (int) Math.ceil((baselineLimit - nextBaseline) / sketch.px(LINE_HEIGHT));
      List<StorageLine> lines =
          StorageLine.forPeer(plan, moment.index(), lane, /* wide= */ logs != null);
      for (StorageLine line : StorageLine.truncate(lines, maxLines)) {
        int ink = line.muted() ? theme.muted() : theme.text();
        drawDetail(line.tag(), line.text(), sketch.font(14, line.bold()), ink);
      }
    } else if (!timeline.faultsAfter(latestIndex()).isDown(lane) && plan.isDiagnosis()) {
      // The reader may be looking for a bug, so show the writes that no message has revealed yet.
      // The log's cells show a handler's write as soon as its message arrives.
      ReconstructedDisks disks = ReconstructedDisks.of(timeline);
      int index =
          ServerTable.of(timeline).isLogFromDisk(lane)
              ? disks.afterWrites(moment.index())
              : moment.index();
      drawDetail("wrote", disks.describeUnsentChanges(index, lane), plainFont(14), theme.text());
    }
  }

  /** The current event or the one that the table shows, whichever is later. */
  private int latestIndex() {
    return Math.max(plan.present(), moment.index());
  }

  /** True if a node is shown as crashed. Outside a replay, only a permanent crash counts. */
  private boolean isDown(int lane) {
    int index = latestIndex();
    return timeline.size() > 0
        && (plan.isReplay()
            ? timeline.faultsAfter(index).isDown(lane)
            : timeline.killedAt(lane) <= index);
  }

  /**
   * Where a lane's room for detail lines ends. The last lane must stay clear of what is below it.
   */
  private double bottomOfRow(int lane) {
    double bottom = view.y(lane) + view.laneHeight() / 2 + sketch.px(MAX_OVERHANG);
    double lastLaneOverhang = MAX_OVERHANG;
    if (!plan.isWhatIf() && (plan.hasObject() || !plan.hasRuler())) {
      lastLaneOverhang = -4;
    }
    return Math.min(bottom, view.area().bottom() + sketch.px(lastLaneOverhang));
  }

  /**
   * Writes "crashed", "client", "scripted" or the size of a replica group directly below the name.
   */
  private void drawSubtitle(int lane, boolean crashed) {
    double left = sketch.px(DiagramSizes.LEFT_MARGIN);
    Font font = plainFont(14);
    boolean lanesAreReplicaGroups = view.rows() != null;
    Group group = lanesAreReplicaGroups ? timeline.group(lane).orElse(null) : null;
    // A subtitle must not touch the heading of the row of values below the lanes.
    boolean hasValueRow = plan.hasObject();
    boolean crowded = hasValueRow && view.laneHeight() < sketch.px(MIN_LANE_HEIGHT_ABOVE_VALUE_ROW);
    if (group != null) {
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

  /**
   * Writes the next detail line if there is room, with its tag in the name column. A list that is
   * too long is cut after a whole item.
   */
  private void drawDetail(@Nullable String tag, String text, Font font, int ink) {
    if (nextBaseline >= baselineLimit || text.isEmpty()) {
      return;
    }
    double room = width - cellsLeft + sketch.px(LANE_OVERLAP);
    String shortened = text;
    int end = text.lastIndexOf(", ");
    while (end > 0 && sketch.width(shortened, font) > room) {
      shortened = text.substring(0, end) + ", …";
      end = text.lastIndexOf(", ", end - 1);
    }
    if (tag != null) {
      sketch.fitted(
          sketch.px(DiagramSizes.LEFT_MARGIN),
          nextBaseline,
          sketch.px(NAME_WIDTH - 4),
          tag,
          font,
          theme.muted());
    }
    sketch.fitted(cellsLeft, nextBaseline, room, shortened, font, ink);
    nextBaseline += sketch.px(LINE_HEIGHT);
  }
}
