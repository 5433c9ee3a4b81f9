package paxoslab.visualizer.cluster;

import java.awt.geom.Line2D;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Timeline;

/**
 * The geometry of the cluster view. It places the servers on a ring that is stretched to fill an
 * area, and the clients outside it. If there are several replica groups, each forms its own ring.
 *
 * <p>It also routes messages around the nodes in their way, and tracks the space that is already
 * used, so that labels can avoid it. A node is identified by its lane, which is its index in the
 * run. Sizes are in pixels.
 */
final class Ring {
  private static final double CLIENT_RADIUS = 22;
  private static final double NARROW_CLIENT_COLUMN_WIDTH = 64;

  /** Enough for the operation above a client. */
  private static final double CLIENT_COLUMN_WIDTH = 170;

  private static final int MAX_CLIENTS_IN_CORNERS = 2;

  /** The room for a caption above or below a server, and beside the outermost ones. */
  private static final double CAPTION_MARGIN = 34;

  /**
   * The radius of a group's ring, as a fraction of the radius of the ring on which the groups lie.
   */
  private static final double GROUP_RADIUS = 0.6;

  /**
   * The candidates for a detour's turning point, as sideways offsets from the middle of the direct
   * line.
   */
  private static final double[] DETOUR_OFFSETS = {
    40, -40, 70, -70, 100, -100, 140, -140, 180, -180
  };

  /** An arrow needs this distance from the nodes that it passes. */
  private static final double MIN_CLEARANCE = 12;

  /** This distance from other nodes also leaves room for the arrow's label. */
  private static final double LABEL_CLEARANCE = 45;

  /** A narrower ring, as on a phone, has smaller labels and margins. */
  private static final double MIN_REGULAR_WIDTH = 560;

  final Box area;
  private final Timeline run;

  /** The centre of each node, by lane. */
  private final Point[] centres;

  /** The vertical distance from each node's centre to its caption; negative means above. */
  private final double[] captionOffsets;

  private final double serverRadius;

  /** The boxes of the texts and arrowheads drawn so far, which later labels avoid. */
  private final List<Box> reservedBoxes = new ArrayList<>();

  Ring(Timeline run, Box area) {
    this(run, area, run.laneNames().size());
  }

  /** A ring without the clients, whose lanes follow those of the servers. */
  static Ring ofServers(Timeline run, Box area) {
    return new Ring(run, area, run.peerLanes().size());
  }

  private Ring(Timeline run, Box area, int nodeCount) {
    this.run = run;
    this.area = area;
    this.centres = new Point[nodeCount];
    // The more servers there are, the smaller they are drawn.
    this.serverRadius = Math.clamp(60 - 3.0 * run.peerLanes().size(), 20, 45);
    List<Integer> clients =
        IntStream.range(0, centres.length).filter(run::isClient).boxed().toList();
    placeClients(clients);
    double column = isNarrow() ? NARROW_CLIENT_COLUMN_WIDTH : CLIENT_COLUMN_WIDTH;
    placeServers(clients.size() > MAX_CLIENTS_IN_CORNERS ? column : 0);
    captionOffsets = IntStream.range(0, centres.length).mapToDouble(this::captionOffset).toArray();
  }

  /** The lanes of each replica group's servers. */
  static List<List<Integer>> groups(Timeline run) {
    return run.peerLanes().stream().map(server -> groupOf(server, run)).distinct().toList();
  }

  boolean isNarrow() {
    return area.width() < MIN_REGULAR_WIDTH;
  }

  /** Two clients fit into the upper corners. More need a column to the left of the ring. */
  private void placeClients(List<Integer> clients) {
    Point first =
        new Point(area.x() + CLIENT_RADIUS + 14, area.y() + CAPTION_MARGIN + CLIENT_RADIUS - 8);
    Point last =
        clients.size() > MAX_CLIENTS_IN_CORNERS
            ? new Point(first.x(), area.bottom() - CAPTION_MARGIN - CLIENT_RADIUS)
            : new Point(area.right() - CLIENT_RADIUS - 14, first.y());
    for (int i = 0; i < clients.size(); i++) {
      centres[clients.get(i)] = first.toward(last, (double) i / Math.max(1, clients.size() - 1));
    }
  }

  /**
   * Arranges the servers around a unit circle, and then stretches them over the area, leaving
   * {@code indent} free on the left.
   */
  private void placeServers(double indent) {
    List<Integer> servers = run.peerLanes();
    var groups = servers.stream().map(run::group).distinct().toList();
    List<Point> unscaled = new ArrayList<>();
    for (int server : servers) {
      List<Integer> members = groupOf(server, run);
      Point centre = centreOfGroup(groups.indexOf(run.group(server)), groups.size());
      unscaled.add(onRing(centre, GROUP_RADIUS, members.indexOf(server), members.size()));
    }
    double margin = serverRadius + CAPTION_MARGIN;
    double sideMargin = isNarrow() ? serverRadius + 14 : margin;
    DoubleSummaryStatistics xs = unscaled.stream().mapToDouble(Point::x).summaryStatistics();
    DoubleSummaryStatistics ys = unscaled.stream().mapToDouble(Point::y).summaryStatistics();
    for (int i = 0; i < servers.size(); i++) {
      Point point = unscaled.get(i);
      centres[servers.get(i)] =
          new Point(
              stretch(point.x(), xs, area.x() + indent + sideMargin, area.right() - sideMargin),
              stretch(point.y(), ys, area.y() + margin, area.bottom() - margin));
    }
  }

  /** Four groups form two rows, because on a ring their corners would interlock. */
  private static Point centreOfGroup(int index, int count) {
    return count == 4
        ? new Point(index % 2 == 0 ? -0.8 : 0.8, index < 2 ? -0.8 : 0.8)
        : onRing(new Point(0, 0), 1, index, count);
  }

