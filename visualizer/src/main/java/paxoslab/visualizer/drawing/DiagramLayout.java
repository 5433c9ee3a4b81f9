package paxoslab.visualizer.drawing;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.layout.Viewport;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.protocol.Protocol;

/** The diagram as drawn at one event, with the positions needed for hit testing. */
public final class DiagramLayout {
  /** The maximum distance at which the mouse points at an event. */
  private static final double MAX_EVENT_DISTANCE = 28;

  /** The maximum distance at which the mouse points at a message. */
  private static final double MAX_ARROW_DISTANCE = 8;

  /**
   * A message under the mouse.
   *
   * @param index of the event at which it arrives or is dropped; if it does neither, where it
   *     leaves
   * @param points its line as it is drawn
   */
  public record ArrowHit(int index, List<Point> points) {}

  private final Drawing drawing;
  private final Viewport view;
  private final IntPredicate clickable;
  private final List<Route> routes;
  private final Plan plan;

  /** The positions of the visible events by index, computed on first use. */
  private @Nullable Map<Integer, Point> eventPositions;

  DiagramLayout(Drawing drawing, Plan plan) {
    this.drawing = drawing;
    this.plan = plan;
    this.view = plan.view();
    // Replays and diagrams of ballots give positions only to the events that they draw.
    boolean placesAll = !plan.isReplay() && !Protocol.of(view.timeline()).drawsVoteBoxes();
    this.clickable = index -> plan.curtain().reveals(index) && (placesAll || plan.isKept(index));
    this.routes =
        plan.routes().stream().filter(route -> plan.curtain().reveals(route.arrow())).toList();
  }

  public Drawing drawing() {
    return drawing;
  }

  /** The text alternative of the drawing. */
  public String description() {
    return new DiagramDescription(plan.atStep()).text();
  }

  /** The middle of an event's column, which may be out of sight. */
  public double x(int index) {
    return view.x(index);
  }

  /** The middle of a lane; empty if the lane is left out, or shares the row of its group. */
  public OptionalDouble y(int lane) {
    boolean grouped = view.hasGroupBoxes() && !view.timeline().isClient(lane);
    return view.isFolded(lane) || grouped
        ? OptionalDouble.empty()
        : OptionalDouble.of(view.y(lane));
  }

  public double laneHeight() {
    return view.laneHeight();
  }

  /** The x coordinate at which the lanes begin. */
  public double left() {
    return view.area().x();
  }

  /** The x coordinate at which the lanes end. */
  public double right() {
    return view.area().right();
  }

  /** The requested pan, clamped to the ends of the run. */
  public double pan() {
    return view.pan();
  }

  /** The message nearest to a point, if one is near. */
  public Optional<ArrowHit> arrowAt(double x, double y) {
    Point at = new Point(x, y);
    return routes.stream()
        .filter(route ->
            x >= left() && x <= right() && route.distance(at) <= MAX_ARROW_DISTANCE * view.scale())
        .min(Comparator.comparingDouble(route -> route.distance(at)))
        .map(route ->
            new ArrowHit(Math.max(route.arrow().start(), route.arrow().end()), route.points()));
  }

  /** The Paxos instance whose cell in a store's log lies at a point. */
  public OptionalInt instanceAt(double x, double y) {
    return x < left()
        ? new LaneHeaders(plan.atStep(), left()).instanceAt(new Point(x, y))
        : OptionalInt.empty();
  }

  Viewport view() {
    return view;
  }

  /** The messages, as far as they are drawn. */
  public List<Route> routes() {
    return routes;
  }

  /** The messages to animate, including those of which only a box remains. */
  public List<Route> animatedRoutes() {
    if (!Protocol.of(view.timeline()).drawsVoteBoxes()) {
      return routes;
    }
    BallotArrows arrows = new BallotArrows(plan);
    return arrows.candidates().stream().map(arrows::route).toList();
  }

  Map<Vote, Box> boxes() {
    return plan.boxes();
  }

  List<Labels.Written> labels() {
    return plan.labels().written();
  }

  /**
   * The index of the event nearest to a point, if one is near. Of several in one place it is the
   * last, which is the result of the others.
   */
  public OptionalInt eventAt(double x, double y) {
    Box area = view.area();
    if (view.dense()) {
      int index = Math.min(view.firstAt(x), view.timeline().size() - 1);
      boolean inside = x >= area.x() && x <= area.right() && y >= area.y();
      return inside && index >= 0 ? OptionalInt.of(index) : OptionalInt.empty();
    }
    for (Map.Entry<Vote, Box> box : boxes().entrySet()) {
      if (box.getValue().overlaps(Box.around(new Point(x, y), 1, 1))) {
        return OptionalInt.of(box.getKey().index());
      }
    }
    OptionalInt nearest = OptionalInt.empty();
    double minDistance = MAX_EVENT_DISTANCE * view.scale();
    for (Map.Entry<Integer, Point> event : eventPositions().entrySet()) {
      Point at = event.getValue();
      if (Math.abs(at.x() - x) <= minDistance && at.distance(new Point(x, y)) <= minDistance) {
        nearest = OptionalInt.of(event.getKey());
        minDistance = at.distance(new Point(x, y));
      }
    }
    return nearest;
  }

  private Map<Integer, Point> eventPositions() {
    if (eventPositions == null) {
      eventPositions = new LinkedHashMap<>();
      for (int i = view.first(), end = view.end(); i < end; i++) {
        int lane = view.timeline().lane(i);
        if (lane >= 0 && !view.isFolded(lane) && clickable.test(i)) {
          eventPositions.put(i, view.at(i, lane));
        }
      }
    }
    return eventPositions;
  }
}
