package paxoslab.visualizer.drawing.canvas;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.canvas.LabelAnchor.Spot;
import paxoslab.visualizer.drawing.canvas.Mark.Font;

/**
 * Finds a position for each label of a diagram. The search is greedy: in order of descending rank,
 * each label takes the first of its {@link LabelAnchor}'s candidates where it touches no other
 * line, symbol or label.
 *
 * <p>An ordinary label that finds no room is left out. Depending on its rank, an important label
 * has further options: it may move away and point to its target with a thin <i>leader line</i>, use
 * a shorter fallback text, or cover other arrows. All important labels are settled before the
 * ordinary ones. A horizontal or vertical line is taken to be a node's lane or a partition's
 * boundary, and any other line a message's arrow.
 *
 * <p>A method whose name starts with {@code try} records the placement and returns true if it
 * succeeds.
 */
final class LabelSearch {
  /** From this rank on, a label explains a violation and may get a leader line. */
  static final double PROOF_RANK = 100;

  /** The rank of a label that names a server's role, such as leader. */
  static final double ROLE_RANK = PROOF_RANK - 1.5;

  /** The rank of a message that a lecture is about. Without room, its label hides other lines. */
  static final double CITED_RANK = PROOF_RANK + 1.5;

  /** The rank of a label of the current step, which is shown even if it overlaps other labels. */
  static final double CURRENT_RANK = 5 * PROOF_RANK;

  /** From this rank on, a label is important. */
  private static final double MIN_IMPORTANT_RANK = PROOF_RANK - 2;

  /**
   * From this rank on, a label may cover arrows in a vertical diagram or one without leader lines.
   */
  private static final double MIN_COVERING_RANK = 2 * PROOF_RANK;

  /** The sizes that a label without room tries. The smallest letters then have 10 pixels. */
  private static final List<Double> FORCED_FONT_SCALES = List.of(1.0, 0.85, 0.72);

  /** A label with more characters than this would hide its message, so it takes two rows. */
  private static final int MAX_ROW_CHARS = 36;

  private static final double LINE_SPACING = 1.3;

  /** A label wraps after a comma, or before a quoted value. */
  private static final Pattern LINE_BREAK = Pattern.compile("(?<=,) | (?=\")");

  /** The maximum length of a leader line, in rows of text. */
  private static final int MAX_LEADER_ROWS = 6;

  /** The number of directions in which a leader line is tried. */
  private static final int DIRECTIONS = 32;

  /**
   * Bounds the work for a run with a flood of messages. No screen has room for this many labels.
   */
  static final int MAX_LABELS = 1_000;

  /**
   * A label without its colours, which don't affect its placement.
   *
   * @param fallback the label to write instead if this one has no room
   */
  record Label(String text, Font font, double rank, LabelAnchor anchor, @Nullable Label fallback) {
    Label scaled(double factor) {
      return new Label(
          text,
          new Font(factor * font.size(), font.bold(), font.monospaced()),
          rank,
          anchor,
          fallback);
    }

    /** A copy with one more fallback, which is tried last. */
    Label orElse(String shorter, LabelAnchor at) {
      Label next =
          fallback == null
              ? new Label(shorter, font, rank, at, /* fallback= */ null)
              : fallback.orElse(shorter, at);
      return new Label(text, font, rank, anchor, next);
    }
  }

  /**
   * All inputs of the placement.
   *
   * @param edges outlines that a message's label must not straddle
   * @param occupied areas to keep free
   * @param required the labels that are placed last, by any means, if they find no room
   */
  record Input(
      LabelAnchor.Area area,
      List<Label> labels,
      List<Polyline> lines,
      List<Polyline> edges,
      List<Box> occupied,
      BitSet required) {}

  /**
   * The place of a label.
   *
   * @param label its index in the input
   * @param target the point that it describes
   * @param covers true if it hides what is drawn there
   * @param leader the ends of its leader line; empty without one
   */
  record Placement(
      int label,
      Font font,
      List<String> rows,
      Box box,
      Point target,
      boolean covers,
      List<Point> leader) {}

  /** A label's text, wrapped into one or two rows and measured. The index refers to the input. */
  private record TextBlock(int index, Label label, List<String> rows, Box size) {}

