package paxoslab.visualizer.drawing;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.drawing.layout.Gap;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ServerStores;
import paxoslab.visualizer.playback.state.StateTable;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * Draws each client operation as a thin bar on its client's lane, from the call to the result.
 * Arrows are painted over it. The operation is written along its left end and the result along its
 * right end, on the side away from the servers. A pending operation is a dashed outline, and one
 * with a wrong result is red.
 *
 * <p>Text on a bar avoids <i>discs</i>, the circles that other painters put on events: a number for
 * a step of a violation's proof, or a question mark while a lecture asks. While a violation is
 * revealed step by step, the curtain hides later events, and nothing is red until it is open.
 * Lengths in constants are pixels at scale 1.
 */
final class OperationMarks extends DiagramPainter {
  static final double PADDING = 10;
  static final double MAX_LABEL_WIDTH = 180;
  static final int MAX_VALUE_CHARS = 10;

  /** The distance by which a bar extends past its call and its result. */
  private static final double OVERHANG = 4;

  private static final double BAR_OPACITY = 0.6;

  /** The operations that have a bar in this diagram. */
  private final List<TimelineOperation> drawn;

  OperationMarks(Plan plan) {
    super(plan);
    this.drawn = Operations.of(timeline).all().stream().filter(this::isShown).toList();
  }

  /** Draws the bars, which lie under the arrows. */
  void draw() {
    curtain.drawAtViolation(() -> drawn.forEach(this::drawRepeatedExecutions));
    drawn.forEach(operation -> curtain.drawFrom(operation.call(), () -> drawBar(operation)));
    // A replay draws each operation on some page, and a proof's bands may count them.
    boolean areCounted =
        content instanceof Content.Excerpt proof
            && shownViolation().isPresent()
            && !plan.isOfResults()
            && Gap.inProof(proof.events(), timeline).stream()
                .anyMatch(gap -> gap.counts().containsKey(Gap.Unit.OPERATION));
    if (!plan.isReplay() && !plan.isWhatIf() && !plan.isVerdict() && !areCounted && omitsAny()) {
      legend.note("some operations omitted");
    } else if (plan.isReplay() && !drawn.isEmpty()) {
      legend.hint("bar: operation, dashed while pending");
    }
  }

  /**
   * Draws thin bars without text, for the vertical diagram on phones, which labels calls and
   * results separately.
   */
  void drawVertical() {
    for (TimelineOperation operation : drawn) {
      double left = plan.left(operation.call());
      double right =
          Math.min(plan.curtainEdge(), plan.until(view.clamp(view.x(endIndex(operation)))));
      double half = sketch.px(2 * OVERHANG);
      Box bar =
          new Box(left, view.y(operation.client()) - half, Math.max(2, right - left), 2 * half);
      curtain.drawFrom(operation.call(), () -> drawOutline(bar, operation));
    }
  }

  Stream<TimelineOperation> shownOperations() {
    return drawn.stream();
  }

  /** Draws a line from an operation that was executed more than once to each execution. */
  private void drawRepeatedExecutions(TimelineOperation operation) {
    for (int index : ServerStores.of(timeline).repeatedDecisions(operation)) {
      if (!plan.isHidden(index) && plan.isKept(index) && view.shows(index)) {
        Point execution = view.at(index, timeline.lane(index));
        Box box = bounds(operation);
        Point bar =
            new Point(
                Math.max(box.x(), Math.min(execution.x(), box.right())),
                view.y(operation.client()));
        sketch.line(bar, execution, 3, theme.violation());
        labels.line(List.of(bar, execution));
      }
    }
  }

  /** True if a visible client has an operation in the visible period that gets no bar. */
  private boolean omitsAny() {
    return Operations.of(timeline).all().stream()
        .anyMatch(operation -> isInView(operation) && !isShown(operation));
  }

  /** True if the bar of an operation that never completes gives the number of its requests. */
  boolean countsRetries() {
    return drawn.stream()
        .filter(TimelineOperation::isPending)
        .anyMatch(
            stalled -> !Operations.of(timeline).retrySummary(stalled, plan.present()).isEmpty());
  }

  private int endIndex(TimelineOperation operation) {
    return operation.isPending() ? plan.present() : operation.result();
  }

  private boolean isInView(TimelineOperation operation) {
    boolean clientHasLane =
        !view.isFolded(operation.client()) && !view.isSharedRow(operation.client());
    return !plan.isHidden(operation.call())
        && clientHasLane
        && view.shows(operation.call(), endIndex(operation));
  }

  /** True if an operation gets a bar. */
  boolean isShown(TimelineOperation operation) {
    if (!isInView(operation)) {
      return false;
    }
    // Without its bar, a client would seem idle at an event of its operation.
    boolean isInProgress = operation.call() < plan.present() && !isCompleted(operation);
    return (plan.isReplay() && isInProgress)
        || plan.isKept(operation.call())
        || IntStream.rangeClosed(operation.call(), endIndex(operation))
            .anyMatch(i -> plan.isKept(i) && timeline.lane(i) == operation.client());
  }

  private boolean isCompleted(TimelineOperation operation) {
    return !operation.isPending() && operation.result() <= plan.present();
  }

