package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.OptionalInt;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Timeline;

/** Places the servers on a ring, with gaps between groups, and the clients to its left. */
final class Ring {
  private static final double CLIENT = 22;
  private static final double CLIENT_COLUMN = 64;

  /** The room for a caption above or below a server, and beside the outermost ones. */
  private static final double CAPTION = 34;

  /** The extra distance between two groups, as a share of that between two servers. */
  private static final double GAP = 0.5;

  final Box area;
  private final Timeline run;
  private final Point[] places;
  private final double radius;

  Ring(Timeline run, Box area) {
    this.run = run;
    this.area = area;
    this.places = new Point[run.laneNames().size()];
    this.radius = Math.max(20, Math.min(45, 57 - 2.4 * run.peerLanes().size()));
    List<Integer> clients = new ArrayList<>();
    for (int lane = 0; lane < places.length; lane++) {
      if (run.isClient(lane)) {
        clients.add(lane);
      }
    }
    placeServers(clients.isEmpty() ? 0 : CLIENT_COLUMN);
    double spread = area.height() - 2 * CLIENT - 2 * CAPTION;
    for (int i = 0; i < clients.size(); i++) {
      double y = area.y() + CAPTION + CLIENT + spread * i / Math.max(1, clients.size() - 1);
      places[clients.get(i)] = new Point(area.x() + CLIENT, y);
    }
  }

  private void placeServers(double indent) {
    List<Integer> servers = run.peerLanes();
    double[] steps = new double[servers.size() + 1];
    for (int i = 1; i <= servers.size(); i++) {
      boolean together = areLinked(servers.get(i - 1), servers.get(i % servers.size()));
      steps[i] = steps[i - 1] + (together ? 1 : 1 + GAP);
    }
    List<Point> onCircle = new ArrayList<>();
    for (int i = 0; i < servers.size(); i++) {
      double turn = 2 * Math.PI * steps[i] / steps[servers.size()];
      onCircle.add(new Point(Math.sin(turn), -Math.cos(turn)));
    }
    double margin = radius + CAPTION;
    DoubleSummaryStatistics xs = onCircle.stream().mapToDouble(Point::x).summaryStatistics();
    DoubleSummaryStatistics ys = onCircle.stream().mapToDouble(Point::y).summaryStatistics();
    for (int i = 0; i < servers.size(); i++) {
      Point unit = onCircle.get(i);
      places[servers.get(i)] =
          new Point(
              stretch(unit.x(), xs, area.x() + indent + margin, area.right() - margin),
              stretch(unit.y(), ys, area.y() + margin, area.bottom() - margin));
    }
  }

  private static double stretch(double value, DoubleSummaryStatistics all, double from, double to) {
    double span = all.getMax() - all.getMin();
    double share = span < 0.01 ? 0.5 : (value - all.getMin()) / span;
    return from + share * (to - from);
  }

  /** True for two servers of one group, and for any two if there are no groups. */
  boolean areLinked(int server, int other) {
    return run.group(server).equals(run.group(other));
  }

  /** False for a lane that a damaged trace names, but doesn't list. */
  boolean has(int lane) {
    return lane >= 0 && lane < places.length;
  }

  Point place(int lane) {
    return places[lane];
  }

  double radius(int lane) {
    return run.isClient(lane) ? CLIENT : radius;
  }

  boolean isInUpperHalf(int lane) {
    return places[lane].y() < area.y() + area.height() / 2;
  }

  /** True if a box covers the middle of a node, where its name is. */
  boolean hidesNode(Box box) {
    for (int lane = 0; lane < places.length; lane++) {
      if (box.overlaps(Box.around(places[lane], 1.6 * radius(lane), 1.3 * radius(lane)))) {
        return true;
      }
    }
    return false;
  }

  OptionalInt serverAt(Point point) {
    return run.peerLanes().stream()
        .mapToInt(Integer::intValue)
        .filter(lane -> places[lane].distance(point) <= radius)
        .findFirst();
  }
}
