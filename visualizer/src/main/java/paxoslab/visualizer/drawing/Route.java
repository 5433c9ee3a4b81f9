package paxoslab.visualizer.drawing;

import java.awt.geom.Line2D;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.layout.Pause;
import paxoslab.visualizer.drawing.layout.Viewport;
import paxoslab.visualizer.drawing.layout.VoteBox;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Arrow.Outcome;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;

/** The line of a message on a diagram. */
public record Route(Arrow arrow, List<Point> points) {

  private static final double LOST_AT = 0.55;
  private static final double SHORTEST = 44;

  /** So near to the next lane a message seems to arrive there. */
  private static final double AT_NEXT = 0.85;

  /** In lanes, how far before its receiver a message ends that nobody hears. */
  static final double UNHEARD_BEFORE = 0.28;

  private static final double BEFORE_SIGN = 16;

  /** So wide a lost message has to be for its label. */
  private static final double LABELLED = 110;

  private static final double WORD_HEIGHT = 15;

  private static final int LOOP_PIECES = 12;

  /** Any nearer to the centre of a sign, a line seems to run through it. */
  private static final double CLEAR = 9.5;

  /** So far a bow swings out; never so far that it would come back. */
  private static final double BOW = 16;

  private static final double STEEPEST = 0.3;

  /** So many places beside its own a cross may have. */
  private static final int ASIDE = 16;

  static Route of(Arrow arrow, Plan plan) {
    Viewport view = plan.view();
    Point start = view.at(arrow.start(), arrow.from());
    double column = view.columnWidth();
    boolean stays = arrow.end() < 0 || arrow.isLost();
    double least = start.x() + (stays ? Viewport.STUMP : 0.6) * column;
    double endX = stays ? least : Math.max(view.x(arrow.end()), least);
    if (arrow.loopback()) {
      double height = Math.min(view.laneHeight() * 0.3, Math.max(10, (endX - start.x()) * 0.35));
      return new Route(arrow, List.of(start, new Point(endX, start.y())))
          .bow(0, -height, /* wave= */ 0);
    }
    double way = view.y(arrow.to()) - start.y();
    Timeline run = view.timeline();
    double share =
        switch (arrow.outcome()) {
          case DELIVERED -> 1;
          case LOST, IN_FLIGHT ->
              Math.min(1, lostAfter(arrow, plan, Math.abs(way)) / Math.abs(way));
          // A late reply does reach its client.
          case UNHEARD ->
              run.isClient(arrow.to()) && isTooLate(arrow, run)
                  ? 1
                  : 1 - UNHEARD_BEFORE * view.laneHeight() / Math.abs(way);
        };
    double end = arrow.isLost() ? start.x() + (endX - start.x()) * share / LOST_AT : endX;
    if (stays && (endX <= view.area().right() || view.end() >= run.size())) {
      end = Math.min(end, view.area().right());
    }
    // What a cut stops is lost before that heals.
    int heals = cut(arrow, run).filter(any -> arrow.isLost()).map(Cut::end).orElse(run.size());
    double last = heals == run.size() ? end : view.x(heals) - SHORTEST * view.scale();
    end = Math.min(end, Math.max(last, start.x() + 0.3 * column));
    if (arrow.isLost() && arrow.end() >= 0 && run.column(arrow.end()) > run.column(arrow.start())) {
      // A partition that began while it was in flight has stopped it.
      end = Math.max(end, view.x(arrow.end()));
    }
    return new Route(arrow, List.of(start, new Point(end, start.y() + way * share)));
  }

  /**
   * A stump stops short of the sign of a pause that its message doesn't outlast.
   *
   * @param ends the index of the event at which it arrives or is lost, drawn or not; -1 for none
   */
  Route beforePause(int ends, Viewport view) {
    for (Pause pause : view.axis().pauses()) {
      double sign = view.x(pause);
      double last = Math.max(sign - BEFORE_SIGN * view.scale(), (start().x() + sign) / 2);
      boolean over = ends >= 0 && ends < pause.after() && start().x() < sign && end().x() > last;
      if (over && isLoose() && points.size() == 2) {
        return new Route(arrow, List.of(start(), new Point(last, end().y())));
      }
    }
    return this;
  }

  /** A cross stands before the first step that is later than the drop, or it would get its time. */
  Route beforeLater(Plan plan) {
    double last = latest(plan);
    boolean over = end().x() > last && points.size() == 2;
    return over ? new Route(arrow, List.of(start(), new Point(last, end().y()))) : this;
  }

