package paxoslab.visualizer.cluster;

import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.Set;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Point;

/**
 * The geometry of a message's arrow on the ring.
 *
 * @param lastLegStart the point at which the arrow bends to avoid a node; {@code start} if it is
 *     straight
 * @param hasOptionalLabel true if the label is omitted when there is no free place for it
 */
record PlacedArrow(
    Flight flight, Point start, Point lastLegStart, Point tip, boolean hasOptionalLabel) {
  static double headSize(Flight flight) {
    return flight.routine() || flight.isPast() ? 10 : 14;
  }

  /** The direction of its head, in radians. */
  double angle() {
    return lastLegStart.angleTo(tip);
  }

  /** The nodes that it connects. */
  Set<Integer> link() {
    return Set.copyOf(List.of(flight.arrow().from(), flight.arrow().to()));
  }

  boolean crosses(Box box) {
    Rectangle2D area = new Rectangle2D.Double(box.x(), box.y(), box.width(), box.height());
    return !flight.arrow().loopback()
        && (area.intersectsLine(start.x(), start.y(), lastLegStart.x(), lastLegStart.y())
            || area.intersectsLine(lastLegStart.x(), lastLegStart.y(), tip.x(), tip.y()));
  }
}
