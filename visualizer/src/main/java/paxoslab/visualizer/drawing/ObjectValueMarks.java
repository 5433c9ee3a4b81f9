package paxoslab.visualizer.drawing;

import static paxoslab.visualizer.drawing.OperationMarks.MAX_LABEL_WIDTH;
import static paxoslab.visualizer.drawing.OperationMarks.MAX_VALUE_CHARS;
import static paxoslab.visualizer.drawing.OperationMarks.PADDING;

import java.util.List;
import paxoslab.trace.Finding;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.ObjectHistory.Version;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * Draws the row below the lanes that shows the successive values of one <i>object</i>, such as a
 * key or an account. Each value is a box, with a line up to the bar of the operation that wrote it.
 * An operation with a wrong result gets a red arrow to the value that it returned, or to the one
 * that it should have returned.
 *
 * <p>The values are inferred from the clients' operations, so a buggy server may hold others.
 */
final class ObjectValueMarks extends DiagramPainter {
  /** The height of the row, in pixels at scale 1. */
  private static final double ROW_HEIGHT = 40;

  /** The text for an unknown first value. A blank box would be read as an empty value. */
  private static final String INITIAL_VALUE = "initial value";

  private final ObjectHistory history;
  private final OperationMarks bars;

  /** The y coordinate of the row's upper edge. */
  private final double top;

  ObjectValueMarks(Plan plan, double top) {
    super(plan);
    this.history = ObjectHistory.of(timeline);
    this.bars = new OperationMarks(plan);
    this.top = top;
  }

  /** The width that a value's box needs for its text. */
  static double neededWidth(Version version, TextMeasure measure, double scale) {
    double textWidth = measure.width(version.value(), new Font(18 * scale, true));
    return Math.min(MAX_LABEL_WIDTH * scale, textWidth) + (2 * PADDING + 2) * scale;
  }

  void draw() {
    drawHeading();
    List<Version> values = history.values();
    for (int i = 0; i < values.size(); i++) {
      if (values.get(i).from() <= plan.atStep().present()) {
        drawValue(values.get(i), bounds(i));
      }
    }
    curtain.drawAtViolation(
        () -> bars.shownOperations().filter(bars::isWrong).forEach(this::explainWrongResult));
  }

  /** Writes the heading left of the row, or in a smaller font above it if it is too long. */
  private void drawHeading() {
    String heading = heading();
    Font font = sketch.font(20, true);
    double left = sketch.px(DiagramSizes.LEFT_MARGIN);
    if (sketch.width(heading, font) <= view.area().x() - sketch.px(DiagramSizes.LEFT_MARGIN + 8)) {
      double middle = top + sketch.px(ROW_HEIGHT) / 2;
      sketch.words(left, middle + sketch.px(7), heading, font, theme.text());
    } else {
      Font small = sketch.font(14, true);
      double baseline = top - sketch.px(4);
      sketch.fitted(left, baseline, sketch.px(MAX_LABEL_WIDTH), heading, small, theme.text());
      double width = sketch.width(heading, small);
      labels.reserve(new Box(left, baseline - small.size(), width, small.size()));
    }
  }

  /**
   * Returns the object's name. In a run with a violation, it adds that the values are only
   * inferred.
   */
  private String heading() {
    String object = protocol.objectLabel(history.name());
    String name = object.isEmpty() ? "value" : object;
    Finding violation = Findings.mainViolation(timeline.trace()).orElse(null);
    if (violation == null) {
      return name;
    } else if (!history.hasAllWrites(timeline)) {
      return name + ", from the log";
    } else if (history.repeatedWrite().isPresent()
        || Operations.of(timeline).all().stream()
            .noneMatch(operation -> operation.isWrong(timeline))) {
      return "computed " + name;
    }
    // Concurrent operations may allow other values as well.
    boolean isUnique = history.isSequential(timeline) || violation.facts().expected().size() == 1;
    return (object + (isUnique ? " should be" : " could be")).strip();
  }

  /**
   * Returns the box of the value at a position in the history. It ends at the next visible write.
   */
  private Box bounds(int position) {
    List<Version> values = history.values();
    int next = position + 1;
    boolean isReplaced = next < values.size() && !plan.isHidden(values.get(next).from());
    double left = plan.left(values.get(position).from());
    double right = isReplaced ? plan.left(values.get(next).from()) : view.area().right();
    return new Box(left, top, Math.max(0, right - left - sketch.px(2)), sketch.px(ROW_HEIGHT));
  }

