package paxoslab.visualizer.drawing.canvas;

import java.awt.geom.Rectangle2D;
import java.util.List;

/** A rectangle on a drawing, in pixels. */
public record Box(double x, double y, double width, double height) {
  public static Box around(Point centre, double width, double height) {
    return new Box(centre.x() - width / 2, centre.y() - height / 2, width, height);
  }

  /** One of this size around a point. */
  Box at(Point centre) {
    return around(centre, width, height);
  }

  public Point centre() {
    return new Point(x + width / 2, y + height / 2);
  }

  public double right() {
    return x + width;
  }

  public double bottom() {
    return y + height;
  }

  /** Its corners, and the first one again. */
  List<Point> outline() {
    Point start = new Point(x, y);
    return List.of(
        start, start.plus(width, 0), start.plus(width, height), start.plus(0, height), start);
  }

  public boolean overlaps(Box other) {
    return x < other.right() && other.x < right() && y < other.bottom() && other.y < bottom();
  }

  public Box grown(double by) {
    return new Box(x - by, y - by, width + 2 * by, height + 2 * by);
  }

  double sharedArea(Box other) {
    return Math.max(0, Math.min(right(), other.right()) - Math.max(x, other.x))
        * Math.max(0, Math.min(bottom(), other.bottom()) - Math.max(y, other.y));
  }

  /** The same box, shifted as little as possible so that it lies within some bounds. */
  Box movedInto(Box bounds) {
    return new Box(
        Math.max(bounds.x, Math.min(x, bounds.right() - width)),
        Math.max(bounds.y, Math.min(y, bounds.bottom() - height)),
        width,
        height);
  }

  /** True if a straight line touches it. */
  public boolean isCutBy(Point from, Point to) {
    return new Rectangle2D.Double(x, y, width, height)
        .intersectsLine(from.x(), from.y(), to.x(), to.y());
  }
}
