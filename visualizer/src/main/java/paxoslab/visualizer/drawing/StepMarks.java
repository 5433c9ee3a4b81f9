package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Line;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Arrow;

/** Draws the messages of a replayed step in full colour, over the fainter ones of earlier steps. */
final class StepMarks extends Marks {
  private static final double EARLIER = 0.6;
  private static final double DIMMED = 0.15;

  /** The fraction of its route that a message in flight is drawn, so that its receiver is clear. */
  private static final double IN_FLIGHT = 0.92;

  /** Among more messages, it would be unclear which of them an earlier step's label names. */
  private static final int CROWDED = 14;

  private final Content.Replay step;

  /** Messages that leave or arrive together share a label if they say the same. */
  private record SharedLabel(String text, int asked, boolean current, int ink) {}

  StepMarks(Plan plan, Content.Replay step) {
    super(plan);
    this.step = step;
  }

  void draw() {
    List<Route> routes =
        step.earlier().and(step.current()).arrows().stream().map(this::route).toList();
    Map<SharedLabel, List<Line>> named = new LinkedHashMap<>();
    for (Route route : Route.apart(routes, sketch.px(Sizes.DISC), plan)) {
      Arrow arrow = route.arrow();
      if (plan.isHidden(arrow.start())) {
        continue;
      }
      boolean current = step.current().arrows().contains(arrow);
      Line line = labels.line(draw(route, current));
      if (current || (routes.size() <= CROWDED && !plan.isInBar(arrow))) {
        int asked = timeline.column(Math.max(0, timeline.matter().sentAt(arrow.start())));
        int ink = current ? theme.text() : theme.muted();
        named
            .computeIfAbsent(
                new SharedLabel(plan.label(arrow), asked, current, ink), any -> new ArrayList<>())
            .add(line);
      }
    }
    named.forEach(
        (label, lines) ->
            labels.on(
                lines,
                label.text,
                sketch.font(label.current ? 15 : 14, label.current),
                label.ink,
                label.current ? Labels.CURRENT : 0));
  }

  private Route route(Arrow arrow) {
    Route route = Route.of(arrow, view);
    return plan.hasBars() && timeline.isClient(arrow.to())
        ? route.endingAt(OperationMarks.height(sketch, view) / 2, false)
        : route;
  }

  /** Draws a message as far as it has come, and returns its line. */
  private List<Point> draw(Route route, boolean current) {
    Arrow arrow = route.arrow();
    int ink = palette.arrow(arrow);
    if (!plan.isLit(arrow.start())) {
      ink = theme.faint(ink, DIMMED);
    } else if (!current) {
      ink = theme.faint(ink, EARLIER);
    }
    boolean flies = arrow.isUnderWay(plan.present());
    Route drawn = flies ? new Route(arrow, route.until(IN_FLIGHT)) : route;
    sketch.add(
        new Mark.Path(
            drawn.points(), sketch.px(current ? 3.25 : 2.25), flies ? sketch.px(6) : 0, ink));
    if (flies) {
      ArrowMarks.head(sketch, drawn, ink);
    } else {
      ArrowMarks.end(plan, drawn, ink);
    }
    plan.routes().add(drawn);
    return drawn.points();
  }
}
