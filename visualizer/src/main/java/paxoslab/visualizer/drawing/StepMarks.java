package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Polyline;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.wire.Brief;

/** Draws the messages of a replayed step in full colour, over the fainter ones that caused it. */
final class StepMarks extends DiagramPainter {
  static final double EARLIER_OPACITY = 0.55;
  private static final double DIMMED_OPACITY = 0.12;

  /**
   * How much of its route a message in flight covers: almost all, so that its receiver is clear.
   */
  private static final double IN_FLIGHT_FRACTION = 0.92;

  private static final double CLOCK_WIDTH = 16;
  private static final double HEAD_WIDTH = 20;
  private static final int MIN_LABEL_CHARS = 9;
  private static final int MAX_CAUSE_CHARS = 34;
  private static final double MAX_LANES_TO_GO = 0.3;

  private final Content.Replay step;

  /** The requests of one broadcast, or their replies, share a label if they have the same text. */
  private record SharedLabel(List<String> texts, int requestColumn, boolean current, int ink) {}

  StepMarks(Plan plan, Content.Replay step) {
    super(plan);
    this.step = step;
  }

  void draw() {
    List<Route> routes =
        step.earlier().and(step.current()).arrows().stream()
            // The clock of a late reply would hide the heads of the arrows that end near it.
            .sorted(Comparator.comparing(arrow -> !Route.isTooLate(arrow, timeline)))
            .map(this::route)
            .toList();
    Map<SharedLabel, List<Polyline>> linesByLabel = new LinkedHashMap<>();
    for (Route route : Route.apart(routes, sketch.px(CLOCK_WIDTH), plan)) {
      Arrow arrow = route.arrow();
      boolean current = step.current().arrows().contains(arrow) || causesChange(arrow);
      if (plan.isHidden(arrow.start())) {
        continue;
      }
      Polyline line = labels.arrow(draw(route.clear(plan), current));
      MessageLabel.Kind kind = MessageLabel.of(arrow, timeline).kind();
      // A client's bar names its request and its result.
      boolean isInBar =
          plan.isOfBar(arrow)
              && !hasOtherRequest(arrow.from())
              && kind != MessageLabel.Kind.RETRY
              && !arrow.rejected()
              && !arrow.copy();
      if (!isInBar && (current || kind != MessageLabel.Kind.ACK)) {
        int requestColumn =
            timeline.column(Math.max(0, timeline.matter().requestIndex(arrow.start())));
        int ink = current ? theme.text() : theme.muted();
        linesByLabel
            .computeIfAbsent(
                new SharedLabel(texts(arrow, current), requestColumn, current, ink),
                _ -> new ArrayList<>())
            .add(line);
      }
    }
    linesByLabel.forEach((label, lines) ->
        label.texts.stream()
            .skip(1)
            .forEach(
                labels.on(
                        lines,
                        label.texts.getFirst(),
                        sketch.font(label.current ? 15 : 14, label.current),
                        label.ink,
                        label.current
                            ? Labels.CURRENT
                            : (double) label.requestColumn / timeline.columnCount())
                    ::orElse));
  }

  /** True if the step has a client's request that is no operation, such as a query. */
  private boolean hasOtherRequest(int client) {
    return timeline.isClient(client)
        && step.current().arrows().stream()
            .anyMatch(request -> request.from() == client && !plan.isOfBar(request));
  }

  /** True for the message to which a step without messages reacts, as a leader that steps down. */
  private boolean causesChange(Arrow arrow) {
    return step.current().arrows().isEmpty()
        && arrow.isHeard()
        && !arrow.isOfClient(timeline)
        && step.current().points().stream()
            .anyMatch(point -> Origins.stimulus(timeline, point) == arrow.end());
  }