  /** True once a client has received a result that no order of the operations allows. */
  boolean isWrong(TimelineOperation operation) {
    return isCompleted(operation)
        && plan.findings().stream()
            .anyMatch(finding -> Findings.blamesResult(finding, operation.result(), timeline));
  }

  /** A bar's final extent. It ends before the bar of any later operation begins. */
  Box bounds(TimelineOperation operation) {
    double left = leftEdge(operation);
    double right = operation.isPending() ? view.area().right() : rightEdge(operation);
    if (isImmediate(operation)) {
      // The bar would have almost no width, so extend it as far as its text needs.
      right = view.clamp(left + neededWidth(operation, timeline, sketch::width, view.scale()));
      for (TimelineOperation later : drawn) {
        if (precedes(operation, later)) {
          right = Math.min(right, leftEdge(later) - sketch.px(OVERHANG));
        }
      }
    }
    double height = sketch.px(DiagramSizes.BAR_HEIGHT);
    return new Box(
        left, view.y(operation.client()) - height / 2, Math.max(0, right - left), height);
  }

  private double leftEdge(TimelineOperation operation) {
    double left = plan.left(operation.call()) - sketch.px(OVERHANG);
    for (TimelineOperation earlier : drawn) {
      if (precedes(earlier, operation)) {
        left = Math.max(left, rightEdge(earlier) + sketch.px(OVERHANG));
      }
    }
    return view.clamp(left);
  }

  private double rightEdge(TimelineOperation completed) {
    return view.clamp(view.x(completed.result()) + sketch.px(OVERHANG));
  }

  private static boolean precedes(TimelineOperation earlier, TimelineOperation later) {
    return !earlier.isPending() && earlier.result() < later.call();
  }

  private boolean showsResult(TimelineOperation operation) {
    return isCompleted(operation) && curtain.reveals(operation.result());
  }

  /** True for an operation that completes in the step that calls it, without a request. */
  private boolean isImmediate(TimelineOperation operation) {
    return !operation.isPending()
        && timeline.column(operation.call()) == timeline.column(operation.result());
  }

  /** The font shrinks with low lanes, so that a text stays nearer to its bar than to the next. */
  private Font barFont(boolean bold) {
    double room = view.laneHeight() - sketch.px(DiagramSizes.BAR_HEIGHT + 2);
    return new Font(Math.max(1, Math.min(sketch.px(15), 0.85 * room)), bold);
  }

  /** Where the future is hidden, an unfinished bar stops at the current event. */
  private double end(TimelineOperation operation) {
    double right = bounds(operation).right();
    return isCompleted(operation) ? right : plan.until(right);
  }

  private void drawBar(TimelineOperation operation) {
    Box bounds = bounds(operation);
    labels.reserve(bounds);
    double end =
        showsResult(operation) ? end(operation) : Math.min(end(operation), plan.curtainEdge());
    drawOutline(
        new Box(bounds.x(), bounds.y(), Math.max(0, end - bounds.x()), bounds.height()), operation);
    labelBar(operation, bounds);
  }

  private void labelBar(TimelineOperation operation, Box bounds) {
    boolean hasQuestionAtCall = content.asks() && operation.call() == plan.present();
    boolean hasDiscAtResult = !operation.isPending() && plan.hasDisc(operation.result());
    boolean hasDiscAtCall =
        hasQuestionAtCall
            || plan.hasDisc(operation.call())
            || (hasDiscAtResult && isImmediate(operation));
    Font font = barFont(/* bold= */ false);
    String label = operation.text(MAX_VALUE_CHARS);
    double disc = sketch.px(DiagramSizes.DISC_RADIUS + 2 * OVERHANG);
    double left = bounds.x() + (hasDiscAtCall ? disc : 0);
    // The label of an unfinished operation may be longer than its bar.
    double right =
        isCompleted(operation)
            ? bounds.right()
            : Math.min(
                view.area().right(),
                Math.max(end(operation), left + sketch.width(label, font) + 1));
    if (!hasQuestionAtCall
        && content.asks()
        && timeline.lane(plan.present()) == operation.client()) {
      right = Math.min(right, view.x(plan.present()) - disc);
    } else if (hasDiscAtResult) {
      right -= disc;
    }
    if (plan.isOfResults() && !hasDiscAtCall) {
      // No arrow needs the room beside the bar, so the label needn't be cut short.
      String result = ObjectHistory.resultText(timeline, operation);
      double needed = sketch.width(label, font) + 1;
      if (result.equals(StateTable.NOTHING) && !hasDiscAtResult) {
        right = Math.clamp(left + needed, right, Math.max(right, freeUntil(operation)));
      } else if (!result.equals(StateTable.NOTHING)) {
        needed = 2 * needed + sketch.px(PADDING); // A label gets half of the room beside a result.
      }
      left = Math.clamp(right - needed, Math.min(left, freeFrom(operation)), left);
    }
    drawTexts(operation, label, font, left, right);
  }