  private final TextMeasure measure;
  private final LabelAnchor.Area area;
  private final List<Label> labels;
  private final List<Polyline> lines;
  private final List<Polyline> edges;
  private final List<Box> reserved;
  private final BitSet required;

  /** The reserved areas and the placed labels. */
  private final List<Box> occupied;

  private final List<Placement> placements = new ArrayList<>();

  private LabelSearch(Input input, TextMeasure measure) {
    this.measure = measure;
    this.area = input.area();
    this.labels = input.labels();
    this.lines = new ArrayList<>(input.lines());
    this.edges = input.edges();
    this.reserved = input.occupied();
    this.required = input.required();
    this.occupied = new ArrayList<>(reserved);
  }

  /** The labels that find a place, in painting order. */
  static List<Placement> run(Input input, TextMeasure measure) {
    return new LabelSearch(input, measure).run();
  }

  private List<Placement> run() {
    // Labels of equal rank keep their input order.
    Comparator<Integer> rank = Comparator.comparingDouble(i -> labels.get(i).rank());
    List<Integer> all =
        IntStream.range(0, labels.size())
            .boxed()
            .sorted(rank.reversed())
            .limit(MAX_LABELS)
            .toList();
    List<Integer> important =
        all.stream().filter(i -> labels.get(i).rank() >= MIN_IMPORTANT_RANK).toList();
    // Use two passes, so that a displaced label can't take the proper position of another one.
    List<Integer> displaced = new ArrayList<>();
    for (int index : important) {
      if (!tryFirstPass(index)) {
        displaced.add(index);
      }
    }
    displaced.forEach(this::placeDisplaced);
    all.stream().skip(important.size()).forEach(this::tryPlace);
    for (int index : required.stream().toArray()) {
      if (placements.stream().noneMatch(placed -> placed.label() == index)
          && !tryLeaderLine(index)
          && !tryCoverArrows(index)) {
        forcePlace(index);
      }
    }
    return placements;
  }

  private boolean tryFirstPass(int index) {
    double rank = labels.get(index).rank();
    if (rank == CURRENT_RANK) {
      if (!tryPlace(index) && !tryCoverArrows(index) && !tryLeaderLine(index)) {
        forcePlace(index);
      }
      return true;
    }
    boolean mayCoverArrows = !area.allowsLeaderLines() && rank >= MIN_COVERING_RANK;
    return tryPlace(index) || (mayCoverArrows && tryCoverArrows(index));
  }

  /** Tries the remaining options for an important label that has no room at its anchor. */
  private void placeDisplaced(int index) {
    Label label = labels.get(index);
    if (label.rank() >= PROOF_RANK && area.allowsLeaderLines() && tryLeaderLine(index)) {
      return;
    }
    for (Label fallback = label.fallback(); fallback != null; fallback = fallback.fallback()) {
      if (tryPlace(measureBlock(index, fallback, List.of(fallback.text())))) {
        return;
      }
    }
    if (label.rank() == CITED_RANK || (area.isDown() && label.rank() >= MIN_COVERING_RANK)) {
      tryCoverArrows(index);
    }
  }

  /**
   * Places a label that must be written, although it has no room. It covers lines and shrinks. If
   * that isn't enough it replaces optional labels, and then it covers symbols.
   */
  private void forcePlace(int index) {
    List<Box> essential =
        placements.stream().filter(this::isEssential).map(LabelSearch::withMargin).toList();
    List<Box> essentialAndReserved = Stream.concat(essential.stream(), reserved.stream()).toList();
    List<FreeSpace> spaces =
        Stream.of(occupied, essentialAndReserved, essential)
            .map(obstacles -> new FreeSpace(area.bounds(), obstacles))
            .toList();
    Label label = labels.get(index);
    List<TextBlock> blocks =
        FORCED_FONT_SCALES.stream()
            .flatMap(scale -> wrappings(index, label.scaled(scale)).stream())
            .toList();
    if (!hasTarget(label)) {
      // Without a leader line, it would seem to describe another place.
      for (FreeSpace space : spaces.subList(0, 2)) {
        if (blocks.stream().anyMatch(block -> tryAtAnchor(block, space))) {
          return;
        }
      }
    }
    for (FreeSpace space : spaces) {
      if (blocks.stream()
          .anyMatch(block -> tryAtAnchor(block, space) || tryNearest(block, space))) {
        return;
      }
    }
    TextBlock block = blocks.get(0);
    spots(block)
        .findFirst()
        .ifPresent(
            spot ->
                replace(
                    block,
                    spaces.get(0).moveInside(block.size().at(spot.centre())),
                    spot.target(),
                    List.of()));
  }

