package paxoslab.visualizer.drawing.canvas;

import java.util.Comparator;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The thing that a label describes, such as a symbol or an arrow. Each kind of anchor lists the
 * candidate positions for its label, from which {@link LabelSearch} picks a free one. Equal anchors
 * give equal candidates, so placements can be cached.
 */
sealed interface LabelAnchor {
  /** The gap between a label and a line, at scale 1. */
  double MARGIN = 3;

  /** The gap between a label and its symbol. */
  double SYMBOL_GAP = 4;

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

  /**
   * The area for labels.
   *
   * @param allowsLeaderLines true if a thin leader line may join a label to its target; false where
   *     it would be mistaken for a message
   * @param isDown true if time runs down the page
   */
  record Area(Box bounds, double scale, boolean allowsLeaderLines, boolean isDown) {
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
      // A diagonal label begins either at the symbol's centre, or at its far edge.
      boolean startsAtCentre =
          direction.dx < 0 ? preferred == LabelSide.LEFT : !area.allowsLeaderLines();
      double diagonalGap = startsAtCentre ? 0 : -radius;
      double gap = direction.dy == 0 ? radius + area.px(SYMBOL_GAP) : diagonalGap;
      double x = at.x() + direction.dx * (size.width() / 2 + gap);
      double y = at.y() + direction.dy * (radius + size.height() / 2 + area.px(SYMBOL_GAP));

      // Near either end of the lanes, shift the label inwards so that it stays in the area.
      double margin = area.px(MARGIN + 1);
      if (direction.dx == 0 && !area.allowsLeaderLines()) {
        x = Math.max(x, area.bounds().x() + margin + size.width() / 2);
      }
      if (direction.dx >= 0) {
        x = Math.min(x, Math.max(at.x(), area.bounds().right() - margin) - size.width() / 2);
      }
      return new Spot(new Point(x, y), at, /* line= */ null, /* covers= */ false);
    }
  }

  /**
   * Places a label right of a point and close to its lane, between the arrows that fan out from it.
   */
  record Ahead(Point at) implements LabelAnchor {
    @Override
    public Stream<Spot> spots(Box size, Area area) {
      double gap = area.px(OTHER_ARROW_GAP);
      return DoubleStream.iterate(
              gap,
              offset -> offset < area.px(5 * OTHER_ARROW_GAP),
              offset -> offset + area.px(MARGIN))
          .mapToObj(offset -> at.plus(offset + size.width() / 2, size.height() / 2 + gap))
          .flatMap(below -> Stream.of(new Point(below.x(), 2 * at.y() - below.y()), below))
          .map(centre -> Spot.at(centre, /* covers= */ false));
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
   */
  record OnLines(List<Polyline> lines) implements LabelAnchor {
    @Override
    public Stream<Spot> spots(Box size, Area area) {
      List<Polyline> loops = lines.stream().filter(Polyline::isLoop).toList();
      Comparator<Polyline> longestFirst = Comparator.comparingDouble(Polyline::length).reversed();
      List<Polyline> others =
          lines.stream().filter(line -> !line.isLoop()).sorted(longestFirst).toList();
      List<Polyline> longEnough =
          others.stream().filter(line -> line.isLongEnoughFor(size, area.scale())).toList();
      Stream<Spot> beside = Stream.concat(beside(others, size, area), beside(loops, size, area));
      return Stream.concat(along(longEnough, ON_LINE, size, area), beside);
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
      return DoubleStream.iterate(start.x(), x -> x <= right, x -> x + area.px(SYMBOL_GAP))
          .mapToObj(x -> isDown ? new Point(start.y(), x) : new Point(x, start.y()))
          .map(at -> new Spot(at, at, lane, /* covers= */ true));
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
      double step = area.px(SYMBOL_GAP);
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
          .map(at -> new Spot(toPage(at), toPage(start), /* line= */ null, /* covers= */ false));
    }

    private boolean isClear(double middle, double half) {
      return others.stream()
          .noneMatch(other -> other.x() < middle + half && middle - half < other.right());
    }

    private Point toPage(Point at) {
      return ribbon.isDown() ? new Point(at.y(), at.x()) : at;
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
    return IntStream.range(0, LINE_FRACTIONS.size() * lines.size())
        .mapToObj(
            i ->
                along(
                    lines.get(i % lines.size()),
                    LINE_FRACTIONS.get(i / lines.size()),
                    side,
                    size,
                    area));
  }

  private static Spot along(Polyline line, double fraction, int side, Box size, Area area) {
    Polyline.Spot on = line.spot(fraction);
    // Beside a slanted line, the label's corner must clear the line. The vector (right, down) is
    // perpendicular to it.
    Box room = size.grown(area.px(MARGIN));
    double corner = (Math.abs(on.right()) * room.width() + Math.abs(on.down()) * room.height()) / 2;
    double offset = side * (corner + area.px(SYMBOL_GAP - MARGIN));
    return new Spot(
        on.at().plus(on.right() * offset, on.down() * offset),
        on.at(),
        line,
        /* covers= */ side == ON_LINE);
  }
}
