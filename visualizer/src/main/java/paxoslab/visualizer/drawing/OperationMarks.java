package paxoslab.visualizer.drawing;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.trace.Finding;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.ClientOperation;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.ObjectHistory.Held;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ServerStores;

/**
 * Draws the client operations as bars on their lanes, and below the lanes the object's values in a
 * sequential execution. A wrong result gets an arrow back to the value that it returned.
 */
final class OperationMarks extends Marks {

  private static final double BAND = 40;
  private static final double PAD = 10;

  /** The maximum width of a label. */
  private static final double LONG = 180;

  private static final int LETTERS = 10;

  /** The distance by which a bar extends past the ends of its messages. */
  private static final double OVER = 4;

  /** No result shows the first value, and a blank would read as an empty one. */
  private static final String INITIAL = "initial value";

  private final ObjectHistory object;
  private final List<ClientOperation> drawn;

  OperationMarks(Plan plan) {
    super(plan);
    this.object = ObjectHistory.of(timeline);
    this.drawn = Operations.of(timeline).all().stream().filter(this::isShown).toList();
  }

  void draw() {
    curtain.atVerdict(() -> shown().forEach(this::repeated));
    shown().forEach(operation -> curtain.from(operation.call(), () -> bar(operation)));
  }

  /** Where time runs down, a bar only joins the labelled symbols of its call and its result. */
  void drawNarrow() {
    for (ClientOperation operation : drawn) {
      double left = plan.left(operation.call());
      double right = Math.min(plan.curtainEdge(), plan.until(view.clamp(view.x(end(operation)))));
      double half = sketch.px(2 * OVER);
      Box bar =
          new Box(left, view.y(operation.client()) - half, Math.max(2, right - left), 2 * half);
      curtain.from(operation.call(), () -> outline(bar, operation));
    }
  }

  Stream<ClientOperation> shown() {
    return drawn.stream();
  }

  /** Draws a line from an operation that was executed more than once to each execution. */
  private void repeated(ClientOperation one) {
    for (int index : ServerStores.of(timeline).repeated(one)) {
      if (!plan.isHidden(index) && plan.isKept(index) && view.shows(index)) {
        Point place = view.at(index, timeline.lane(index));
        Box box = box(one);
        Point bar =
            new Point(Math.max(box.x(), Math.min(place.x(), box.right())), view.y(one.client()));
        sketch.line(bar, place, 3, theme.violation());
        labels.line(List.of(bar, place));
      }
    }
  }

  /** True if a client that is drawn has no bar for an operation during the drawn events. */
  boolean omitsAny() {
    return Operations.of(timeline).all().stream().anyMatch(one -> isInView(one) && !isShown(one));
  }

  private int end(ClientOperation one) {
    return one.isPending() ? plan.present() : one.result();
  }

  private boolean isInView(ClientOperation one) {
    return !plan.isHidden(one.call())
        && !view.isFolded(one.client())
        && view.shows(one.call(), end(one));
  }

  private boolean isShown(ClientOperation one) {
    if (!isInView(one)) {
      return false;
    }
    // Without its bar, a client would seem idle at an event of its operation.
    boolean open = one.call() < plan.present() && !isCompleted(one);
    return (plan.isReplay() && open)
        || plan.isKept(one.call())
        || IntStream.rangeClosed(one.call(), end(one))
            .anyMatch(i -> plan.isKept(i) && timeline.lane(i) == one.client());
  }

  private boolean isCompleted(ClientOperation one) {
    return !one.isPending() && one.result() <= plan.present();
  }

  /** True once a client has received a result that no order of the operations allows. */
  private boolean isWrong(ClientOperation one) {
    return isCompleted(one)
        && plan.findings().stream().anyMatch(f -> Findings.blamesResult(f, one.result(), timeline));
  }

