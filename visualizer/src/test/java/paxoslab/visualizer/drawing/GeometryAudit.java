package paxoslab.visualizer.drawing;

import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.layout.Viewport;
import paxoslab.visualizer.playback.Arrow;

/**
 * Checks that each label is nearer to its own mark than to any other lane, that no shape hides
 * where an arrow begins or ends, and that no arrow seems to leave another peer's vote.
 */
final class GeometryAudit {
  /** In pixels, the error of a point that is computed to lie on an outline. */
  private static final double ROUNDING = 0.01;

  private final DiagramLayout layout;
  private final Viewport view;
  private final List<String> problems = new ArrayList<>();

  GeometryAudit(DiagramLayout layout) {
    this.layout = layout;
    this.view = layout.view();
  }

  List<String> problems() {
    layout.labels().forEach(this::checkLabel);
    List<Mark> marks = layout.drawing().marks();
    for (Route route : layout.routes()) {
      // An arrow may be painted twice, and then its last copy counts.
      int painted = marks.size() - 1;
      while (painted >= 0 && !isLine(marks.get(painted), route)) {
        painted--;
      }
      for (Mark later : marks.subList(painted + 1, marks.size())) {
        checkEnd(route.start(), route.arrow().start(), later, "beginning");
        checkEnd(route.end(), route.arrow().end(), later, "end");
        // A what-if's own messages are straight lines, which do pass under votes.
        if (later instanceof Mark.Area && painted >= 0 && marks.get(painted) instanceof Mark.Path) {
          checkWay(route, centre(later));
        }
      }
    }
    return problems;
  }

  /** Distances are measured from the line through the middle of the label's letters. */
  private void checkLabel(Labels.Written label) {
    Box box = label.box();
    Point mark = label.meant();
    double middle = box.y() + box.height() / 2;
    double toMark = Line2D.ptSegDist(box.x(), middle, box.right(), middle, mark.x(), mark.y());
    view.lanes().stream()
        .sorted(Comparator.comparingDouble(lane -> Math.abs(view.y(lane) - mark.y())))
        .skip(1)
        .filter(other -> Math.abs(view.y(other) - middle) <= toMark)
        .forEach(other -> problems.add("'%s' is at %s".formatted(label.text(), view.name(other))));
  }

  private static boolean isLine(Mark mark, Route route) {
    // The line of a what-if's message ends inside its arrowhead.
    return (mark instanceof Mark.Path path && path.points().equals(route.points()))
        || (mark instanceof Mark.Line line
            && line.from().equals(route.start())
            && line.to().distance(route.end()) <= line.width() + ROUNDING);
  }

  private void checkEnd(Point end, int event, Mark shape, String which) {
    if (covers(shape, end) && !isSymbolOf(event, shape)) {
      problems.add("the %s of an arrow at event %d is under %s".formatted(which, event, shape));
    }
  }

  private void checkWay(Route route, Point shape) {
    Arrow arrow = route.arrow();
    layout.boxes().entrySet().stream()
        .filter(box -> box.getValue().centre().distance(shape) < ROUNDING)
        .filter(box -> !List.of(arrow.from(), arrow.to()).contains(box.getKey().acceptor()))
        .filter(box -> route.cuts(box.getValue()))
        .forEach(box ->
            problems.add(
                "the arrow of event %d is under the vote of event %d"
                    .formatted(arrow.start(), box.getKey().index())));
  }

  private static boolean covers(Mark shape, Point point) {
    if (shape instanceof Mark.Box box) {
      return new Box(box.x(), box.y(), box.width(), box.height()).isCutBy(point, point);
    } else if (shape instanceof Mark.Disc disc) {
      return disc.centre().distance(point) < disc.radius() - ROUNDING;
    } else if (shape instanceof Mark.Area area && area.points().size() > 3) {
      // Three corners make an arrowhead.
      Path2D outline = new Path2D.Double();
      outline.moveTo(area.points().getFirst().x(), area.points().getFirst().y());
      area.points().forEach(corner -> outline.lineTo(corner.x(), corner.y()));
      return outline.contains(point.x(), point.y());
    }
    return shape instanceof Mark.Words words && TextAudit.boxOf(words).isCutBy(point, point);
  }

  /** The symbol of the event at which an arrow begins or ends shows that place. */
  private boolean isSymbolOf(int event, Mark shape) {
    Point centre = centre(shape);
    // A late message ends at its clock, or continues from it after its wait.
    boolean isClock =
        layout.routes().stream()
            .anyMatch(route ->
                (route.arrow().end() == event && route.end().equals(centre))
                    || (route.arrow().start() == event && route.start().equals(centre)));
    if (event < 0 || isClock) {
      return isClock;
    }
    // The two sheets of a copy lie a little off the centre.
    boolean isAtEvent =
        view.lanes().stream()
            .anyMatch(lane -> centre.distance(view.at(event, lane)) < 2.5 * view.scale());
    return isAtEvent
        || layout.boxes().entrySet().stream()
            .filter(box -> box.getKey().index() == event || box.getKey().arrival() == event)
            .anyMatch(box -> box.getValue().isCutBy(centre, centre));
  }

  private static Point centre(Mark shape) {
    if (shape instanceof Mark.Box box) {
      return new Point(box.x() + box.width() / 2, box.y() + box.height() / 2);
    } else if (shape instanceof Mark.Area area) {
      List<Point> corners = area.points().stream().distinct().toList();
      return new Point(
          corners.stream().mapToDouble(Point::x).average().orElseThrow(),
          corners.stream().mapToDouble(Point::y).average().orElseThrow());
    } else if (shape instanceof Mark.Words words) {
      Box letters = TextAudit.boxOf(words);
      return new Point(letters.x() + letters.width() / 2, letters.y() + letters.height() / 2);
    }
    return ((Mark.Disc) shape).centre();
  }
}
