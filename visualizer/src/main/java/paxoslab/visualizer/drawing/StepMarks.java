package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Polyline;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.wire.Brief;

/** Draws the messages of a replayed step in full colour, over the fainter ones of earlier steps. */
final class StepMarks extends DiagramPainter {
  static final double EARLIER_OPACITY = 0.36;
  private static final double DIMMED_OPACITY = 0.12;

  /**
   * How much of its route a message in flight covers: almost all, so that its receiver is clear.
   */
  private static final double IN_FLIGHT_FRACTION = 0.92;

  private static final double CLOCK_WIDTH = 16;
  private static final int MIN_LABEL_CHARS = 9;
  private static final double MAX_LANES_TO_GO = 0.3;

  // Where messages enter a page, in lanes from their sender's.
  private static final double MIN_EDGE_DISTANCE = 0.2;
  private static final double EDGE_SPREAD = 0.3;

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
      // The servers' messages from earlier pages are too many to show before they arrive.
      boolean isAwaited = arrow.start() < step.firstEvent() && arrow.isUnderWay(plan.present());
      if (plan.isHidden(arrow.start()) || (isAwaited && !current && !arrow.isOfClient(timeline))) {
        continue;
      }
      Polyline line = labels.arrow(draw(route.clear(plan), current));
      boolean isAck = MessageLabel.of(arrow, timeline).kind() == MessageLabel.Kind.ACK;
      // Among the clients' bars, a label would seem to belong to a neighbour.
      if (!plan.isOfBar(arrow) && (current || !isAck)) {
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

  /** True for the message to which a step without messages reacts, as a leader that steps down. */
  private boolean causesChange(Arrow arrow) {
    return step.current().arrows().isEmpty()
        && arrow.isHeard()
        && !arrow.isOfClient(timeline)
        && step.current().points().stream()
            .anyMatch(point -> Origins.stimulus(timeline, point) == arrow.end());
  }

  /** A label and its shorter forms. A duplicate says so until a caption does. */
  private List<String> texts(Arrow arrow, boolean current) {
    MessageLabel label = MessageLabel.of(arrow, timeline);
    String word = Brief.fit(label.word(), MIN_LABEL_CHARS);
    return arrow.copy() && !current
        ? List.of("duplicate: " + plan.label(arrow))
        : List.of(plan.label(arrow), label.brief(), label.name(), word);
  }

  private Route route(Arrow arrow) {
    Route route = Route.of(arrow, plan).beforePause(arrow.end(), view).beforeLater(plan);
    if (arrow.start() < step.firstEvent()) {
      // Further from a client's bar, or below it, the message would begin in a text.
      double nearness = view.y(arrow.to()) < view.y(arrow.from()) ? 0.3 : 0;
      route =
          route.fromEdge(
              view, edgeDistance(arrow) * (timeline.isClient(arrow.from()) ? nearness : 1));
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

  /** A node's earlier messages have come further. From one point, they would seem a broadcast. */
  private double edgeDistance(Arrow arrow) {
    List<Integer> departures =
        step.earlier().arrows().stream()
            .filter(other -> other.from() == arrow.from() && other.start() < step.firstEvent())
            .map(other -> timeline.column(other.start()))
            .distinct()
            .toList();
    long later =
        departures.stream().filter(column -> column > timeline.column(arrow.start())).count();
    // A crashed node's lane begins with a word.
    double nearest = Math.max(MIN_EDGE_DISTANCE, sketch.px(8) / view.laneHeight());
    return nearest + EDGE_SPREAD * later / Math.max(1, departures.size());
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
