package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;

/**
 * Draws the network: a faint line between servers that can talk, a bar on a single cut link, and
 * the sides of a partition. One straight border divides two sides if it can. Otherwise each smaller
 * side gets a fence, so any grouping can be drawn without moving a node.
 */
final class PartitionMarks {
  /** The strength of the darkest side's tint. The side with the most servers has none. */
  private static final double TINT = 0.14;

  private static final double NARROWEST_GAP = 8;
  private static final double BORDER = 3;

  /** Half the width of the path that joins a client to its servers. */
  private static final double CORRIDOR = 9;

  private final Timeline run;
  private final List<NodeState> nodes;
  private final Ring ring;
  private final Pen pen;
  private final List<Cut> cuts;

  /** The largest first. A client that reaches all servers is on no side. */
  private final List<List<Integer>> sides = new ArrayList<>();

  /** A straight border, by the direction of its tinted side and its distance from the origin. */
  private record Border(double angle, double offset) {
    /** How far a point lies inside the tinted side; negative on the other. */
    double depth(Point point) {
      return point.x() * Math.cos(angle) + point.y() * Math.sin(angle) - offset;
    }
  }

  PartitionMarks(Timeline run, int index, List<NodeState> nodes, Ring ring, Pen pen) {
    this.run = run;
    this.nodes = nodes;
    this.ring = ring;
    this.pen = pen;
    this.cuts = Cut.after(index, run);
    for (Cut cut : cuts) {
      cut.groups().forEach(group -> sides.add(group.stream().filter(ring::has).toList()));
    }
    sides.removeIf(List::isEmpty);
    List<Integer> named = members();
    if (named.stream().distinct().count() < named.size()) {
      sides.clear(); // Groups that share a node have no border, only cut links.
    } else if (!named.isEmpty()) {
      run.peerLanes().stream()
          .filter(lane -> !named.contains(lane) && !nodes.get(lane).down())
          .forEach(lane -> sides.add(List.of(lane)));
    }
    sides.sort(
        Comparator.comparing(side -> -side.stream().filter(it -> !run.isClient(it)).count()));
  }

  private List<Integer> members() {
    return sides.stream().flatMap(List::stream).toList();
  }

  private int side(int lane) {
    return IntStream.range(0, sides.size())
        .filter(i -> sides.get(i).contains(lane))
        .findAny()
        .orElse(-1);
  }

  /** The background of a node's side. */
  int tint(int lane) {
    return pen.theme.faint(
        pen.theme.second(), side(lane) <= 0 ? 0 : TINT * side(lane) / (sides.size() - 1));
  }

  void draw() {
    // If possible, the clients that reach all servers stay on the untinted side.
    straight(IntStream.range(0, nodes.size()).boxed().toList())
        .or(() -> straight(members()))
        .ifPresentOrElse(this::divide, () -> sides.stream().skip(1).forEach(this::fence));
    for (int a : run.peerLanes()) {
      for (int b : run.peerLanes()) {
        boolean alive = !nodes.get(a).down() && !nodes.get(b).down();
        if (b < a && alive && ring.areLinked(a, b) && side(a) == side(b)) {
          link(a, b);
        }
      }
    }
  }

  /** The border that keeps farthest from some nodes, if a straight one separates the sides. */
  private Optional<Border> straight(List<Integer> lanes) {
    Border best = null;
    double widest = NARROWEST_GAP;
    BitSet tinted = new BitSet();
    lanes.forEach(lane -> tinted.set(lane, side(lane) > 0));
    for (int degrees = 0; degrees < 360 && sides.size() == 2; degrees += 2) {
      double angle = Math.toRadians(degrees);
      Point unit = Pen.ahead(new Point(0, 0), angle, 1);
      double plainEnds = Double.NEGATIVE_INFINITY;
      double tintBegins = Double.POSITIVE_INFINITY;
      for (int lane : lanes) {
        double along = ring.place(lane).x() * unit.x() + ring.place(lane).y() * unit.y();
        if (tinted.get(lane)) {
          tintBegins = Math.min(tintBegins, along - ring.radius(lane));
        } else {
          plainEnds = Math.max(plainEnds, along + ring.radius(lane));
        }
      }
      if (tintBegins - plainEnds > widest) {
        widest = tintBegins - plainEnds;
        best = new Border(angle, (plainEnds + tintBegins) / 2);
      }
    }
    return Optional.ofNullable(best);
  }

  private void divide(Border border) {
    Box box = ring.area;
    List<Point> corners =
        List.of(
            new Point(box.x(), box.y()),
            new Point(box.right(), box.y()),
            new Point(box.right(), box.bottom()),
            new Point(box.x(), box.bottom()));
    List<Point> tinted = new ArrayList<>();
    List<Point> ends = new ArrayList<>();
    for (int i = 0; i < corners.size(); i++) {
      Point from = corners.get(i);
      Point to = corners.get((i + 1) % corners.size());
      double here = border.depth(from);
      double there = border.depth(to);
      if (here >= 0) {
        tinted.add(from);
      }
      if ((here >= 0) != (there >= 0)) {
        Point end = from.toward(to, here / (here - there));
        tinted.add(end);
        ends.add(end);
      }
    }
    pen.area(tinted, tint(sides.get(1).get(0)));
    pen.path(ends, BORDER, pen.theme.muted());
  }

  private void fence(List<Integer> side) {
    surround(side, BORDER, pen.theme.muted());
    surround(side, 0, tint(side.get(0)));
  }

  /** Paints around the nodes of a side, and joins them where no other node is in the way. */
  private void surround(List<Integer> side, double edge, int ink) {
    List<Integer> servers = side.stream().filter(lane -> !run.isClient(lane)).toList();
    for (int a : side) {
      double radius = ring.radius(a) + (ring.isNarrow() || run.isClient(a) ? 11 : 20);
      pen.disc(ring.place(a), radius + edge, ink);
      double half = run.isClient(a) ? CORRIDOR : radius;
      servers.stream()
          .filter(b -> b != a && ring.gap(ring.place(a), ring.place(b), a, b) > half)
          // A corridor across the ring would look like a wall between the other servers.
          .filter(
              b ->
                  !run.isClient(a)
                      || ring.place(a).distance(ring.place(b)) < 0.6 * ring.area.width())
          .sorted(Comparator.comparing(b -> ring.place(a).distance(ring.place(b))))
          .limit(run.isClient(a) ? 1 : servers.size())
          .forEach(b -> pen.path(List.of(ring.place(a), ring.place(b)), 2 * (half + edge), ink));
    }
  }

  private void link(int a, int b) {
    boolean forth = cuts.stream().anyMatch(cut -> cut.parts(a, b));
    boolean back = cuts.stream().anyMatch(cut -> cut.parts(b, a));
    Point from = ring.place(forth ? a : b);
    Point to = ring.place(forth ? b : a);
    pen.line(from, to, 1.5, 0, pen.theme.faint(pen.theme.muted(), side(a) > 0 ? 0.7 : 0.35));
    if (!forth && !back) {
      return;
    }
    Point middle = from.toward(to, 0.5);
    double angle = from.angleTo(to);
    int ink = pen.theme.muted();
    pen.line(Pen.beside(middle, angle, 14), Pen.beside(middle, angle, -14), 5, 0, ink);
    if (forth != back) {
      pen.arrowhead(Pen.ahead(middle, angle, -3), angle, 12, ink); // The blocked direction.
    }
  }
}