  /** How far to the right the times below the lanes allow its end to be. */
  private double latest(Plan plan) {
    Timeline run = plan.timeline();
    Viewport view = plan.view();
    if (!dropped() || plan.sketch().isDown() || !plan.hasRuler()) {
      return Double.MAX_VALUE;
    }
    // The drop itself need not be drawn.
    int drop =
        run.arrows()
            .leaving(arrow.start())
            .filter(a -> a.copy() == arrow.copy())
            .mapToInt(Arrow::end)
            .max()
            .orElse(-1);
    if (drop < 0) {
      return Double.MAX_VALUE;
    }
    // What a cut stops is lost before that heals.
    int heals = cut(arrow, run).filter(_ -> isCut(arrow, run)).map(Cut::end).orElse(run.size());
    if (plan.isReplay() && heals < run.size() && run.time(heals) == run.time(drop)) {
      return view.x(heals) - BEFORE_SIGN / 2 * view.scale();
    }
    // It stays nearer to the drop, unless its label would have no room then.
    int end = view.end();
    double room = BEFORE_SIGN * view.scale();
    double near = view.x(drop) + LABELLED * view.scale();
    return IntStream.iterate(plan.nextKept(drop + 1), i -> i < end, i -> plan.nextKept(i + 1))
        .filter(i -> run.time(i) > run.time(drop) && run.lane(i) >= 0)
        .mapToDouble(view::x)
        .map(next -> Math.max((view.x(drop) + next) / 2, Math.min(next - room, near)))
        .findFirst()
        .orElse(Double.MAX_VALUE);
  }

  /**
   * Moves each loose end off the ways of other messages, which would seem to end there.
   *
   * @param cross the width of a cross, with the room around it
   */
  static List<Route> apart(List<Route> routes, double cross, Plan plan) {
    List<Route> placed = new ArrayList<>(routes);
    for (int i = 0; i < placed.size(); i++) {
      Route route = placed.get(i);
      List<Route> others = new ArrayList<>(placed);
      others.remove(i);
      boolean isInFlight =
          plan.isReplay()
              && Protocol.of(plan.timeline()).drawsVoteBoxes()
              && route.arrow.isUnderWay(plan.present());
      if ((route.isLoose() || isInFlight) && route.points.size() == 2) {
        List<Route> places = route.shifted(cross / 2, plan);
        Predicate<Route> isOffLines =
            moved ->
                others.stream()
                    .noneMatch(o -> o.isCrossedOut(moved, cross) || moved.isCrossedOut(o, cross));
        Predicate<Route> isOffEnds =
            moved ->
                others.stream()
                    .flatMap(other -> Stream.of(other.start(), other.end()))
                    .allMatch(end -> end.distance(moved.end()) > 0.6 * cross);
        // On a page, a drop after the sender's step has its own place in time.
        boolean isTimed =
            plan.isReplay()
                && route.dropped()
                && !plan.isWith(route.arrow.end(), route.arrow.start());
        Predicate<Route> isOnTime = moved -> !isTimed || moved.end().x() == route.end().x();
        placed.set(
            i,
            Stream.of(isOnTime.and(isOffEnds).and(isOffLines), isOnTime.and(isOffEnds), isOffEnds)
                .flatMap(isFree -> places.stream().filter(isFree))
                .findFirst()
                .orElse(route));
      }
    }
    return placed;
  }

  /** The same with its end at other places: timely ones and near ones first. */
  private List<Route> shifted(double stride, Plan plan) {
    double timely = latest(plan);
    double latest = Math.min(Math.max(timely, end().x()), plan.view().area().right());
    // A page has no walls at which it must end, so it may also end at another height.
    double rest = plan.view().y(arrow.to()) - end().y();
    // Half of that must clear a box on the receiver's lane, or the word "crashed".
    double needed =
        Protocol.of(plan.timeline()).drawsVoteBoxes() ? 2 * VoteBox.HEIGHT : WORD_HEIGHT;
    boolean hasRoom = Math.abs(rest) > plan.sketch().px(needed);
    List<Double> shares = plan.isReplay() && hasRoom ? List.of(0.0, 0.5) : List.of(0.0);
    return IntStream.range(0, ASIDE)
        .mapToObj(k -> end().plus(alternating(k) * stride, 0))
        .flatMap(end -> shares.stream().map(share -> end.plus(0, share * rest)))
        .filter(end -> end.x() > start().x() && end.x() <= latest)
        .filter(end ->
            plan.view().axis().pauses().stream()
                .mapToDouble(plan.view()::x)
                .noneMatch(sign -> end().x() <= sign && sign < end.x()))
        .sorted(Comparator.comparing(end -> end.x() > timely))
        .map(end -> new Route(arrow, List.of(start(), end)))
        .toList();
  }