  /** A bar's final extent. It ends before the bar of any later operation begins. */
  private Box box(ClientOperation operation) {
    double left = left(operation);
    double right = operation.isPending() ? view.area().right() : right(operation);
    if (isImmediate(operation)) {
      right = view.clamp(left + needed(operation, timeline, sketch::width, view.scale()));
      for (ClientOperation later : drawn) {
        if (precedes(operation, later)) {
          right = Math.min(right, left(later) - sketch.px(OVER));
        }
      }
    }
    double high = height(sketch, view);
    return new Box(left, view.y(operation.client()) - high / 2, Math.max(0, right - left), high);
  }

  private double left(ClientOperation operation) {
    double left = plan.left(operation.call()) - sketch.px(OVER);
    for (ClientOperation earlier : drawn) {
      if (precedes(earlier, operation)) {
        left = Math.max(left, right(earlier) + sketch.px(OVER));
      }
    }
    return view.clamp(left);
  }

  private double right(ClientOperation completed) {
    return view.clamp(view.x(completed.result()) + sketch.px(OVER));
  }

  private static boolean precedes(ClientOperation earlier, ClientOperation later) {
    return !earlier.isPending() && earlier.result() < later.call();
  }

  private boolean showsResult(ClientOperation operation) {
    return isCompleted(operation) && curtain.reveals(operation.result());
  }

  /** True for an operation that completes in the step that calls it, without a request. */
  private boolean isImmediate(ClientOperation one) {
    return !one.isPending() && timeline.column(one.call()) == timeline.column(one.result());
  }

  /** The height of a bar. */
  static double height(Sketch sketch, Viewport view) {
    return Math.min(sketch.px(Sizes.BAR), view.laneHeight() * 0.8);
  }

  private void bar(ClientOperation one) {
    Box place = box(one);
    labels.reserve(place.grown(-sketch.px(6)));
    boolean answered = isCompleted(one);
    Font font = sketch.font(15, false);
    String words = one.text(LETTERS);
    boolean asks = content.asks() && one.call() == plan.present();
    boolean disc = !one.isPending() && plan.hasDisc(one.result());
    boolean begins = asks || plan.hasDisc(one.call()) || (disc && isImmediate(one));
    double left = place.x() + sketch.px(PAD + (begins ? Sizes.DISC : 0));
    // A pending bar ends at the current event, or after its label.
    double least = left + sketch.width(words, font) + sketch.px(PAD);
    double end = answered ? place.right() : Math.max(plan.until(place.right()), least);
    end = Math.min(place.right(), end);
    double revealed = showsResult(one) ? end : Math.min(end, Math.max(plan.curtainEdge(), least));
    outline(new Box(place.x(), place.y(), revealed - place.x(), place.height()), one);
    int now = plan.present();
    boolean asked = !asks && content.asks() && timeline.lane(now) == one.client();
    double sign = sketch.px(Sizes.DISC);
    double right = end;
    if (asked) {
      right = Math.min(right, view.x(now) - sign);
    } else if (disc) {
      right -= sign;
    }
    captions(one, words, font, left, right);
  }

  private void outline(Box box, ClientOperation operation) {
    boolean completed = showsResult(operation);
    double dash = completed ? 0 : 4;
    if (isWrong(operation) && curtain.isOpen()) {
      sketch.box(box, 4, theme.ground());
      sketch.frame(box, 3, dash, theme.violation());
    } else {
      sketch.box(box, 4, theme.now());
      sketch.frame(box, 1, dash, completed ? theme.lane() : theme.muted());
    }
  }

