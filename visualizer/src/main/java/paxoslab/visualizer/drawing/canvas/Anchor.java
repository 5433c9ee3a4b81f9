package paxoslab.visualizer.drawing.canvas;

import java.util.Comparator;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The target of a label, which determines its candidate positions. Equal anchors give equal
 * candidates.
 */
sealed interface Anchor {
  /** The gap between a label and a line, at scale 1. */
  double MARGIN = 3;

  /** The gap between a label and its symbol. */
  double APART = 4;

  /** The gap between a label beside its message and any other message. */
  double OTHERS = 10;

  /** Fractions of a line's length, from its middle outwards, and then those between them. */
  List<Double> ALONG =
      List.of(
          0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82, 0.46, 0.54, 0.38, 0.62, 0.3, 0.7,
          0.22, 0.78, 0.14, 0.86);

  /**
   * The area for labels.
   *
   * @param leads false where a leader line would be mistaken for a message
   */
  record Area(Box bounds, double scale, boolean leads, boolean isDown) {
    double px(double length) {
      return length * scale;
    }
  }

  /**
   * A candidate for the centre of a label.
   *
   * @param meant the point that the label describes
   * @param line the line that it describes; null for a point
   * @param covers true if it hides what is drawn there
   */
  record Spot(Point centre, Point meant, @Nullable Line line, boolean covers) {
    static Spot at(Point centre, boolean covers) {
      return new Spot(centre, centre, null, covers);
    }
  }

  /** The candidates for a label of some size, the best first. */
  Stream<Spot> spots(Box size, Area area);

  /** The lines that the label describes. */
  default List<Line> lines() {
    return List.of();
  }

  /** Beside a symbol with a radius, or else at some messages. */
  record AtPoint(Point at, double radius, Side best, List<Line> lines) implements Anchor {
    @Override
    public Stream<Spot> spots(Box size, Area area) {
      Stream<Spot> around = Stream.of(best.sides).map(side -> around(side, size, area));
      return Stream.concat(
          around, Stream.concat(beside(lines, size, area), along(lines, 0, size, area)));
    }

    private Spot around(int[] side, Box size, Area area) {
      boolean flush = side[0] < 0 ? best == Side.LEFT : !area.leads();
      double aboveOrBelow = flush ? 0 : -radius;
      double aside = side[1] == 0 ? radius + area.px(APART) : aboveOrBelow;
      double x = at.x() + side[0] * (size.width() / 2 + aside);
      double y = at.y() + side[1] * (radius + size.height() / 2 + area.px(APART));
      // At either end of the lanes, keep the label at its symbol.
      double edge = area.px(MARGIN + 1);
      double most = Math.max(at.x(), area.bounds().right() - edge) - size.width() / 2;
      double least = area.bounds().x() + edge + size.width() / 2;
      x = area.leads() || side[0] != 0 ? x : Math.max(x, least);
      return new Spot(new Point(side[0] < 0 ? x : Math.min(x, most), y), at, null, false);
    }
  }

  /** Right of a point from which messages leave to both sides, close to its lane. */
  record Ahead(Point at) implements Anchor {
    @Override
    public Stream<Spot> spots(Box size, Area area) {
      double gap = area.px(OTHERS);
      return DoubleStream.iterate(
              gap, off -> off < area.px(5 * OTHERS), off -> off + area.px(MARGIN))
          .mapToObj(off -> at.plus(off + size.width() / 2, size.height() / 2 + gap))
          .flatMap(below -> Stream.of(new Point(below.x(), 2 * at.y() - below.y()), below))
          .map(centre -> Spot.at(centre, false));
    }
  }

  /** On one of some lines, or else centred on one of some points. */
  record AtPlaces(List<Line> lines, List<Point> centres, boolean covers) implements Anchor {
    @Override
    public Stream<Spot> spots(Box size, Area area) {
      return Stream.concat(
          along(lines, 0, size, area), centres.stream().map(at -> Spot.at(at, covers)));
    }
  }

