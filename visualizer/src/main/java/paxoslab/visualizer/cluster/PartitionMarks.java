package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;

/**
 * Draws the network behind the nodes of the cluster view: a faint line between servers that can
 * communicate, a bar across a single cut link, and the sides of a partition.
 *
 * <p>Each side but the largest gets a tinted background. If there are two sides and a straight line
 * separates them, that line is their border. Otherwise each tinted side gets a <em>fence</em>, an
 * outline around its nodes, so that any partition can be drawn without moving a node. A lane is a
 * node's index.
 */
final class PartitionMarks {
  /** The strength of the darkest side's tint. The side with the most servers has none. */
  private static final double MAX_TINT = 0.14;

  private static final double MIN_GAP_FOR_BORDER = 8;
  private static final double BORDER_WIDTH = 3;

  /** Half the width of the path that joins a client to its servers. */
  private static final double CORRIDOR_HALF_WIDTH = 9;

  private final Timeline run;
  private final List<NodeState> nodes;
  private final Ring ring;
  private final Pen pen;

  /** The partitions and single cut links that are in effect. Only a partition has groups. */
  private final List<Cut> cuts;

  /**
   * The lanes on each side of the partition, beginning with the side that has the most servers. A
   * client that reaches all servers is on no side.
   */
  private final List<List<Integer>> sides = new ArrayList<>();

  /** A straight border, by the direction of its tinted side and its distance from the origin. */
  private record Border(double angle, double offset) {
    /** How far a point lies inside the tinted side; negative on the other. */
    double depth(Point point) {
      return point.x() * Math.cos(angle) + point.y() * Math.sin(angle) - offset;
    }
  }

  /** Shows the network right after the event at {@code index}. */
  PartitionMarks(Timeline run, int index, List<NodeState> nodes, Ring ring, Pen pen) {
    this.run = run;
    this.nodes = nodes;
    this.ring = ring;
    this.pen = pen;
    this.cuts = Cut.after(index, run);
    for (Cut cut : cuts) {
      cut.groups().forEach(group -> sides.add(group.stream().filter(ring::hasNode).toList()));
    }
    sides.removeIf(List::isEmpty);
    List<Integer> assigned = nodesOnAnySide();
    if (assigned.stream().distinct().count() < assigned.size()) {
      sides.clear(); // Groups that share a node have no border, only cut links.
    } else if (!assigned.isEmpty()) {
      // A running server that is in no group is isolated.
      run.peerLanes().stream()
          .filter(lane -> !assigned.contains(lane) && !nodes.get(lane).down())
          .forEach(lane -> sides.add(List.of(lane)));
    }
    // Of two equal sides, the one that the captions call cut off gets the tint.
    for (Cut cut : cuts) {
      sides.sort(Comparator.comparing(side -> cut.cutOff(run).contains(side.getFirst())));
    }
    sides.sort(
        Comparator.comparing(side -> -side.stream().filter(lane -> !run.isClient(lane)).count()));
  }

  /** True if even the largest of three or more sides is too small to pass for the background. */
  private boolean isScattered() {
    return sides.size() > 2
        && 2 * sides.getFirst().stream().filter(lane -> !run.isClient(lane)).count()
            <= run.peerLanes().size();
  }

  private List<Integer> nodesOnAnySide() {
    return sides.stream().flatMap(List::stream).toList();
  }

  /** The index of a node's side in {@link #sides}, or -1. */
  private int sideOf(int lane) {
    return IntStream.range(0, sides.size())
        .filter(i -> sides.get(i).contains(lane))
        .findAny()
        .orElse(-1);
  }

  /** The background of a node's side. */
  int tint(int lane) {
    return pen.theme.faint(
        pen.theme.second(), sideOf(lane) <= 0 ? 0 : MAX_TINT * sideOf(lane) / (sides.size() - 1));
  }

  void draw() {
    // If possible, the clients that reach all servers stay on the untinted side.
    findStraightBorder(IntStream.range(0, nodes.size()).boxed().toList())
        .or(() -> findStraightBorder(nodesOnAnySide()))
        .ifPresentOrElse(
            this::drawStraightBorder,
            () -> sides.stream().skip(isScattered() ? 0 : 1).forEach(this::drawFence));
    // Link each pair of running servers that share a replica group and a side.
    for (int a : run.peerLanes()) {
      for (int b : run.peerLanes()) {
        boolean alive = !nodes.get(a).down() && !nodes.get(b).down();
        if (b < a && alive && ring.areInSameGroup(a, b) && sideOf(a) == sideOf(b)) {
          drawLink(a, b);
        }
      }
    }
  }

