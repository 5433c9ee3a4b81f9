package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.trace.NetworkCut;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Polyline;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.drawing.layout.Pause;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Cut;

/**
 * Draws the partitions of the network. A lecture or a what-if has walls, fences and tints, and any
 * other diagram has {@link SideMarks}.
 */
final class CutMarks extends DiagramPainter {
  private static final double CUT = Labels.PROOF - 2;
  private static final double WALL = 4;

  /** Half the height of a wall's end, which is no higher than the words that may cover it. */
  private static final double STOP = 7;

  private static final double HATCH = 8;
  private static final double CUT_OFF_SHADE = 0.13;

  private static final int MAX_TINTS = 3;

  CutMarks(Plan plan) {
    super(plan);
  }

  void draw() {
    if (!plan.showsPartitions()) {
      return;
    }
    // In a lecture the words of a cut have their place before it is drawn.
    Stream<Cut> cuts = view.cuts().stream();
    cuts.filter(cut -> !plan.isHidden(cut.start()) || plan.isSlide())
        .forEach(cut -> curtain.drawFrom(cut.start(), () -> drawCut(cut)));
  }

  /** A wall between the sides, or a fence around one, while they can't hear each other. */
  private void drawCut(Cut cut) {
    boolean over =
        cut.end() < timeline.size() && !plan.isHidden(cut.end()) && view.shows(cut.end());
    double left = begins(cut.start());
    boolean replaced =
        cut.end() < timeline.size() && timeline.event(cut.end()) instanceof TraceEvent.Partition;
    double end =
        replaced ? begins(cut.end()) : view.clamp(afterBreak(cut.end(), view.x(cut.end())));
    double right = over ? end : view.area().right();
    // A violation's diagram includes the beginning of each partition that matters.
    boolean matters =
        plan.isReplay() || (content instanceof Content.Excerpt && plan.isKept(cut.start()));
    if ((cut.end() < timeline.size() ? end : right) <= left
        || (!matters && IntStream.range(cut.start() + 1, cut.end()).noneMatch(plan::isKept))) {
      return;
    }
    if (!plan.hasWalls()) {
      double start = plan.isReplay() ? new VoteMarks(plan).leftOf(cut.start(), left) : left;
      if (!plan.isHidden(cut.start()) && start < right) {
        new SideMarks(plan).drawShade(cut, start, right);
      }
      return;
    }
    Predicate<Arrow> stopped = a -> Route.isCut(a, timeline) && plan.isDrawn(a);
    if (!plan.isSlide()
        && !plan.isManual()
        && cut.isOneWay()
        && view.arrows().stream().noneMatch(stopped)) {
      return; // All messages in sight would pass through this wall.
    }
    Font font = sketch.font(14, false);
    String words = cut.words(timeline, lane -> !plan.isWhatIf() || !view.isFolded(lane));
    double wide = sketch.width(words, font) + sketch.px(12);
    boolean past = cut.end() < plan.chosenMessage();
    if (!plan.isSlide() && end - left < wide && (past || !view.shows(cut.start()))) {
      return; // Most of it is out of sight, or it is over when somebody chooses.
    }
    boolean begun = hasVisibleStart(cut, left);
    List<Integer> fenced = fencedLanes(cut);
    for (int lane : fenced) {
      // Messages between the others would cross a wall, and its words would crowd theirs.
      boolean continues = isFencedAfter(cut.start() - 1, lane);
      boolean ends = over && !isFencedAfter(cut.end(), lane);
      Box fence = view.ribbon(lane, left, ends ? right - sketch.px(16) : right).grown(sketch.px(4));
      fence(fence, begun && !continues, ends);
      labels.edge(fence);
      Stream<Double> xs = Stream.of(0.5, 0.3, 0.7, 0.1).map(share -> left + share * (right - left));
      List<Double> ys = List.of(fence.y() - sketch.px(11), fence.bottom() + sketch.px(11));
      List<Point> around = xs.flatMap(x -> ys.stream().map(y -> new Point(x, y))).toList();
      String text = cut.groups().size() == 2 ? words : timeline.laneName(lane) + " is cut off";
      labels.near(around, text, font, theme.text(), CUT);
    }
    if (!fenced.isEmpty()) {
      return;
    }
    if (past && borders(cut).size() > 1) {
      return; // Messages on one side would cross its walls.
    }
    if (plan.isSlide() && !plan.isHidden(cut.start()) && hasTints(cut)) {
      tint(cut, left, right);
    }
    if (plan.isSlide() && sketch.isDown()) {
      // The names above the columns say who is cut off.
      borders(cut).stream()
          .filter(y -> y > view.area().y() && !plan.isHidden(cut.start()))
          .forEach(y -> wall(left, right, y, begun, over));
      return;
    }
    // The words stand on the wall where it begins, and are longer than it only if it is short.
    boolean holdsWords = end - left > 1.2 * wide;
    // A class would read them where the lecture hasn't come yet.
    double last =
        holdsWords ? Math.min(end, left + (plan.isSlide() ? 1.6 : 4) * wide) : left + 1.6 * wide;
    List<Polyline> walls = new ArrayList<>();
    List<Point> beside = new ArrayList<>();
    for (double y : borders(cut)) {
      walls.add(labels.line(List.of(new Point(left, y), new Point(last, y))));
      if (holdsWords) {
        labels.reserve(Box.around(new Point(left, y), 1, sketch.px(2 * STOP)));
        labels.reserve(Box.around(new Point(end, y), 1, sketch.px(2 * STOP)));
      }
      if (end > last) {
        labels.line(List.of(new Point(last, y), new Point(end, y)));
      }
      if (!plan.isHidden(cut.start())) {
        wall(left, right, y, begun, over);
      }
      beside.add(new Point(left - wide / 2 - sketch.px(6), y));
    }
    // Just above a wall, the words would lie on a lane, and seem to be about its node.
    beside.add(new Point((left + last) / 2, view.area().y() - sketch.px(2)));
    Labels.Added label =
        labels.onWall(walls, beside, words, font, plan.inkAt(cut.start(), theme.second()), CUT);
    if (cut.groups().size() > 1) {
      label.orElse("cut: " + timeline.run().groups(cut.withLonePeers(timeline)));
    }
    if (protocol.drawsVoteBoxes() && plan.isSlide() && !walls.isEmpty()) {
      labels.requireFrom(labels.size() - 1);
    }
  }

