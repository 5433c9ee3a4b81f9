package paxoslab.visualizer.drawing.canvas;

import java.util.List;
import java.util.stream.IntStream;

/** A polyline in a diagram, which the labels of other lines must not cover. */
public record Polyline(List<Point> points, Box bounds) {
  /** The length of an arrow that must stay visible beside a label on it. */
  private static final double MIN_VISIBLE_LENGTH = 75;

  static Polyline of(List<Point> points) {
    double left = points.isEmpty() ? 0 : points.getFirst().x();
    double top = points.isEmpty() ? 0 : points.getFirst().y();
    double right = left;
    double bottom = top;
    for (Point point : points) {
      left = Math.min(left, point.x());
      top = Math.min(top, point.y());
      right = Math.max(right, point.x());
      bottom = Math.max(bottom, point.y());
    }
    // Without any width or height it would overlap nothing.
    return new Polyline(points, new Box(left, top, right - left, bottom - top).grown(0.5));
  }

  double length() {
    double length = 0;
    for (int i = 1; i < points.size(); i++) {
      length += points.get(i - 1).distance(points.get(i));
    }
    return length;
  }

  public Point end() {
    return points.getLast();
  }

  /**
   * A point on a line, with the upward unit normal there.
   *
   * @param right the normal's x component
   * @param down the normal's y component
   */
  record Spot(Point at, double right, double down) {}

  /** The point at a fraction of the line's length. */
  Spot spot(double fraction) {
    double remaining = fraction * length();
    int segment = 1;
    while (segment < points.size() - 1
        && remaining > points.get(segment - 1).distance(points.get(segment))) {
      remaining -= points.get(segment - 1).distance(points.get(segment));
      segment++;
    }
    Point from = points.get(segment - 1);
    Point to = points.get(segment);
    double length = Math.max(0.001, from.distance(to));
    Point at = from.toward(to, remaining / length);
    double signedLength = to.x() < from.x() ? -length : length;
    return new Spot(at, (to.y() - from.y()) / signedLength, (from.x() - to.x()) / signedLength);
  }

  /** True if a label on the line leaves most of it visible, and enough to follow it. */
  boolean isLongEnoughFor(Box label, double scale) {
    double hiddenFraction =
        Math.min(label.width() / bounds.width(), label.height() / bounds.height());
    return hiddenFraction < 0.5 && (1 - hiddenFraction) * length() > MIN_VISIBLE_LENGTH * scale;
  }

  /** True for a horizontal or vertical line, such as a lane or the boundary of a partition. */
  boolean isAxisAligned() {
    return Math.min(bounds.width(), bounds.height()) <= 1;
  }

  /** True for a message that a peer sends itself: it ends on the lane where it began. */
  boolean isLoop() {
    Point start = points.getFirst();
    return points.size() > 2
        && Math.min(Math.abs(start.x() - end().x()), Math.abs(start.y() - end().y())) < 1;
  }

  boolean touches(Box box) {
    return bounds.overlaps(box)
        && IntStream.range(1, points.size())
            .anyMatch(i -> box.isCutBy(points.get(i - 1), points.get(i)));
  }
}