  private void drawValue(Version version, Box box) {
    if (box.width() < 2) {
      return;
    }
    sketch.box(box, 4, theme.panel());
    sketch.frame(box, 1, 0, theme.border());
    Font font = sketch.font(18, true);
    double left = box.x() + sketch.px(PADDING);
    double baseline = box.y() + box.height() / 2 + font.size() * 0.36;
    double room = box.width() - sketch.px(2 * PADDING);
    sketch.words(left, baseline, bars.fitValue(version.value(), font, room), font, theme.text());

    TimelineOperation writer = version.writer();
    Font small = sketch.font(14, false);
    if (writer != null) {
      linkToWriter(version, writer, new Point(box.x(), box.y()));
    } else if (version.value().isEmpty() && sketch.width(INITIAL_VALUE, small) <= room) {
      sketch.words(left, baseline, INITIAL_VALUE, small, theme.muted());
    }
  }

  /**
   * Joins the corner of a value's box to its operation's bar, in red if the operation took effect
   * again.
   */
  private void linkToWriter(Version version, TimelineOperation writer, Point corner) {
    boolean showsRepetition = version.isRepeat() && curtain.isOpen();
    if (bars.isShown(writer)) {
      Point bar =
          new Point(corner.x(), view.y(writer.client()) + sketch.px(DiagramSizes.BAR_HEIGHT) / 2);
      int ink = showsRepetition ? theme.violation() : theme.muted();
      sketch.line(bar, corner, version.isRepeat() ? 2 : 1, ink);
      labels.line(List.of(bar, corner));
      sketch.add(new Mark.Disc(corner, sketch.px(4), theme.text()));
    }
    if (showsRepetition) {
      writeBelow(corner.x(), "as if " + writer.text(MAX_VALUE_CHARS) + " took effect again");
    }
  }

  private void explainWrongResult(TimelineOperation operation) {
    int returnedPosition = history.positionOfResult(timeline, operation);
    Box bar = bars.bounds(operation);
    // The arrow begins below the bar's text, unless that lies above the bar.
    double textHeight = sketch.px(plan.isOfResults() ? 0 : 18);
    Point from =
        new Point(
            bar.x() + sketch.px(PADDING), Math.min(bar.bottom() + textHeight, top - sketch.px(16)));
    if (returnedPosition >= 0) {
      pointAtReturnedValue(operation, from, returnedPosition);
    } else if (operation.isRead() && history.hasAllWrites(timeline)) {
      pointAtExpectedValue(operation, from);
    }
  }

  private void pointAtExpectedValue(TimelineOperation read, Point from) {
    sketch.blame(from, new Point(from.x(), top - sketch.px(3)), 0);
    boolean isUnique =
        history.isSequential(timeline)
            || Findings.expectsOnly(history.valueBefore(read), timeline.trace());
    String client = timeline.laneName(read.client());
    writeBelow(
        from.x(),
        "%s %s have %s this"
            .formatted(client, isUnique ? "should" : "could", protocol.resultVerb()));
  }

  private void pointAtReturnedValue(TimelineOperation operation, Point from, int position) {
    Box box = bounds(position);
    sketch.frame(box, 3, 0, theme.violation());
    double tipX = Math.min(box.right() - sketch.px(2 * PADDING), from.x());
    sketch.blame(from, new Point(Math.max(box.x(), tipX), box.y() - sketch.px(3)), 0);
    if (history.repeatedWrite().isEmpty()) {
      TimelineOperation nextWrite =
          position + 1 < history.values().size()
              ? history.values().get(position + 1).writer()
              : null;
      boolean stale =
          nextWrite != null && !nextWrite.isPending() && nextWrite.result() < operation.call();
      // The trace shows that the two are equal, not where the server took its result from.
      String client = timeline.laneName(operation.client());
      writeBelow(
          box.x(), "%s's result equals this %svalue".formatted(client, stale ? "stale " : ""));
    }
  }

  private void writeBelow(double x, String text) {
    Font font = sketch.font(16, true);
    double left = Math.min(x, view.area().right() - sketch.width(text, font));
    sketch.words(left, top + sketch.px(ROW_HEIGHT) + font.size() * 1.4, text, font, theme.text());
  }
}