  /** At the edge of the diagram, a closed end would say that a partition begins there. */
  private boolean hasVisibleStart(Cut cut, double left) {
    return left > view.area().x() || (view.shows(cut.start()) && plan.isKept(cut.start()));
  }

  private void wall(double left, double right, double y, boolean begun, boolean over) {
    sketch.line(new Point(left, y), new Point(right, y), WALL, theme.faint(theme.text(), 0.12));
    // The hatching tells a wall from a lane.
    List<Point> zigzag = new ArrayList<>();
    for (double x = left; x <= right; x += sketch.px(HATCH)) {
      zigzag.add(new Point(x, y + sketch.px(zigzag.size() % 2 == 0 ? WALL : -WALL)));
    }
    if (zigzag.size() > 1 && !view.dense()) {
      sketch.add(new Mark.Path(zigzag, sketch.px(1.2), SOLID, theme.muted()));
    }
    if (begun) {
      stop(left, y);
    }
    if (over) {
      stop(right, y);
    }
  }

  private boolean hasTints(Cut cut) {
    return cut.groups().size() > 1 && !view.hasGroupBoxes();
  }

  /** Gives each side that is cut off its own tint, because a wall looks like one more lane. */
  private void tint(Cut cut, double left, double right) {
    List<List<Integer>> sides = cut.smallerSides(timeline);
    for (int side = 0; side < sides.size(); side++) {
      double shade = CUT_OFF_SHADE * (1 + side % MAX_TINTS);
      int ink = theme.faint(theme.text(), shade);
      List<Integer> lanes = view.lanes().stream().filter(sides.get(side)::contains).toList();
      for (int lane : lanes) {
        Box band =
            new Box(
                left, view.y(lane) - view.laneHeight() / 2, right - left, view.laneHeight() + 1);
        sketch.behind(band, ink);
        labels.background(band, ink);
      }
    }
  }