  /** Draws a bar's label at its left end, and its result or its retries at its right end. */
  private void captions(ClientOperation one, String words, Font font, double left, double right) {
    boolean answered = isCompleted(one);
    Font strong = sketch.font(15, true);
    double baseline = view.y(one.client()) + font.size() * 0.36;
    String answer;
    double tail;
    if (answered) {
      answer = ObjectHistory.answer(timeline, one);
      tail = right;
    } else {
      answer = Operations.of(timeline).retrySummary(one, plan.present());
      tail = beforeDiscs(one, right, sketch.width(answer, strong) + sketch.px(PAD));
    }
    double room = tail - left;
    // A long result is cut to its end. The label gets at least half of the bar.
    double rest = room - Math.min(room / 2, sketch.width(words, font)) - sketch.px(2 * PAD);
    // A pending operation's remark is shown in full or not at all.
    boolean whole = answered || sketch.width(answer, strong) <= rest;
    String shownResult = answer.equals("–") || !whole ? "" : fit(answer, strong, rest);
    double taken = 0;
    double labelRoom = right - left;
    if (!shownResult.isEmpty()) {
      taken = sketch.width(shownResult, strong) + sketch.px(2 * PAD);
      labelRoom = room - taken;
    }
    sketch.fitted(left, baseline, labelRoom, words, font, theme.text());
    if (curtain.isOpen() || showsResult(one)) {
      sketch.words(tail - taken + sketch.px(PAD), baseline, shownResult, strong, theme.text());
    }
  }

  /** The rightmost end, up to a limit, for a label of this width that no disc on the bar covers. */
  private double beforeDiscs(ClientOperation one, double limit, double width) {
    double disc = sketch.px(Sizes.DISC);
    return plan.evidence().keySet().stream()
        .filter(index -> index > one.call() && timeline.lane(index) == one.client())
        .filter(plan::hasDisc)
        .sorted(Comparator.reverseOrder())
        .map(view::x)
        .reduce(limit, (end, x) -> x + disc > end - width ? Math.min(end, x - disc) : end);
  }

  /** Abbreviates a long value to its end, or to the text that it contains twice. */
  private String fit(String value, Font font, double room) {
    boolean fits = sketch.width(value, font) <= room;
    return sketch.fitEnd(fits ? value : ServerStores.of(timeline).abbreviate(value), font, room);
  }

  /** The width that a bar needs for its label and result. */
  static double needed(ClientOperation one, Timeline timeline, TextMeasure measure, double scale) {
    String answer = ObjectHistory.answer(timeline, one);
    String words = one.text(LETTERS) + (answer.equals("–") ? "" : answer);
    double signs = 4 * PAD + 2 * Sizes.DISC;
    double wide = measure.width(words, new Font(15 * scale, true));
    return Math.min(LONG * scale, wide) + signs * scale;
  }

  // ---- the object ----

  /** The width that a segment of the object needs for its value. */
  static double needed(Held held, TextMeasure measure, double scale) {
    double wide = measure.width(held.value(), new Font(18 * scale, true));
    return Math.min(LONG * scale, wide) + (2 * PAD + 2) * scale;
  }

  /** Draws the object's values below the lanes. */
  void drawObject(double top) {
    List<Held> values = object.values();
    Font name = sketch.font(20, true);
    double middle = top + sketch.px(BAND) / 2;
    double heads = view.area().x() - sketch.px(Sizes.INSET + 8);
    String head = head();
    double left = sketch.px(Sizes.INSET);
    if (sketch.width(head, name) <= heads) {
      sketch.words(left, middle + sketch.px(7), head, name, theme.text());
    } else {
      // Beside short lane names, only the first letters of a long name would be left.
      Font small = sketch.font(14, true);
      sketch.fitted(left, top - sketch.px(4), sketch.px(LONG), head, small, theme.text());
    }
    for (int i = 0; i < values.size(); i++) {
      if (values.get(i).from() <= plan.atStep().present()) {
        value(values.get(i), piece(i, top));
      }
    }
    curtain.atVerdict(() -> shown().filter(this::isWrong).forEach(wrong -> back(wrong, top)));
  }

  /**
   * The object's heading. The values come from the client operations, so after a violation a server
   * may hold others.
   */
  private String head() {
    String name = object.name().isEmpty() ? "value" : object.name();
    Finding finding = Findings.main(timeline.trace()).orElse(null);
    if (finding == null) {
      return name;
    } else if (!object.hasAllWrites(timeline)) {
      return name + ", from the log";
    } else if (object.repeated().isPresent()
        || Operations.of(timeline).all().stream().noneMatch(one -> one.isWrong(timeline))) {
      return "implied " + name;
    }
    // Concurrent operations may allow other values as well.
    boolean only = object.isOnlyOrder(timeline) || finding.facts().expected().size() == 1;
    return (object.name() + (only ? " should be" : " could be")).strip();
  }

