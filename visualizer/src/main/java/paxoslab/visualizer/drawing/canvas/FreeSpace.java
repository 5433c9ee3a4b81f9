package paxoslab.visualizer.drawing.canvas;

import java.util.List;
import java.util.Optional;

/** The part of an area that some obstacles leave free. */
record FreeSpace(Box bounds, List<Box> obstacles) {
  private static final double ROUNDING_ERROR = 1e-6;

  boolean holds(Box box) {
    return bounds.grown(ROUNDING_ERROR).holds(box) && obstacles.stream().noneMatch(box::overlaps);
  }

  /** Shifts a box as little as possible so that it lies within the bounds. */
  Box moveInside(Box box) {
    double x = Math.max(bounds.x(), Math.min(box.x(), bounds.right() - box.width()));
    double y = Math.max(bounds.y(), Math.min(box.y(), bounds.bottom() - box.height()));
    return new Box(x, y, box.width(), box.height());
  }

  /** The free box of a size that is nearest to a point, among those on a grid. */
  Optional<Box> nearest(Box size, Point target, double stride) {
    Box nearest = null;
    double shortest = Double.MAX_VALUE;
    for (double y = bounds.y(); y + size.height() <= bounds.bottom(); y += stride) {
      for (double x = bounds.x(); x + size.width() <= bounds.right(); x += 2 * stride) {
        Box box = new Box(x, y, size.width(), size.height());
        double distance = target.distance(box.nearest(target));
        if (distance < shortest && holds(box)) {
          nearest = box;
          shortest = distance;
        }
      }
    }
    return Optional.ofNullable(nearest);
  }
}