  /** True if a loose end, or the end of a message from the same step, lies on this one's way. */
  private boolean isCrossedOut(Route other, double size) {
    return (other.isLoose() || other.start().equals(start()))
        && cuts(Box.around(other.end(), size, size));
  }

  /** How far a message comes that never arrives: to a place between two lanes. */
  private static double lostAfter(Arrow arrow, Plan plan, double way) {
    Viewport view = plan.view();
    double lane = view.laneHeight();
    List<Integer> ahead = between(arrow, view);
    int[] sides = sides(arrow, view.timeline());
    // It ends before its receiver or at a wall, or it would seem meant for another.
    boolean passesAll = !plan.hasWalls() || !isCut(arrow, view.timeline());
    Predicate<Integer> own =
        other -> passesAll || (sides != null && sides[other] == sides[arrow.from()]);
    int passed = (int) ahead.stream().takeWhile(own).count();
    // Halfway to the next lane lies the text of a client's bar.
    int last = passed == 0 ? arrow.from() : ahead.get(passed - 1);
    boolean meetsText =
        passesAll && (view.timeline().isClient(arrow.to()) || view.timeline().isClient(last));
    double far = (passed + (meetsText ? 1 - UNHEARD_BEFORE : LOST_AT)) * lane;
    double least = SHORTEST * view.scale();
    if (!passesAll) {
      // None gets through a cut, whose wall lies halfway between two lanes.
      return Math.min(far, (passed + 0.5) * lane);
    }
    return Math.max(far, Math.min(least, AT_NEXT * AT_NEXT * way));
  }

  /** True for a message that a cut stops. */
  static boolean isCut(Arrow arrow, Timeline timeline) {
    int[] sides = sides(arrow, timeline);
    return sides != null && sides[arrow.from()] != sides[arrow.to()];
  }

  /** On which side of the cut each lane is when a message is sent, or lost; null without one. */
  private static int @Nullable [] sides(Arrow arrow, Timeline timeline) {
    return cut(arrow, timeline).map(cut -> cut.sides(timeline)).orElse(null);
  }

  private static Optional<Cut> cut(Arrow arrow, Timeline timeline) {
    int at = arrow.isLost() ? Math.max(arrow.start(), arrow.end()) : arrow.start();
    Predicate<Cut> stands = cut -> cut.start() <= at && at < cut.end();
    return timeline.cuts().stream()
        .filter(stands.and(cut -> cut.groups().size() > 1 && !cut.spares(arrow)))
        .findFirst();
  }

  /** The lanes between a message's sender and its receiver, in the order of its way. */
  private static List<Integer> between(Arrow arrow, Viewport view) {
    double from = view.y(arrow.from());
    return view.lanes().stream()
        .filter(lane -> (view.y(lane) - from) * (view.y(arrow.to()) - view.y(lane)) > 0)
        .sorted(Comparator.comparing(lane -> Math.abs(view.y(lane) - from)))
        .toList();
  }

  /** The same to the edge of a bar or a round sign, which would hide its head. */
  Route endingAt(double edge, boolean round) {
    double way = round ? start().distance(end()) : Math.abs(end().y() - start().y());
    boolean meets = arrow.isHeard() && !arrow.loopback() && edge > 0 && way > edge;
    return meets ? new Route(arrow, List.of(start(), along(1 - edge / way))) : this;
  }

  /** The same up to the first place at which a disc doesn't hide its end. */
  Route endingBefore(Point centre, double radius) {
    Route shortened = this;
    for (int edge = 1; shortened.end().distance(centre) < radius && edge <= 2 * radius; edge++) {
      shortened = endingAt(edge, /* round= */ true);
    }
    return shortened;
  }

  /** The same in a bow if it would run through another's sign, as if that one handed it on. */
  Route clear(Plan plan) {
    if (points.size() > 2 || plan.view().dense()) {
      return this;
    }
    double room = (end().x() - start().x()) * STEEPEST;
    double far = Math.min(plan.sketch().px(BOW), room);
    return around(signsOfOthers(plan), far, plan.isReplay() && room > 3 * far ? 3 : 1);
  }

