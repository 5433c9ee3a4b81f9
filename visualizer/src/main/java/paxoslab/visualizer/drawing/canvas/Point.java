package paxoslab.visualizer.drawing.canvas;

/** A point in a drawing, in pixels from its top left. */
public record Point(double x, double y) {
  /** The point at the fraction {@code share} (0 to 1) of the way from here to there. */
  public Point toward(Point there, double share) {
    return new Point(x + (there.x - x) * share, y + (there.y - y) * share);
  }

  /** This point moved right and down. */
  public Point plus(double right, double down) {
    return new Point(x + right, y + down);
  }

  /** The point with both coordinates multiplied by a factor. */
  public Point scaled(double factor) {
    return new Point(x * factor, y * factor);
  }

  public double distance(Point there) {
    return Math.hypot(there.x - x, there.y - y);
  }

  public double angleTo(Point other) {
    return Math.atan2(other.y - y, other.x - x);
  }
}
