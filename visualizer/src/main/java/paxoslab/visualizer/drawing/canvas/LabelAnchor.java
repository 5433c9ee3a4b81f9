package paxoslab.visualizer.drawing.canvas;

import java.util.Comparator;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The thing that a label describes, such as a symbol or an arrow. Each kind of anchor lists the
 * candidate positions for its label, from which {@link LabelPlacer} picks a free one. Equal anchors
 * give equal candidates, so placements can be cached.
 */
sealed interface LabelAnchor {
  /** The gap between a label and a line, at scale 1. */
  double MARGIN = 3;

  /** The room around the dot or the cross at either end of a message. */
  double END_RADIUS = 8;

  /** The distance between the places along a ribbon. */
  double STRIDE = 4;

  /** The gap between a label beside its message and any other message. */
  double OTHER_ARROW_GAP = 10;

  // The side of a line on which a label lies, as a factor for its distance from the line.
  int ABOVE_LINE = 1;
  int ON_LINE = 0;
  int BELOW_LINE = -1;

  /**
   * The positions to try along a line, as fractions of its length: from the middle outwards, in two
   * passes.
   */
  List<Double> LINE_FRACTIONS =
      List.of(
          0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82, 0.46, 0.54, 0.38, 0.62, 0.3, 0.7,
          0.22, 0.78, 0.14, 0.86);

  /** The area for labels. Time runs down the page if {@code isDown}. */
  record Area(Box bounds, double scale, boolean isDown) {
    double px(double length) {
      return length * scale;
    }
  }

  /**
   * A candidate for the centre of a label.
   *
   * @param target the point that the label describes
   * @param line the line that it describes; null for a point
   * @param covers true if it hides what is drawn there
   */
  record Spot(Point centre, Point target, @Nullable Polyline line, boolean covers) {
    static Spot at(Point centre, boolean covers) {
      return new Spot(centre, centre, /* line= */ null, covers);
    }
  }

  /** The candidates for a label of some size, the best first. */
  Stream<Spot> spots(Box size, Area area);

  /** The lines that the label describes. */
  default List<Polyline> lines() {
    return List.of();
  }

  /** False at a ribbon, which is too low for two rows, and whose edges the label must not touch. */
  default boolean mayWrap() {
    return true;
  }

  /** Places a label around a symbol of the given radius, or else along one of the lines. */
  record AtPoint(Point at, double radius, LabelSide preferred, List<Polyline> lines)
      implements LabelAnchor {
    @Override
    public Stream<Spot> spots(Box size, Area area) {
      Stream<Spot> around =
          preferred.directions().stream().map(direction -> around(direction, size, area));
      return Stream.concat(
          around, Stream.concat(beside(lines, size, area), along(lines, ON_LINE, size, area)));
    }

    private Spot around(LabelSide.Direction direction, Box size, Area area) {
      // A diagonal label begins above or below the symbol's centre.
      // The replies of other lanes pass close behind a symbol at which an arrow arrives.
      double gap =
          direction.dy != 0
              ? -area.px(1)
              : radius + (preferred == LabelSide.BESIDE ? area.px(MARGIN) : 0);
      Point centre =
          at.plus(
              direction.dx * (size.width() / 2 + gap),
              direction.dy * (radius + size.height() / 2 + area.px(1)));
      return new Spot(centre, at, /* line= */ null, /* covers= */ false);
    }
  }

  /** Places a label on one of the lines, or else centres it on one of the points. */
  record AtPlaces(List<Polyline> lines, List<Point> centres, boolean covers)
      implements LabelAnchor {
    @Override
    public Stream<Spot> spots(Box size, Area area) {
      return Stream.concat(
          along(lines, ON_LINE, size, area), centres.stream().map(at -> Spot.at(at, covers)));
    }
  }