  /** The same in the least bow, or else S-curve, that passes the most boxes. */
  Route around(List<Box> boxes, double stride, int sizes) {
    Route best = this;
    long fewest = boxes.stream().filter(this::cuts).count();
    for (int wave = 0; wave <= sizes && fewest > 0; wave++) {
      for (int size = 0; size <= 2 * sizes && fewest > 0; size++) {
        Route bent = bow(alternating(size) * stride, 0, alternating(wave) * stride);
        long cut = boxes.stream().filter(bent::cuts).count();
        // Beyond its ends, a message would seem to go back in time.
        double right = end().x() + (wave == 0 ? sizes : 1) * stride;
        if (cut < fewest
            && bent.points.stream()
                .allMatch(at -> start().x() - stride < at.x() && at.x() < right)) {
          best = bent;
          fewest = cut;
        }
      }
    }
    return best;
  }

  /** The sequence 0, 1, -1, 2, -2 and so on. */
  private static int alternating(int k) {
    return (k % 2 == 0 ? -k : k + 1) / 2;
  }

  boolean cuts(Box box) {
    return IntStream.range(1, points.size())
        .anyMatch(i -> box.isCutBy(points.get(i - 1), points.get(i)));
  }

  /** The same way, with its middle so far to the right and down, and its halves so far apart. */
  private Route bow(double right, double down, double wave) {
    List<Point> bow = new ArrayList<>();
    for (int i = 0; i <= LOOP_PIECES; i++) {
      double share = (double) i / LOOP_PIECES;
      double swing = Math.sin(Math.PI * share);
      bow.add(
          along(share).plus(swing * right + Math.sin(2 * Math.PI * share) * wave, swing * down));
    }
    return new Route(arrow, bow);
  }

  private List<Box> signsOfOthers(Plan plan) {
    Timeline timeline = plan.timeline();
    double size = plan.sketch().px(2 * CLEAR);
    int until = arrow.end() < 0 ? plan.view().firstAt(end().x()) : arrow.end();
    return IntStream.range(arrow.start() + 1, until)
        .filter(i -> plan.isKept(i) && timeline.lane(i) >= 0)
        .filter(i -> timeline.lane(i) != arrow.from() && timeline.lane(i) != arrow.to())
        .filter(i -> !plan.view().isFolded(timeline.lane(i)))
        .mapToObj(
            i -> Box.around(plan.view().at(i, timeline.lane(i)), size, plan.isReplay() ? size : 1))
        .toList();
  }

  Point start() {
    return points.get(0);
  }

  Point end() {
    return points.get(points.size() - 1);
  }

  /** How far a point is from the nearest piece of the way. */
  double distance(Point at) {
    double least = Double.MAX_VALUE;
    for (int i = 1; i < points.size(); i++) {
      Point a = points.get(i - 1);
      Point b = points.get(i);
      least = Math.min(least, Line2D.ptSegDist(a.x(), a.y(), b.x(), b.y(), at.x(), at.y()));
    }
    return least;
  }

  /** True for a reply that arrives when its caller no longer waits. */
  static boolean isTooLate(Arrow arrow, Timeline timeline) {
    return arrow.outcome() == Arrow.Outcome.UNHEARD
        && timeline.event(arrow.end()) instanceof TraceEvent.Drop drop
        && drop.why() == TraceEvent.Why.LATE;
  }

  private boolean isLoose() {
    return dropped() || arrow.end() < 0;
  }

  boolean dropped() {
    return arrow.isLost() || arrow.outcome() == Outcome.UNHEARD;
  }

  /** The place {@code share} (0 to 1) of the way along. */
  public Point along(double share) {
    double place = share * (points.size() - 1);
    int piece = Math.min((int) place, points.size() - 2);
    return points.get(piece).toward(points.get(piece + 1), place - piece);
  }

  /** How much of the way lies left of a place. */
  double share(double x) {
    int next = 1;
    while (next < points.size() - 1 && points.get(next).x() < x) {
      next++;
    }
    double from = points.get(next - 1).x();
    return (next - 1 + (x - from) / (points.get(next).x() - from)) / (points.size() - 1);
  }

  /** As much of the way, or less where its end would seem to arrive at a peer in between. */
  double beforeLane(double share, Viewport view, double near) {
    double way = end().y() - start().y();
    double apart = near / Math.abs(way);
    return view.lanes().stream()
        .filter(lane -> lane != arrow.from() && lane != arrow.to())
        .mapToDouble(lane -> (view.y(lane) - start().y()) / way)
        .filter(lane -> lane > apart && lane < 1 && Math.abs(lane - share) < apart)
        .map(lane -> lane - apart)
        .findFirst()
        .orElse(share);
  }

  /** The beginning of the way, up to {@code share} (0 to 1) of it. */
  public List<Point> until(double share) {
    int passed = (int) Math.max(0, Math.ceil(share * (points.size() - 1)));
    return Stream.concat(points.stream().limit(passed), Stream.of(along(share))).toList();
  }
}