  /**
   * Finds the straight border with the widest gap to the given nodes, if there are two sides. It
   * tries directions two degrees apart, and projects the nodes onto each.
   */
  private Optional<Border> findStraightBorder(List<Integer> lanes) {
    Border best = null;
    double widestGap = MIN_GAP_FOR_BORDER;
    BitSet tinted = new BitSet();
    lanes.forEach(lane -> tinted.set(lane, sideOf(lane) > 0));
    for (int degrees = 0; degrees < 360 && sides.size() == 2; degrees += 2) {
      double angle = Math.toRadians(degrees);
      Point direction = Pen.ahead(new Point(0, 0), angle, 1);
      double plainEnds = Double.NEGATIVE_INFINITY;
      double tintBegins = Double.POSITIVE_INFINITY;
      for (int lane : lanes) {
        double along =
            ring.centreOf(lane).x() * direction.x() + ring.centreOf(lane).y() * direction.y();
        if (tinted.get(lane)) {
          tintBegins = Math.min(tintBegins, along - ring.radius(lane));
        } else {
          plainEnds = Math.max(plainEnds, along + ring.radius(lane));
        }
      }
      if (tintBegins - plainEnds > widestGap) {
        widestGap = tintBegins - plainEnds;
        best = new Border(angle, (plainEnds + tintBegins) / 2);
      }
    }
    return Optional.ofNullable(best);
  }

  /**
   * Clips the ring's area to the border's tinted side, fills that polygon, and draws the border.
   */
  private void drawStraightBorder(Border border) {
    Box box = ring.area;
    List<Point> corners =
        List.of(
            new Point(box.x(), box.y()),
            new Point(box.right(), box.y()),
            new Point(box.right(), box.bottom()),
            new Point(box.x(), box.bottom()));
    List<Point> tinted = new ArrayList<>();
    List<Point> borderEnds = new ArrayList<>();
    for (int i = 0; i < corners.size(); i++) {
      Point from = corners.get(i);
      Point to = corners.get((i + 1) % corners.size());
      double fromDepth = border.depth(from);
      double toDepth = border.depth(to);
      if (fromDepth >= 0) {
        tinted.add(from);
      }
      if ((fromDepth >= 0) != (toDepth >= 0)) {
        Point end = from.toward(to, fromDepth / (fromDepth - toDepth));
        tinted.add(end);
        borderEnds.add(end);
      }
    }
    pen.area(tinted, tint(sides.get(1).getFirst()));
    pen.path(borderEnds, BORDER_WIDTH, pen.theme.muted());
  }

  /** Paints the side's shape twice, first slightly larger, which leaves an outline. */
  private void drawFence(List<Integer> side) {
    surround(side, BORDER_WIDTH, pen.theme.muted());
    surround(side, /* edge= */ 0, tint(side.getFirst()));
  }

  /**
   * Paints a disc under each node of a side, and corridors between them, all enlarged by {@code
   * edge}.
   */
  private void surround(List<Integer> side, double edge, int ink) {
    for (int node : side) {
      double radius = ring.radius(node) + (ring.isNarrow() || run.isClient(node) ? 11 : 20);
      pen.disc(ring.centreOf(node), radius + edge, ink);
      double halfWidth = run.isClient(node) ? CORRIDOR_HALF_WIDTH : radius;
      for (int server : corridorEnds(node, side, halfWidth)) {
        pen.path(List.of(ring.centreOf(node), ring.centreOf(server)), 2 * (halfWidth + edge), ink);
      }
    }
  }

  /**
   * The servers of a side that a corridor from {@code node} reaches without touching another node.
   * A client gets only the nearest.
   */
  private List<Integer> corridorEnds(int node, List<Integer> side, double halfWidth) {
    Point start = ring.centreOf(node);
    Stream<Integer> reachable =
        side.stream()
            .filter(lane -> lane != node && !run.isClient(lane))
            .filter(
                server -> ring.clearance(start, ring.centreOf(server), node, server) > halfWidth)
            .sorted(Comparator.comparing(server -> start.distance(ring.centreOf(server))));
    if (!run.isClient(node)) {
      return reachable.toList();
    }
    // A corridor across the ring would look like a wall between the other servers.
    double maxLength = 0.6 * ring.area.width();
    return reachable
        .filter(server -> start.distance(ring.centreOf(server)) < maxLength)
        .limit(1)
        .toList();
  }

  private boolean isBlocked(int sender, int receiver) {
    return cuts.stream().anyMatch(cut -> cut.parts(sender, receiver));
  }

  private void drawLink(int a, int b) {
    boolean isCutFromA = isBlocked(a, b);
    boolean isCutFromB = isBlocked(b, a);
    Point from = ring.centreOf(isCutFromA ? a : b);
    Point to = ring.centreOf(isCutFromA ? b : a);
    pen.line(
        from,
        to,
        /* width= */ 1.5,
        /* dash= */ 0,
        pen.theme.faint(pen.theme.muted(), sideOf(a) > 0 ? 0.7 : 0.35));
    if (!isCutFromA && !isCutFromB) {
      return;
    }
    Point middle = from.toward(to, 0.5);
    double angle = from.angleTo(to);
    int ink = pen.theme.muted();
    pen.line(
        Pen.beside(middle, angle, 14),
        Pen.beside(middle, angle, -14),
        /* width= */ 5,
        /* dash= */ 0,
        ink);
    if (isCutFromA != isCutFromB) {
      pen.arrowhead(Pen.ahead(middle, angle, -3), angle, 12, ink); // The blocked direction.
    }
  }
}