  /**
   * Places the shared label of several messages on the longest arrow that has room, or else beside
   * one. A message from a node to itself is the last choice.
   *
   * @param mayGoToEnds true if it may also stand where the first of them begins or ends
   */
  record OnLines(List<Polyline> lines, boolean mayGoToEnds) implements LabelAnchor {
    @Override
    public Stream<Spot> spots(Box size, Area area) {
      List<Polyline> loops = lines.stream().filter(Polyline::isLoop).toList();
      Comparator<Polyline> longestFirst = Comparator.comparingDouble(Polyline::length).reversed();
      List<Polyline> others =
          lines.stream().filter(line -> !line.isLoop()).sorted(longestFirst).toList();
      List<Polyline> longEnough =
          others.stream().filter(line -> line.isLongEnoughFor(size, area.scale())).toList();
      Stream<Spot> beside = Stream.concat(beside(others, size, area), beside(loops, size, area));
      Stream<Spot> atEnds =
          lines.stream()
              .limit(mayGoToEnds ? 1 : 0)
              .flatMap(line ->
                  Stream.of(
                      new AtPoint(
                          line.points().getFirst(), area.px(END_RADIUS), LabelSide.LEFT, List.of()),
                      new AtPoint(line.end(), area.px(END_RADIUS), LabelSide.BESIDE, List.of())))
              .flatMap(end -> end.spots(size, area));
      return Stream.concat(Stream.concat(along(longEnough, ON_LINE, size, area), beside), atEnds);
    }
  }

  /**
   * Places a label inside a stretch of a ribbon, the coloured band that shows a lane's term or
   * view.
   *
   * @param isDown true if time runs downwards, so that x and y are swapped
   */
  record InRibbon(Polyline lane, Point start, double right, boolean isDown) implements LabelAnchor {
    @Override
    public Stream<Spot> spots(Box size, Area area) {
      return DoubleStream.iterate(start.x(), x -> x <= right, x -> x + area.px(STRIDE))
          .mapToObj(x -> toPage(new Point(x, start.y())))
          .map(at -> new Spot(at, at, lane, /* covers= */ true));
    }

    Point toPage(Point at) {
      return isDown ? new Point(at.y(), at.x()) : at;
    }

    @Override
    public boolean mayWrap() {
      return false;
    }
  }

  /**
   * Places a label above or below a stretch of a ribbon, or slightly before it.
   *
   * @param offset the distance from the lane
   * @param others the lane's other stretches, which the label must not seem to belong to
   */
  record BesideRibbon(InRibbon ribbon, double offset, List<Box> others) implements LabelAnchor {
    @Override
    public Stream<Spot> spots(Box size, Area area) {
      Point start = ribbon.start();
      double step = area.px(STRIDE);
      DoubleStream along =
          DoubleStream.iterate(0, x -> x <= ribbon.right() - start.x(), x -> x + step);
      DoubleStream before = DoubleStream.iterate(0, x -> -x < size.width() / 2, x -> x - step);
      // Prefer to start with the stretch, so that the label doesn't overhang the previous one.
      DoubleStream flush =
          DoubleStream.of(size.width() / 2).filter(x -> x <= ribbon.right() - start.x());
      return DoubleStream.concat(flush, DoubleStream.concat(along, before))
          .filter(x -> ribbon.isDown() || isClear(start.x() + x, size.width() / 2 - step))
          .boxed()
          .flatMap(x -> Stream.of(start.plus(x, -offset), start.plus(x, offset)))
          .map(at ->
              new Spot(
                  ribbon.toPage(at),
                  ribbon.toPage(new Point(Math.max(start.x(), at.x()), start.y())),
                  /* line= */ null,
                  /* covers= */ false));
    }

    @Override
    public boolean mayWrap() {
      return false;
    }

    private boolean isClear(double middle, double half) {
      return others.stream()
          .noneMatch(other -> other.x() < middle + half && middle - half < other.right());
    }
  }

  private static Stream<Spot> beside(List<Polyline> lines, Box size, Area area) {
    return Stream.concat(
        along(lines, ABOVE_LINE, size, area), along(lines, BELOW_LINE, size, area));
  }

  /**
   * The candidates on one side of some lines. Each fraction is tried on all lines before the next.
   */
  private static Stream<Spot> along(List<Polyline> lines, int side, Box size, Area area) {
    return LINE_FRACTIONS.stream()
        .flatMap(fraction -> lines.stream().map(line -> along(line, fraction, side, size, area)));
  }

  private static Spot along(Polyline line, double fraction, int side, Box size, Area area) {
    Polyline.Spot on = line.spot(fraction);
    // Beside a slanted line, the label's corner must clear the line. The vector (right, down) is
    // perpendicular to it.
    Box room = size.grown(area.px(MARGIN));
    double corner = (Math.abs(on.right()) * room.width() + Math.abs(on.down()) * room.height()) / 2;
    double offset = side * corner;
    return new Spot(
        on.at().plus(on.right() * offset, on.down() * offset),
        on.at(),
        line,
        /* covers= */ side == ON_LINE);
  }
}