  private boolean isEssential(Placement placed) {
    return required.get(placed.label()) || labels.get(placed.label()).rank() == CURRENT_RANK;
  }

  /** A label across the lanes, such as a gap's count, has no point to lead to. */
  private static boolean hasTarget(Label label) {
    return !(label.anchor() instanceof LabelAnchor.AtPlaces);
  }

  /** Puts a label at the one of its own places that hides the fewest lines. */
  private boolean tryAtAnchor(TextBlock block, FreeSpace space) {
    Function<Spot, Box> inside = spot -> space.moveInside(block.size().at(spot.centre()));
    Optional<Spot> best =
        spots(block)
            .filter(spot -> space.holds(inside.apply(spot)))
            .min(Comparator.comparing(inside.andThen(this::countLines)));
    best.ifPresent(spot -> replace(block, inside.apply(spot), spot.target(), List.of()));
    return best.isPresent();
  }

  /** Puts a label at the nearest free place, with a line to its target. */
  private boolean tryNearest(TextBlock block, FreeSpace space) {
    Point target = spots(block).map(Spot::target).findFirst().orElse(null);
    if (target == null) {
      return false;
    }
    boolean leads = area.allowsLeaderLines() && hasTarget(block.label()) && isUncovered(target);
    Optional<Box> nearest = space.nearest(block.size(), target, block.label().font().size() / 2);
    nearest.ifPresent(
        box ->
            replace(block, box, target, leads ? List.of(target, box.nearest(target)) : List.of()));
    return nearest.isPresent();
  }

  private long countLines(Box box) {
    return lines.stream().filter(line -> line.touches(box)).count();
  }

  /** A leader line from a point under another label would strike that label through. */
  private boolean isUncovered(Point target) {
    return placements.stream().noneMatch(placed -> contains(placed.box(), target));
  }

  /** Removes the optional labels in a box, whose remains would be misread, and puts one there. */
  private void replace(TextBlock block, Box box, Point target, List<Point> leader) {
    placements.removeIf(placed -> !isEssential(placed) && placed.box().overlaps(box));
    occupy(block, box, target, /* covers= */ true, leader);
  }

  /** Splits a text into two rows at its first possible line break, if it has one. */
  static List<String> splitIntoRows(String text) {
    return List.of(LINE_BREAK.split(text, 2));
  }

  /** Returns the ways to wrap a label, with the single row first. */
  private List<TextBlock> wrappings(int index, Label label) {
    // A role is written in the coloured ribbon on a lane, which is too low for two rows.
    List<String> rows =
        label.rank() == ROLE_RANK ? List.of(label.text()) : splitIntoRows(label.text());
    boolean mustWrap = label.text().length() > MAX_ROW_CHARS && !label.anchor().lines().isEmpty();
    return Stream.of(mustWrap ? rows : List.of(label.text()), rows)
        .distinct()
        .map(wrapped -> measureBlock(index, label, wrapped))
        .toList();
  }

  private TextBlock measureBlock(int index, Label label, List<String> rows) {
    double width =
        rows.stream().mapToDouble(row -> measure.width(row, label.font())).max().orElse(0);
    double height = rows.size() * label.font().size() * LINE_SPACING;
    return new TextBlock(
        index, label, rows, new Box(0, 0, width + 2 * area.px(LabelAnchor.SYMBOL_GAP), height));
  }

  private Stream<Spot> spots(TextBlock block) {
    return block.label().anchor().spots(block.size(), area);
  }

  private boolean tryPlace(int index) {
    return wrappings(index, labels.get(index)).stream().anyMatch(this::tryPlace);
  }

  private boolean tryPlace(TextBlock block) {
    Optional<Spot> free = spots(block).filter(spot -> fits(block, spot)).findFirst();
    free.ifPresent(
        spot -> {
          Box box = block.size().at(spot.centre());
          occupy(
              block,
              box,
              spot.target(),
              spot.covers(),
              disambiguatingLine(block.label(), spot, box));
        });
    return free.isPresent();
  }