  /** Where a partition's wall begins, and that of the one before it ends. */
  private double begins(int partition) {
    // A page leaves room before a partition, so any further left it would begin at earlier events.
    double lead = plan.isReplay() ? 0 : view.columnWidth() / 2;
    double x =
        plan.isWordedProof() || !plan.isKept(partition)
            ? plan.left(partition)
            : view.clamp(afterBreak(partition, view.x(partition) - lead));
    // Its time has its tick at a node's step, so further left it would seem to be earlier.
    return IntStream.range(partition, plan.hidesFuture() ? partition : timeline.size())
        .takeWhile(i -> timeline.time(i) == timeline.time(partition))
        .filter(i -> plan.isKept(i) && timeline.lane(i) >= 0)
        .limit(1)
        .mapToDouble(i -> view.clamp(view.x(i) - sketch.px(DiagramSizes.DISC_RADIUS)))
        .reduce(x, Math::max);
  }

  /** A change of the network during a pause stands at its break, unless it has its own place. */
  private double afterBreak(int change, double x) {
    return view.axis().pauses().stream()
        .filter(pause -> !plan.isReplay() && pause.before() < change && change < pause.after())
        .filter(pause -> timeline.time(change) - timeline.time(pause.before()) >= Pause.MIN_MICROS)
        .mapToDouble(view::x)
        .reduce(x, Math::max);
  }

  /** A fence is open where its partition's beginning or end is out of sight. */
  private void fence(Box box, boolean begun, boolean closed) {
    Point top = new Point(box.x(), box.y());
    Point bottom = new Point(box.x(), box.bottom());
    if (begun) {
      sketch.line(top, bottom, 1.5, theme.muted());
    }
    for (Point corner : List.of(top, bottom)) {
      sketch.line(corner, corner.plus(box.width(), 0), 1.5, theme.muted());
    }
    if (closed) {
      sketch.line(top.plus(box.width(), 0), bottom.plus(box.width(), 0), 1.5, theme.muted());
    }
  }

  /** The ribbons that are alone on their sides of a cut; a class sees messages end at a wall. */
  private List<Integer> fencedLanes(Cut cut) {
    List<Integer> lanes = view.lanes();
    if (view.ribbon() == 0 || plan.isSlide() || lanes.size() <= 2 || cut.groups().size() < 2) {
      return List.of();
    } else if (cut.groups().size() == 2) {
      List<Integer> cutOff = lanes.stream().filter(cut.cutOff(timeline)::contains).toList();
      return cutOff.size() == 1 ? cutOff : List.of();
    }
    int[] sides = cut.sides(timeline);
    Predicate<Integer> isAlone =
        lane -> cut.groups().stream().noneMatch(side -> side.size() > 1 && side.contains(lane));
    long otherSides =
        lanes.stream().filter(isAlone.negate()).map(lane -> sides[lane]).distinct().count();
    boolean sparesClient = lanes.stream().anyMatch(lane -> cut.reachesAll(lane));
    return otherSides == 1 && !sparesClient ? lanes.stream().filter(isAlone).toList() : List.of();
  }

  private boolean isFencedAfter(int index, int lane) {
    return Cut.after(index, timeline).stream().anyMatch(cut -> fencedLanes(cut).contains(lane));
  }

  private void stop(double x, double y) {
    double half = sketch.px(STOP);
    sketch.line(new Point(x, y - half), new Point(x, y + half), 2, theme.text());
  }

  /** The heights at which neighbours are on different sides, or else one above all lanes. */
  private List<Double> borders(Cut cut) {
    List<Integer> lanes = view.lanes();
    double above = view.area().y() - sketch.px(2);

    if (cut.links() instanceof NetworkCut.OneWay link) {
      double from = view.y(link.from());
      double to = view.y(link.to());
      // Between any two other lanes a wall would seem to part those.
      boolean neighbours =
          Math.abs(to - from) < 1.5 * view.laneHeight()
              && lanes.containsAll(cut.named(timeline, _ -> true));
      return List.of(neighbours ? (from + to) / 2 : above);
    } else if (cut.groups().size() < 2) {
      return List.of(above);
    }
    int[] sides = cut.sides(timeline);
    List<Double> borders = new ArrayList<>();
    for (int i = 1; i < lanes.size(); i++) {
      if (sides[lanes.get(i - 1)] != sides[lanes.get(i)]) {
        borders.add((view.y(lanes.get(i - 1)) + view.y(lanes.get(i))) / 2);
      }
    }
    return borders;
  }
}