  /**
   * One of {@code count} points that are spaced evenly on a circle, clockwise from the top. Two
   * points lie side by side, and a single one in the centre.
   */
  private static Point onRing(Point centre, double radius, int index, int count) {
    double first = count == 2 ? Math.PI : -Math.PI / 2;
    return Pen.ahead(centre, first + 2 * Math.PI * index / count, count == 1 ? 0 : radius);
  }

  /**
   * Maps a value linearly from its range to [from, to], or to the middle if the range is a single
   * point.
   */
  private static double stretch(
      double value, DoubleSummaryStatistics range, double from, double to) {
    double span = range.getMax() - range.getMin();
    double fraction = span < 0.01 ? 0.5 : (value - range.getMin()) / span;
    return from + fraction * (to - from);
  }

  /** True for two servers of one group, and for any two if there are no groups. */
  boolean areInSameGroup(int server, int other) {
    return run.group(server).equals(run.group(other));
  }

  /** The servers of a server's group, including itself. */
  static List<Integer> groupOf(int server, Timeline run) {
    return run.peerLanes().stream()
        .filter(lane -> run.group(lane).equals(run.group(server)))
        .toList();
  }

  /** The average of some nodes' centres. */
  Point middleOf(List<Integer> lanes) {
    return new Point(
        lanes.stream().mapToDouble(lane -> centres[lane].x()).average().orElseThrow(),
        lanes.stream().mapToDouble(lane -> centres[lane].y()).average().orElseThrow());
  }

  /** False for a lane that doesn't exist, which an event of a damaged trace may refer to. */
  boolean hasNode(int lane) {
    return lane >= 0 && lane < centres.length;
  }

  Point centreOf(int lane) {
    return centres[lane];
  }

  Optional<Integer> nodeAt(Point point) {
    return IntStream.range(0, centres.length)
        .boxed()
        .filter(lane -> centres[lane].distance(point) <= radius(lane) + 2)
        .findFirst();
  }

  double radius(int lane) {
    return run.isClient(lane) ? CLIENT_RADIUS : serverRadius;
  }

  /** The middle of a node's caption: above it, or below if that is the outside of its ring. */
  Point captionCentre(int lane) {
    return centres[lane].plus(0, captionOffsets[lane]);
  }

  private double captionOffset(int lane) {
    if (run.isClient(lane)) {
      return -CLIENT_RADIUS - 10;
    }
    double middle = middleOf(groupOf(lane, run)).y();
    boolean isInUpperHalf = centres[lane].y() <= middle + 1;
    return (isInUpperHalf ? -1 : 1) * (serverRadius + 22);
  }

  /**
   * The point at which a message turns to avoid other nodes; empty if it can go straight, or if no
   * detour is clear. Both directions use the same point.
   */
  Optional<Point> detour(int sender, int receiver) {
    Point from = centres[Math.min(sender, receiver)];
    Point to = centres[Math.max(sender, receiver)];
    if (clearance(from, to, sender, receiver) >= MIN_CLEARANCE) {
      return Optional.empty();
    }
    Point best = null;
    double bestScore = Double.NEGATIVE_INFINITY;
    for (double offset : DETOUR_OFFSETS) {
      Point turn = Pen.beside(from.toward(to, 0.5), from.angleTo(to), offset);
      double clearance =
          Math.min(clearance(from, turn, sender, receiver), clearance(turn, to, sender, receiver));
      // A long detour would seem to lead to another node.
      double score = Math.min(clearance, LABEL_CLEARANCE) - Math.abs(offset) / 4;
      if (clearance > MIN_CLEARANCE && score > bestScore && area.overlaps(Box.around(turn, 1, 1))) {
        best = turn;
        bestScore = score;
      }
    }
    return Optional.ofNullable(best);
  }

  /**
   * The distance from a line segment to the rim of the nearest node other than the sender and the
   * receiver.
   */
  double clearance(Point from, Point to, int sender, int receiver) {
    double clearance = Double.POSITIVE_INFINITY;
    for (int lane = 0; lane < centres.length; lane++) {
      Point at = centres[lane];
      if (lane != sender && lane != receiver) {
        double distance = Line2D.ptSegDist(from.x(), from.y(), to.x(), to.y(), at.x(), at.y());
        clearance = Math.min(clearance, distance - radius(lane));
      }
    }
    return clearance;
  }

  /** The nearest box of the same size inside the area. */
  Box moveInside(Box box) {
    double x = Math.max(area.x() + 2, Math.min(box.x(), area.right() - 2 - box.width()));
    double y = Math.max(area.y(), Math.min(box.y(), area.bottom() - box.height()));
    return new Box(x, y, box.width(), box.height());
  }

  void reserve(Box box) {
    reservedBoxes.add(box);
  }

  /** How deeply a box cuts into the nodes and the reserved boxes, in pixels; 0 if it is free. */
  double overlap(Box box) {
    double depth = 0;
    for (Box other : reservedBoxes) {
      double horizontal = Math.min(box.right() - other.x(), other.right() - box.x());
      double vertical = Math.min(box.bottom() - other.y(), other.bottom() - box.y());
      depth += Math.max(0, Math.min(horizontal, vertical));
    }
    for (int lane = 0; lane < centres.length; lane++) {
      Point at = centres[lane];
      Point nearest =
          new Point(
              Math.max(box.x(), Math.min(at.x(), box.right())),
              Math.max(box.y(), Math.min(at.y(), box.bottom())));
      depth += Math.max(0, radius(lane) - at.distance(nearest));
    }
    return depth;
  }
}