  /**
   * Returns the ends of a short line from a symbol to its label, if the label's centre is closer to
   * another symbol on the same lane. Otherwise, returns no points.
   */
  private List<Point> disambiguatingLine(Label label, Spot spot, Box box) {
    if (!area.allowsLeaderLines()
        || !(label.anchor() instanceof LabelAnchor.AtPoint anchor)
        || spot.line() != null) {
      return List.of();
    }
    Point at = anchor.at();
    double ownDistance = Math.abs(at.x() - spot.centre().x());
    boolean isAmbiguous =
        labels.stream()
            .anyMatch(
                candidate ->
                    candidate.anchor() instanceof LabelAnchor.AtPoint other
                        && other.at().y() == at.y()
                        && Math.abs(other.at().x() - spot.centre().x()) < ownDistance);
    double side = Math.signum(spot.centre().x() - at.x());
    Point edge = box.nearest(at.plus(side * 2 * anchor.radius(), 0));
    return isAmbiguous
        ? List.of(at.toward(edge, anchor.radius() / at.distance(edge)), edge)
        : List.of();
  }

  /** Places a label over as few messages as possible. */
  private boolean tryCoverArrows(int index) {
    Label label = labels.get(index);
    boolean labelsPoint = label.anchor().lines().isEmpty();
    TextBlock block =
        measureBlock(
            index, label, labelsPoint ? List.of(label.text()) : splitIntoRows(label.text()));
    Function<Spot, Box> box = spot -> block.size().at(spot.centre());
    Optional<Spot> best =
        spots(block)
            .filter(
                spot ->
                    mayCover(box.apply(spot)) && !coversOtherCurrentMessage(label, box.apply(spot)))
            .min(Comparator.comparing(box.andThen(this::countLines)));
    best.ifPresent(
        spot -> occupy(block, box.apply(spot), spot.target(), /* covers= */ true, List.of()));
    return best.isPresent();
  }

  /** On another highlighted arrow, a label would seem to name that one. */
  private boolean coversOtherCurrentMessage(Label label, Box box) {
    return labels.stream()
        .filter(other -> other.rank() == CURRENT_RANK && !other.text().equals(label.text()))
        .flatMap(other -> other.anchor().lines().stream())
        .anyMatch(line -> line.touches(box));
  }

  /**
   * True if a box covers only arrows. On a lane or a partition's boundary, a label would seem to
   * name it.
   */
  private boolean mayCover(Box box) {
    return new FreeSpace(area.bounds(), occupied).holds(box)
        && lines.stream().noneMatch(line -> line.isAxisAligned() && line.touches(box));
  }

  /**
   * False if a label has no room, is separated from its message by a lane, hides the message's end,
   * straddles an edge, or seems to belong to another message.
   */
  private boolean fits(TextBlock block, Spot spot) {
    Box box = block.size().at(spot.centre());
    if (block.label().anchor() instanceof LabelAnchor.BesideRibbon) {
      // On another server's ribbon, the label would seem to give that server's role.
      return isFree(box, /* ignoredLine= */ null) && !touchesEdge(box);
    }
    Polyline ownLine = spot.line();
    if (!isFree(box, spot.covers() ? ownLine : null)) {
      return false;
    } else if (ownLine == null) {
      return true;
    }
    // A ribbon's lane may be a line without points, which has no end.
    boolean hidesArrowhead =
        !ownLine.points().isEmpty()
            && contains(box.grown(area.px(LabelAnchor.MARGIN)), ownLine.end());
    if (hidesArrowhead || touchesEdge(box)) {
      return false;
    }
    return spot.covers()
        || lines.stream().noneMatch(line -> misleads(line, block.label(), spot, box));
  }

  private static boolean contains(Box box, Point point) {
    return box.isCutBy(point, point);
  }

  /** True if an edge, such as that of a ribbon, would run along a label's letters. */
  private boolean isStruckByEdge(Box box) {
    Point top = new Point(box.x() + box.width() / 2, box.y());
    return edges.stream().anyMatch(edge -> edge.isCrossedBy(top, top.plus(0, box.height())));
  }

  private boolean touchesEdge(Box box) {
    return edges.stream().anyMatch(edge -> edge.touches(box));
  }