  private Box piece(int i, double top) {
    List<Held> values = object.values();
    Held held = values.get(i);
    double left = plan.left(held.from());
    // Where later events are drawn, a value mustn't outlast the write that replaces it.
    boolean over = i + 1 < values.size() && !plan.isHidden(values.get(i + 1).from());
    double right = over ? plan.left(values.get(i + 1).from()) : view.area().right();
    return new Box(left, top, Math.max(0, right - left - sketch.px(2)), sketch.px(BAND));
  }

  private void value(Held held, Box box) {
    if (box.width() < 2) {
      return;
    }
    sketch.box(box, 4, theme.panel());
    sketch.frame(box, 1, 0, theme.border());
    Font font = sketch.font(18, true);
    double baseline = box.y() + box.height() / 2 + font.size() * 0.36;
    double room = box.width() - sketch.px(2 * PAD);
    ClientOperation by = held.by();
    String text = fit(held.value(), font, room);
    sketch.words(box.x() + sketch.px(PAD), baseline, text, font, theme.text());
    Font small = sketch.font(14, false);
    if (by == null && held.value().isEmpty() && sketch.width(INITIAL, small) <= room) {
      sketch.words(box.x() + sketch.px(PAD), baseline, INITIAL, small, theme.muted());
    }
    if (by != null && isShown(by)) {
      Point from = new Point(box.x(), view.y(by.client()) + sketch.px(Sizes.BAR) / 2);
      int ink = held.again() && curtain.isOpen() ? theme.violation() : theme.muted();
      sketch.line(from, new Point(box.x(), box.y()), held.again() ? 2 : 1, ink);
      sketch.add(new Mark.Disc(new Point(box.x(), box.y()), sketch.px(4), theme.text()));
    }
    if (by != null && held.again() && curtain.isOpen()) {
      note(box.x(), box.y(), "as if " + by.text(LETTERS) + " took effect again");
    }
  }

  /**
   * Draws an arrow from a wrong result back to the value that it returned, if the object ever held
   * it.
   */
  private void back(ClientOperation wrong, double top) {
    int place = object.source(timeline, wrong);
    Box bar = box(wrong);
    Point from = new Point(bar.x() + sketch.px(PAD), bar.bottom());
    String client = timeline.laneName(wrong.client());
    String got = protocol.received();
    if (place < 0 && !(wrong.isRead() && object.hasAllWrites(timeline))) {
      return; // There is no value to point at.
    } else if (place < 0) {
      sketch.blame(from, new Point(from.x(), top - sketch.px(3)), 0);
      boolean only =
          object.isOnlyOrder(timeline)
              || Findings.expectsOnly(object.before(wrong), timeline.trace());
      note(from.x(), top, "%s %s have %s this".formatted(client, only ? "should" : "could", got));
      return;
    }
    Box held = piece(place, top);
    sketch.frame(held, 3, 0, theme.violation());
    double end = Math.min(held.right() - sketch.px(2 * PAD), from.x());
    sketch.blame(from, new Point(Math.max(held.x(), end), held.y() - sketch.px(3)), 0);
    ClientOperation next =
        place + 1 < object.values().size() ? object.values().get(place + 1).by() : null;
    boolean stale = next != null && !next.isPending() && next.result() < wrong.call();
    if (object.repeated().isEmpty()) {
      // The trace shows that the two are equal, not where the server took its result from.
      note(
          held.x(),
          top,
          "%s's result equals this %svalue".formatted(client, stale ? "stale " : ""));
    }
  }

  /** Writes below the object. */
  private void note(double x, double top, String words) {
    Font font = sketch.font(16, true);
    double left = Math.min(x, view.area().right() - sketch.width(words, font));
    sketch.words(left, top + sketch.px(BAND) + font.size() * 1.4, words, font, theme.text());
  }
}
