package paxoslab.visualizer.drawing;

import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.HostRules;
import paxoslab.rules.Rules;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.logs.LogCells;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.StateTable;

/**
 * Draws what follows a server's name in a diagram: the cells of the protocol's {@link StateTable},
 * such as its promise or its term, and then its log. Constants are pixels at scale 1.
 */
final class StateColumns extends DiagramPainter {
  static final String UNKNOWN_NOTE = StateTable.UNKNOWN + ": unknown";

  private static final double COLUMN_WIDTH = 72;
  private static final double DONE_COLUMN_WIDTH = 50;

  private final StateTable table = plan.holdings();

  /** The event after which the state is shown. */
  private final int index;

  /** The horizontal extent of the columns, and the greatest height of a row. */
  private final Box row;

  private final int columnCount;
  private final @Nullable LaneLogs logs;

  StateColumns(Plan plan, int index, Box row) {
    super(plan);
    this.index = index;
    this.row = row;
    boolean hasLogs =
        protocol.hasLogBesideLanes()
            && !(plan.isVerdict() && isOfMinAlone(timeline, plan.present()));
    int count = isInstanceReplay(timeline, content) ? 0 : table.headings().size();
    // A lab's logs replace all columns but the first on a phone, and in a captioned proof that
    // doesn't depend on votes.
    boolean needsVotes =
        !(plan.isWordedProof() || plan.isVerdict())
            || shownViolation()
                .filter(found -> found.facts().fields().contains("vote"))
                .isPresent();
    boolean yieldsToLogs =
        table instanceof StateTable.Declared && (!needsVotes || LaneHeaders.isNarrow(sketch));
    this.columnCount = hasLogs && yieldsToLogs ? Math.min(1, count) : count;
    double logsLeft = left(columnCount);
    this.logs =
        hasLogs
            ? new LaneLogs(plan, index, new Box(logsLeft, 0, row.right() - logsLeft, row.height()))
            : null;
  }

  /** The boxes of such a replay show every promise and sync, so its table has only the log. */
  static boolean isInstanceReplay(Timeline run, Content content) {
    return content instanceof Content.Replay && Protocol.of(run).drawsVoteBoxes();
  }

  /** True if the violation at an event is about done() and min(), and names no instance. */
  static boolean isOfMinAlone(Timeline run, int index) {
    return Protocol.of(run).drawsVoteBoxes()
        && ForgettingTracker.of(run).isAboutForgetting(index)
        && Evidence.violationToShow(run, index)
            .filter(violation ->
                violation.violatesAny(
                    Set.of(
                        Rules.MIN_BOUND,
                        Rules.MIN_MONOTONE,
                        Rules.MIN_PROGRESS,
                        Rules.DONE_HONEST,
                        HostRules.TASK_LEAK)))
            .isPresent();
  }

  /** The width of all columns, which is the same at every event of a run; 0 if it has none. */
  static double width(Sketch sketch, Timeline run) {
    // Beside a promise, a vote's cell has room for the word "ballot".
    boolean namesBallots =
        Protocol.of(run).drawsVoteBoxes() && run.hasBallots() && !run.hasClients();
    double name = namesBallots ? new LogCells(run, sketch).epochNameWidth() : 0;
    // A peer's done() and min() may replace its promise.
    return LaneLogs.width(sketch, run)
        + name
        + IntStream.of(-1, run.size())
            .mapToObj(index -> Protocol.of(run).stateTable(/* instance= */ 0, index))
            .mapToDouble(table -> table.headings().size() * sketch.px(columnWidth(table)))
            .max()
            .orElseThrow();
  }

  private static double columnWidth(StateTable table) {
    return table instanceof StateTable.DoneAndMin ? DONE_COLUMN_WIDTH : COLUMN_WIDTH;
  }

  private double left(int column) {
    return row.x() + column * sketch.px(columnWidth(table));
  }

  /** The last column takes the remaining width. */
  private double room(int column) {
    return (logs == null && column == columnCount - 1 ? row.right() : left(column + 1))
        - left(column);
  }

  void drawHeadings(double baseline) {
    for (int column = 0; column < columnCount; column++) {
      String heading = table.headings().get(column);
      sketch.fitted(left(column), baseline, room(column), heading, plainFont(14), theme.muted());
    }
    if (table instanceof StateTable.DoneAndMin && columnCount > 0 && !curtain.isOpen()) {
      legend.hint("min: lowest instance still kept");
    }
    if (logs != null) {
      logs.drawHeadings(baseline);
    }
  }

  /** Draws a server's row, whose middle is at {@code y}. */
  void drawRow(int lane, double y) {
    double fontSize = Math.clamp(row.height(), sketch.px(14), sketch.px(16));
    double baseline = y + 0.4 * fontSize;
    if (timeline.isScripted(plan.present(), lane)) {
      String text = "scripted by the test";
      boolean fits = sketch.width(text, plainFont(14)) <= row.width();
      sketch.words(row.x(), baseline, fits ? text : "scripted", plainFont(14), theme.second());
      return;
    }
    boolean showsUnknown = false;
    for (int column = 0; column < columnCount; column++) {
      showsUnknown |= drawCell(lane, column, baseline, fontSize).equals(StateTable.UNKNOWN);
    }
    if (logs != null && row.height() >= sketch.px(14)) {
      logs.drawRow(lane, y);
    }
    if (showsUnknown) {
      legend.note(UNKNOWN_NOTE);
    }
  }

  /** Draws a cell, highlighted if the current event has changed it, and returns its value. */
  private String drawCell(int lane, int column, double baseline, double fontSize) {
    // A new term appears as soon as its message arrives, but the vote only once it is written.
    // At a violation, include the writes that follow, so that the two cells agree.
    boolean includesWrites = shownViolation().isPresent() && view.ribbon() > 0 && curtain.isOpen();
    int now = plan.present();
    String cell =
        table.at(
            includesWrites ? ReconstructedDisks.of(timeline).afterWrites(now) : index,
            lane,
            column);

    boolean changed =
        !cell.isEmpty()
            && cell.equals(table.at(now, lane, column))
            && !cell.equals(table.at(now - 1, lane, column));
    Font font = new Font(fontSize, changed);
    boolean isTermColumn = table.headings().get(column).equals(Roles.of(timeline).epochName());
    Roles.Role role = Roles.of(timeline).at(now, lane);
    boolean leads =
        isTermColumn && role.leads() && (plan.isSlide() || content instanceof Content.Run);
    String text = sketch.fit(cell + (leads ? " leads" : ""), font, room(column) - sketch.px(4));
    if (changed) {
      double width = sketch.width(text, font);
      Box box = new Box(left(column), baseline - 0.9 * fontSize, width, fontSize);
      sketch.box(box.grown(sketch.px(5)), /* arc= */ 4, theme.now());
    }
    int ink = isTermColumn ? theme.words(palette.termInk(role.epoch())) : theme.text();
    sketch.words(left(column), baseline, text, font, ink);
    return cell;
  }

  /** The instance whose cell in a store's log lies at a point. */
  OptionalInt instanceAt(Point point) {
    return logs == null ? OptionalInt.empty() : logs.instanceAt(point);
  }
}