  /**
   * True if a line makes it unclear what a label describes: it is a lane between the label and its
   * target, or a nearby arrow that doesn't have the same label.
   */
  private boolean misleads(Polyline line, Label label, Spot spot, Box box) {
    if (line.isAxisAligned()) {
      return line != spot.line() && line.isCrossedBy(spot.centre(), spot.target());
    }
    Predicate<Label> givesLineSameText =
        other -> other.text().equals(label.text()) && other.anchor().lines().contains(line);
    return line.touches(box.grown(area.px(LabelAnchor.OTHER_ARROW_GAP)))
        && labels.stream().noneMatch(givesLineSameText);
  }

  /**
   * True if a label can be placed in this box. It uses loops, because it runs for thousands of
   * candidates.
   */
  private boolean isFree(Box box, @Nullable Polyline ignoredLine) {
    Box room = box.grown(area.px(LabelAnchor.MARGIN));
    if (!area.bounds().holds(room)) {
      return false;
    }
    for (Box other : occupied) {
      if (room.overlaps(other)) {
        return false;
      }
    }
    for (Polyline line : lines) {
      if (line != ignoredLine && line.touches(room)) {
        return false;
      }
    }
    return true;
  }

  /** Puts a label at the nearest free place, with a thin line to what it describes. */
  private boolean tryLeaderLine(int index) {
    Label label = labels.get(index);
    // At a crossing, it would be unclear which message the line leads to.
    Box crossing = new Box(0, 0, area.px(LabelAnchor.MARGIN), area.px(LabelAnchor.MARGIN));
    Stream<Spot> spots =
        label.anchor().spots(crossing, area).limit(LabelAnchor.LINE_FRACTIONS.size());
    Predicate<Spot> clear = at -> at.line() == null || isFree(crossing.at(at.target()), at.line());
    List<Point> targets =
        spots.filter(clear).map(Spot::target).filter(this::isUncovered).distinct().toList();
    List<TextBlock> blocks = wrappings(index, label);
    // Search in circles around the targets. Each circle is half a row wider than the last.
    for (int step = DIRECTIONS; step <= 2 * MAX_LEADER_ROWS * DIRECTIONS; step++) {
      int circle = step / DIRECTIONS;
      double distance = circle * label.font().size() * LINE_SPACING / 2;
      double angle = 2 * Math.PI * (0.25 + (double) step / DIRECTIONS);
      for (Point at : targets) {
        for (TextBlock block : blocks) {
          if (tryLeaderLine(block, at, distance, angle)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private boolean tryLeaderLine(TextBlock block, Point target, double distance, double angle) {
    Box size = block.size();
    double x = target.x() + Math.cos(angle) * (size.width() / 2 + distance);
    double y = target.y() + Math.sin(angle) * (size.height() / 2 + distance);
    Box box = size.at(new Point(x, y));
    if (!isFree(box, /* ignoredLine= */ null)) {
      return false;
    }
    List<Polyline> ownLines = block.label().anchor().lines();
    Point edge = box.nearest(target);
    if (area.isDown() && Math.abs(edge.x() - target.x()) < area.px(LabelAnchor.MARGIN)) {
      return false; // The leader line would run along a vertical lane and be invisible.
    }
    // The line leaves room for a symbol, and crosses no lane and no other label.
    Point from = target.toward(edge, ownLines.isEmpty() ? area.px(6) / target.distance(edge) : 0);
    Stream<Polyline> lanes =
        lines.stream().filter(line -> line.isAxisAligned() && !ownLines.contains(line));
    boolean free =
        lanes.noneMatch(lane -> lane.isCrossedBy(from, edge))
            && occupied.stream()
                .noneMatch(other -> !contains(other, target) && other.isCutBy(from, edge));
    if (free) {
      lines.add(Polyline.of(List.of(target, edge)));
      occupy(block, box, target, /* covers= */ isStruckByEdge(box), List.of(from, edge));
    }
    return free;
  }

  private void occupy(TextBlock block, Box box, Point target, boolean covers, List<Point> leader) {
    Placement placed =
        new Placement(
            block.index(), block.label().font(), block.rows(), box, target, covers, leader);
    occupied.add(withMargin(placed));
    placements.add(placed);
  }

  private static Box withMargin(Placement placed) {
    double margin = placed.font().size() * 0.4;
    Box box = placed.box();
    return new Box(box.x() - margin, box.y(), box.width() + 2 * margin, box.height());
  }
}
