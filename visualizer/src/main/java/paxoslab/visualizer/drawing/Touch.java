package paxoslab.visualizer.drawing;

import java.util.OptionalInt;
import paxoslab.visualizer.playback.Timeline;

/** Finds what lies under a pointer on a run's lanes. */
public record Touch(Viewport view) {
  /** So far from an event a click still means it. */
  private static final double NEAR = 28;

  /**
   * The index of the event that is drawn nearest to a point, if one is near; of those in one place
   * the last, which is what came of the others.
   */
  public OptionalInt eventAt(double x, double y) {
    Timeline timeline = view.timeline();
    Box lanes = view.area();
    if (view.dense()) {
      int there = Math.min(view.firstAt(x), timeline.size() - 1);
      boolean inside = x >= lanes.x() && x <= lanes.right() && y >= lanes.y();
      return inside && there >= 0 ? OptionalInt.of(there) : OptionalInt.empty();
    }
    double least = NEAR * view.scale();
    OptionalInt nearest = OptionalInt.empty();
    for (int i = view.first(); i < view.end(); i++) {
      if (timeline.lane(i) >= 0) {
        double distance = view.at(i, timeline.lane(i)).distance(new Point(x, y));
        if (distance <= least) {
          least = distance;
          nearest = OptionalInt.of(i);
        }
      }
    }
    return nearest;
  }
}
