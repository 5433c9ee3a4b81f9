package paxoslab.visualizer.cluster;

import java.awt.geom.Line2D;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Timeline;

/**
 * Finds the node, link, message or button under the mouse in a frame that {@link ClusterDrawing}
 * has drawn. Points are in pixels of the frame, and a lane is a node's index.
 */
public record ClusterTargets(
    Timeline run,
    double scale,
    Ring ring,
    MessageMarks messages,
    CardMarks cards,
    Map<Box, ClusterHeadlines.Item> headlines) {
  /** A click within this many pixels of a link selects it. */
  private static final double MAX_LINK_DISTANCE = 7;

  private Point unscaled(Point point) {
    return point.scaled(1 / scale);
  }

  /** True for a point in the ring's half of the frame. */
  public boolean isOnRing(Point point) {
    return unscaled(point).x() < ring.area.right();
  }

  /** The centre of a node. */
  public Point centreOf(int lane) {
    return ring.centreOf(lane).scaled(scale);
  }

  /** The lane of a server or client. */
  public Optional<Integer> nodeAt(Point point) {
    return ring.nodeAt(unscaled(point));
  }

  /** The two servers of the nearest link. */
  public Optional<List<Integer>> linkAt(Point point) {
    Point at = unscaled(point);
    List<Integer> nearest = null;
    double nearestDistance = MAX_LINK_DISTANCE;
    for (int server : run.peerLanes()) {
      for (int other : run.peerLanes()) {
        Point a = ring.centreOf(server);
        Point b = ring.centreOf(other);
        double distance = Line2D.ptSegDist(a.x(), a.y(), b.x(), b.y(), at.x(), at.y());
        if (server < other && ring.areInSameGroup(server, other) && distance < nearestDistance) {
          nearest = List.of(server, other);
          nearestDistance = distance;
        }
      }
    }
    return Optional.ofNullable(nearest);
  }

  /** The servers and clients on one side of a line, which continues beyond both its ends. */
  public List<Integer> leftOf(DragLine line) {
    Point from = line.from();
    Point to = line.to();
    List<Integer> side = new ArrayList<>();
    for (int lane = 0; lane < run.laneNames().size(); lane++) {
      Point at = centreOf(lane);
      if (Line2D.relativeCCW(from.x(), from.y(), to.x(), to.y(), at.x(), at.y()) > 0) {
        side.add(lane);
      }
    }
    return side;
  }

  /** A message that is still in flight. */
  public Optional<Flight> messageAt(Point point) {
    return messages.messageAt(unscaled(point));
  }

  /** A line of the event list. */
  public Optional<ClusterHeadlines.Item> headlineAt(Point point) {
    Box spot = Box.around(unscaled(point), 0.1, 0.1);
    return headlines.keySet().stream()
        .filter(row -> row.overlaps(spot))
        .findAny()
        .map(headlines::get);
  }

  /** The action of a card's button or row. */
  public Optional<Runnable> buttonAt(Point point) {
    return cards.buttonAt(unscaled(point));
  }

  /** A function that scrolls the card at a point down by a distance in pixels. */
  public Optional<DoubleConsumer> scrollerAt(Point point) {
    return cards.scrollerAt(unscaled(point));
  }
}