  /** Where the room before the client's next operation ends. */
  private double freeUntil(TimelineOperation operation) {
    return drawn.stream()
        .filter(later -> later.client() == operation.client() && precedes(operation, later))
        .mapToDouble(later -> leftEdge(later) - sketch.px(PADDING))
        .reduce(view.area().right(), Math::min);
  }

  /** Where the room after the client's previous operation begins. */
  private double freeFrom(TimelineOperation operation) {
    return drawn.stream()
        .filter(earlier -> earlier.client() == operation.client() && precedes(earlier, operation))
        .mapToDouble(earlier -> rightEdge(earlier) + sketch.px(PADDING))
        .reduce(view.area().x(), Math::max);
  }

  private void drawOutline(Box box, TimelineOperation operation) {
    boolean completed = showsResult(operation);
    if (isWrong(operation) && curtain.isOpen()) {
      sketch.box(box, /* arc= */ 2, theme.violation());
    } else if (completed) {
      sketch.box(box, /* arc= */ 2, theme.faint(theme.muted(), BAR_OPACITY));
    } else {
      sketch.box(box, /* arc= */ 2, theme.now());
      sketch.frame(box, 1, /* dash= */ 4, theme.muted());
    }
  }

  /**
   * Writes a bar's label on the left, and its status on the right: the result, or a summary of the
   * retries so far, unless a replay's captions number them.
   */
  private void drawTexts(
      TimelineOperation operation, String label, Font font, double left, double right) {
    boolean completed = isCompleted(operation);
    Font bold = barFont(/* bold= */ true);
    String status;
    double statusRight;
    if (completed) {
      status = ObjectHistory.resultText(timeline, operation);
      statusRight = right;
    } else {
      status =
          plan.isReplay() ? "" : Operations.of(timeline).retrySummary(operation, plan.present());
      statusRight =
          endClearOfDiscs(operation, right, sketch.width(status, bold) + sketch.px(PADDING));
    }

    // The label may claim up to half of the room. A result is abbreviated to fit the rest, but a
    // summary of retries is shown in full or not at all.
    double room = statusRight - left;
    double statusRoom = room - Math.min(room / 2, sketch.width(label, font)) - sketch.px(PADDING);
    boolean showsStatus =
        !status.equals(StateTable.NOTHING)
            && (completed || sketch.width(status, bold) <= statusRoom);
    String fittedStatus = showsStatus ? fitValue(status, bold, statusRoom) : "";
    double statusWidth = sketch.width(fittedStatus, bold);
    double labelRoom = endClearOfDiscs(operation, right, right - left) - left;
    if (!fittedStatus.isEmpty()) {
      labelRoom = Math.min(labelRoom, room - statusWidth - sketch.px(PADDING));
      curtain.drawIf(
          curtain.isOpen() || showsResult(operation),
          () -> write(operation, statusRight - statusWidth, fittedStatus, bold));
    }
    write(operation, left, sketch.fit(label, font, labelRoom), font);
  }

  private void write(TimelineOperation operation, double left, String text, Font font) {
    double lane = view.y(operation.client());
    // Without arrows, the text can keep clear of the lines to the values below.
    boolean isAbove =
        plan.isOfResults()
            || timeline.peerLanes().stream().allMatch(server -> view.y(server) > lane);
    double distance = sketch.px(DiagramSizes.BAR_HEIGHT / 2 + 1) + 0.58 * font.size();
    Point middle =
        new Point(left + sketch.width(text, font) / 2, lane + (isAbove ? -distance : distance));
    labels.fixed(middle, text, font, theme.text());
  }

  /**
   * Moves a text that would end at {@code limit} left until no disc covers it, and returns its new
   * end.
   */
  private double endClearOfDiscs(TimelineOperation operation, double limit, double textWidth) {
    List<Integer> discsFromRight =
        plan.evidence().stream()
            .filter(index -> index > timeline.lastOfStep(operation.call()))
            .filter(index -> timeline.lane(index) == operation.client())
            .filter(plan::hasDisc)
            .sorted(Comparator.reverseOrder())
            .toList();
    double radius = sketch.px(DiagramSizes.DISC_RADIUS);
    double end = limit;
    for (int index : discsFromRight) {
      if (view.x(index) + radius > end - textWidth) {
        end = Math.min(end, view.x(index) - radius);
      }
    }
    return end;
  }

  /** Abbreviates a long value to its end, or to the text that it contains twice. */
  String fitValue(String value, Font font, double room) {
    boolean fits = sketch.width(value, font) <= room;
    return sketch.fitEnd(fits ? value : ServerStores.of(timeline).abbreviate(value), font, room);
  }

  /** The width that a bar needs for its label and result. */
  static double neededWidth(
      TimelineOperation operation, Timeline timeline, TextMeasure measure, double scale) {
    String result = ObjectHistory.resultText(timeline, operation);
    String text =
        operation.text(MAX_VALUE_CHARS) + (result.equals(StateTable.NOTHING) ? "" : result);
    double margins = 3 * PADDING + 2 * DiagramSizes.DISC_RADIUS;
    double textWidth = measure.width(text, new Font(15 * scale, /* bold= */ true));
    return Math.min(MAX_LABEL_WIDTH * scale, textWidth) + margins * scale;
  }
}