  /** For messages with one label: on the longest, else beside one, else at a loop. */
  record OnLines(List<Line> lines) implements Anchor {
    @Override
    public Stream<Spot> spots(Box size, Area area) {
      List<Line> loops = lines.stream().filter(Line::isLoop).toList();
      Comparator<Line> longest = Comparator.comparingDouble(Line::length).reversed();
      List<Line> others = lines.stream().filter(line -> !line.isLoop()).sorted(longest).toList();
      List<Line> roomy =
          others.stream().filter(line -> line.isLongFor(size, area.scale())).toList();
      Stream<Spot> beside = Stream.concat(beside(others, size, area), beside(loops, size, area));
      return Stream.concat(along(roomy, 0, size, area), beside);
    }
  }

  /**
   * Inside a stretch of a lane's ribbon.
   *
   * @param isDown true if time runs downwards, so that x and y are swapped
   */
  record InRibbon(Line lane, Point start, double right, boolean isDown) implements Anchor {
    @Override
    public Stream<Spot> spots(Box size, Area area) {
      return DoubleStream.iterate(start.x(), x -> x <= right, x -> x + area.px(APART))
          .mapToObj(x -> isDown ? new Point(start.y(), x) : new Point(x, start.y()))
          .map(at -> new Spot(at, at, lane, true));
    }
  }

  /**
   * Above or below a stretch of a ribbon, or slightly before it.
   *
   * @param off the distance from the lane
   * @param others the lane's other stretches, which the label must not seem to belong to
   */
  record BesideRibbon(InRibbon ribbon, double off, List<Box> others) implements Anchor {
    @Override
    public Stream<Spot> spots(Box size, Area area) {
      Point start = ribbon.start();
      double step = area.px(APART);
      DoubleStream along =
          DoubleStream.iterate(0, x -> x <= ribbon.right() - start.x(), x -> x + step);
      DoubleStream before = DoubleStream.iterate(0, x -> -x < size.width() / 2, x -> x - step);
      // Prefer to start with the stretch, so that the label doesn't overhang the previous one.
      DoubleStream flush =
          DoubleStream.of(size.width() / 2).filter(x -> x <= ribbon.right() - start.x());
      return DoubleStream.concat(flush, DoubleStream.concat(along, before))
          .filter(x -> ribbon.isDown() || isClear(start.x() + x, size.width() / 2 - step))
          .boxed()
          .flatMap(x -> Stream.of(start.plus(x, -off), start.plus(x, off)))
          .map(at -> new Spot(place(at), place(start), null, false));
    }

    private boolean isClear(double middle, double half) {
      return others.stream().noneMatch(it -> it.x() < middle + half && middle - half < it.right());
    }

    private Point place(Point at) {
      return ribbon.isDown() ? new Point(at.y(), at.x()) : at;
    }
  }

  private static Stream<Spot> beside(List<Line> lines, Box size, Area area) {
    return Stream.concat(along(lines, 1, size, area), along(lines, -1, size, area));
  }

  /** The candidates above some lines if the side is 1, below them if -1, on them if 0. */
  private static Stream<Spot> along(List<Line> lines, int side, Box size, Area area) {
    return IntStream.range(0, ALONG.size() * lines.size())
        .mapToObj(
            i -> along(lines.get(i % lines.size()), ALONG.get(i / lines.size()), side, size, area));
  }

  private static Spot along(Line line, double share, int side, Box size, Area area) {
    Line.Spot on = line.spot(share);
    // Beside a slanted line, the label's corner must clear the line.
    Box room = size.grown(area.px(MARGIN));
    double corner = (Math.abs(on.right()) * room.width() + Math.abs(on.down()) * room.height()) / 2;
    double off = side * (corner + area.px(APART - MARGIN));
    return new Spot(on.at().plus(on.right() * off, on.down() * off), on.at(), line, side == 0);
  }
}
