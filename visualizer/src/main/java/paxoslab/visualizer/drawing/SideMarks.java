package paxoslab.visualizer.drawing;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.GroupLanes;

/**
 * Draws partitions without walls, so that the lanes of a side needn't be adjacent. A letter before
 * each name gives the node's current side, and a shade behind the lanes says since when. Constants
 * are pixels at scale 1.
 */
final class SideMarks extends DiagramPainter {
  private static final double BADGE_SIZE = 17;
  private static final double CUT_OFF_SHADE = 0.13;
  private static final double BAND_SHADE = 0.055;

  /** This shade lies behind all servers, whose messages must stand out from it. */
  private static final double NO_MAJORITY_SHADE = 0.08;

  /** The gap between the shades of two sides. */
  private static final double SEAM = 4;

  private static final int LETTERS = 26;

  /** The nodes that reach each other. */
  record Side(String letter, boolean hasMajority) {}

  private final int now = plan.atStep().present();

  SideMarks(Plan plan) {
    super(plan);
  }

  /** Shades the lanes that the current partition cuts off. Any other is a band over all lanes. */
  void drawShade(Cut cut, double left, double right) {
    boolean isCurrent = cut.start() <= now && now < cut.end();
    // A page has the current partition's name above its lanes.
    String name = plan.isReplay() ? "cut off" : cut.status(timeline);
    if (isCurrent && cut.groups().size() > 1 && !view.hasGroupBoxes() && !splitsLane(cut)) {
      // A side without a shade would seem to be the majority.
      List<List<Integer>> sides =
          cut.leavesNoMajority(timeline) ? cut.allSides(timeline) : cut.smallerSides(timeline);
      sides.forEach(side -> shadeLanes(cut, side, left, right, name));
      return;
    }
    int ink = theme.faint(theme.text(), BAND_SHADE);
    Box band = new Box(left, view.area().y(), right - left, view.area().height());
    sketch.behind(band, ink);
    labels.background(band, ink);
    if (isCurrent) {
      legend.shade(plan.isReplay() ? "this partition" : name, ink);
    } else {
      legend.shade(cut.start() > now ? "a later partition" : "an earlier partition", ink);
    }
  }

  private void shadeLanes(Cut cut, List<Integer> side, double left, double right, String name) {
    int ink =
        theme.faint(
            theme.text(), cut.leavesNoMajority(timeline) ? NO_MAJORITY_SHADE : CUT_OFF_SHADE);
    boolean continuesSide = false;
    for (int lane : view.lanes()) {
      boolean isOfSide = side.contains(lane) && !cut.reachesAll(lane) && !view.isSharedRow(lane);
      if (isOfSide) {
        double seam = continuesSide ? 0 : sketch.px(SEAM);
        double top = view.y(lane) - view.laneHeight() / 2 + seam;
        Box band = new Box(left, top, right - left, view.laneHeight() + 1 - seam);
        sketch.behind(band, ink);
        labels.background(band, ink);
        legend.shade(name, ink);
      }
      continuesSide = isOfSide;
    }
  }

  private boolean splitsLane(Cut cut) {
    return (view.hasGroupLanes() || view.hasGroupBoxes()) && GroupLanes.splitsGroup(cut, timeline);
  }

  /** A row's side of the current partition; empty if there is none, or the row isn't on one. */
  Optional<Side> sideOf(int lane) {
    if (plan.hasWalls() || !plan.showsPartitions() || view.isSharedRow(lane)) {
      return Optional.empty();
    }
    return Cut.after(now, timeline).stream()
        .filter(cut -> cut.groups().size() > 1 && !cut.reachesAll(lane) && !splitsLane(cut))
        .findFirst()
        .map(cut -> sideOf(lane, cut));
  }

  private Side sideOf(int lane, Cut cut) {
    List<List<Integer>> sides =
        cut.allSides(timeline).stream().sorted(Comparator.comparing(List::getFirst)).toList();
    int number =
        IntStream.range(0, sides.size())
            .filter(side -> sides.get(side).contains(lane))
            .findFirst()
            .orElseThrow();
    long servers = sides.get(number).stream().filter(node -> !timeline.isClient(node)).count();
    return new Side(
        number < LETTERS ? Character.toString('A' + number) : String.valueOf(number + 1),
        !timeline.hasGroups() && 2 * servers > timeline.peerLanes().size());
  }

  /** Draws a row's letter in the margin before its name. */
  void drawBadge(int lane) {
    sideOf(lane)
        .ifPresent(side -> {
          Point centre = new Point(sketch.px(DiagramSizes.LEFT_MARGIN / 2), view.y(lane));
          drawBadge(sketch, centre, side, Math.min(BADGE_SIZE, view.laneHeight() / view.scale()));
          legend.sign(
              hasMajority() ? "side (filled: majority)" : "side of the partition",
              (page, at) -> drawBadge(page, at, side, BADGE_SIZE - 2));
        });
  }

  private boolean hasMajority() {
    return view.lanes().stream().flatMap(lane -> sideOf(lane).stream()).anyMatch(Side::hasMajority);
  }

  private static void drawBadge(Sketch page, Point centre, Side side, double size) {
    Box box = Box.around(centre, page.px(size), page.px(size));
    int ink = page.theme().text();
    page.box(box, /* arc= */ 4, ink);
    if (!side.hasMajority()) {
      page.box(box.grown(-page.px(1)), /* arc= */ 3, page.theme().ground());
    }
    page.centred(
        centre,
        side.letter(),
        page.font(Math.min(14, size), /* bold= */ true),
        side.hasMajority() ? page.theme().ground() : ink);
  }
}