  /** A label and its shorter forms. */
  private List<String> texts(Arrow arrow, boolean current) {
    MessageLabel label = MessageLabel.of(arrow, timeline);
    String word = Brief.fit(label.word(), MIN_LABEL_CHARS);
    if (arrow.rejected() && arrow.phase() == Phase.OTHER) {
      // The caption has the reason, which needn't be the term in the reply.
      return List.of(label.brief(), word);
    }
    if (arrow.copy() && plan.isOfBar(arrow)) {
      return List.of("duplicate");
    } else if (!current && label.text().length() > MAX_CAUSE_CHARS) {
      // An earlier step has had the whole label.
      return List.of(arrow.kind() == Arrow.Kind.REPLY ? word : label.name(), word);
    }
    return arrow.copy()
        ? List.of("duplicate: " + plan.label(arrow), "duplicate: " + label.name())
        : List.of(plan.label(arrow), label.brief(), label.name(), word);
  }

  private Route route(Arrow arrow) {
    Route route = Route.of(arrow, plan).beforePause(arrow.end(), view).beforeLater(plan);
    if (Route.isTooLate(arrow, timeline) && timeline.isClient(arrow.to())) {
      // On the client's lane, it would seem to complete the operation whose bar is there now.
      double lanes = Math.abs(route.end().y() - route.start().y()) / view.laneHeight();
      route = new Route(arrow, route.until(1 - Route.UNHEARD_BEFORE / lanes));
    }
    if (arrow.isLost() && arrow.end() >= 0 && !plan.isWith(arrow.end(), arrow.start())) {
      // A loss in flight has its own place in time.
      route =
          new Route(arrow, List.of(route.start(), new Point(view.x(arrow.end()), route.end().y())));
    }
    for (int index : plan.evidence()) {
      if (plan.hasDisc(index) && plan.lane(index) == arrow.to()) {
        route = route.endingBefore(view.at(index, arrow.to()), sketch.px(DiagramSizes.DISC_RADIUS));
      }
    }
    return plan.hasBars() && timeline.isClient(arrow.to())
        ? route.endingAt(sketch.px(DiagramSizes.BAR_HEIGHT) / 2, false)
        : route;
  }

  /** Draws a message as far as it has come, and returns its line. */
  private List<Point> draw(Route route, boolean current) {
    Arrow arrow = route.arrow();
    // A message that never arrives already ends early.
    boolean arrives = arrow.isHeard() || route.end().y() == view.y(arrow.to());
    Route drawn =
        arrow.isUnderWay(plan.present()) && arrives
            ? new Route(arrow, route.until(inFlightFraction(route)))
            : route;
    paint(drawn, current);
    if (current && arrow.isUnderWay(plan.present())) {
      // Under a label, the head would no longer show the receiver.
      labels.reserve(Box.around(drawn.end(), sketch.px(HEAD_WIDTH), sketch.px(HEAD_WIDTH)));
    }
    plan.routes().add(drawn);
    return drawn.points();
  }

  /** Across many lanes, the usual fraction would end on the lane before the receiver's. */
  private double inFlightFraction(Route route) {
    double lanesCrossed = Math.abs(route.end().y() - route.start().y()) / view.laneHeight();
    // Halfway between two clients' lanes is a bar's text.
    double toGo = timeline.isClient(route.arrow().to()) ? Route.UNHEARD_BEFORE : MAX_LANES_TO_GO;
    return Math.max(IN_FLIGHT_FRACTION, 1 - toGo / lanesCrossed);
  }

  private void paint(Route drawn, boolean current) {
    Arrow arrow = drawn.arrow();
    int ink = palette.arrowInk(arrow);
    if (!plan.isLit(arrow.start())) {
      ink = theme.faint(ink, DIMMED_OPACITY);
    } else if (!current) {
      ink = theme.faint(ink, EARLIER_OPACITY);
    }
    boolean inFlight = arrow.isUnderWay(plan.present());
    sketch.add(
        new Mark.Path(
            drawn.points(), sketch.px(current ? 3.25 : 1.75), inFlight ? sketch.px(6) : 0, ink));
    ArrowMarks.begin(plan, drawn, ink, inFlight);
    if (inFlight) {
      ArrowMarks.head(sketch, drawn, ink);
    } else {
      ArrowMarks.end(plan, drawn, ink);
    }
  }
}
