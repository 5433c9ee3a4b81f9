package paxoslab.visualizer.drawing.canvas;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.canvas.LabelAnchor.Spot;
import paxoslab.visualizer.drawing.canvas.Mark.Font;

/**
 * Gives each label one of the places that its {@link LabelAnchor} has at its mark, and never any
 * other. In order of descending rank, a label takes the first of them that is clear.
 *
 * <p>If none is, an ordinary label is left out. An important one may use a shorter text or cover
 * lines, and a required one may also replace other labels.
 */
final class LabelPlacer {
  /** Bounds the work for a run with a flood of messages. No screen has room for so many labels. */
  static final int MAX_LABELS = 1_000;

  private static final double MIN_IMPORTANT_RANK = Labels.PROOF - 2;

  /** A label with more characters than this would hide its message, so it takes two rows. */
  private static final int MAX_ROW_CHARS = 36;

  /** Covering an arrow counts as much as covering this many lanes or walls. */
  private static final int ARROW_COST = 3;

  /** The size to which a required label may shrink. */
  private static final double SMALL_SCALE = 0.8;

  static final double LINE_SPACING = 1.15;

  /** A label wraps after a comma, or before a quoted value. */
  private static final Pattern LINE_BREAK = Pattern.compile("(?<=,) | (?=\")");

  /**
   * A label without its colours, which don't affect its placement.
   *
   * @param fallback the label to write instead if this one has no room
   */
  record Label(String text, Font font, double rank, LabelAnchor anchor, @Nullable Label fallback) {
    /** This label and its fallbacks. */
    Stream<Label> texts() {
      return Stream.iterate(this, Objects::nonNull, Label::fallback);
    }

    Label smaller() {
      return new Label(
          text, new Font(SMALL_SCALE * font.size(), font.bold()), rank, anchor, fallback);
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
   * @param lanes the height of each lane; empty if time runs down
   * @param passing the lines that only labels of low rank avoid, so that the others stay in place
   * @param edges outlines that a message's label must not straddle
   * @param reserved the symbols and the ends of arrows
   */
  record Input(
      LabelAnchor.Area area,
      List<Label> labels,
      List<Double> lanes,
      List<Polyline> lines,
      List<Polyline> passing,
      List<Polyline> edges,
      List<Box> reserved,
      List<Box> symbols,
      BitSet required) {}

  /**
   * The place of a label.
   *
   * @param index its index in the input
   */
  record Placement(int index, Label label, List<String> rows, Box box, Spot spot) {
    Placement movedInto(Box bounds) {
      return new Placement(index, label, rows, box.movedInto(bounds), spot);
    }
  }

  private final Input input;
  private final TextMeasure measure;
  private final LabelAnchor.Area area;
  private final List<Placement> placements = new ArrayList<>();

  LabelPlacer(Input input, TextMeasure measure) {
    this.input = input;
    this.measure = measure;
    this.area = input.area();
  }

  /** The labels that find a place, in painting order. */
  List<Placement> place() {
    // Labels of equal rank keep their input order.
    List<Integer> all =
        IntStream.range(0, input.labels().size())
            .boxed()
            .sorted(Comparator.comparingDouble(index -> -label(index).rank()))
            .limit(MAX_LABELS)
            .toList();
    // In two passes, so that a crowded label can't take the proper place of another one.
    List<Integer> crowded = new ArrayList<>();
    for (int index : all) {
      double rank = label(index).rank();
      if (rank >= MIN_IMPORTANT_RANK && !takeClear(index, Stream.of(label(index)))) {
        if (rank == Labels.CURRENT) {
          force(index);
        } else {
          crowded.add(index);
        }
      }
    }
    crowded.forEach(this::squeeze);
    all.stream()
        .filter(index -> label(index).rank() < MIN_IMPORTANT_RANK)
        .forEach(index -> takeClear(index, Stream.of(label(index))));
    input.required().stream()
        .filter(index -> placements.stream().noneMatch(placed -> placed.index() == index))
        .forEach(index -> {
          if (!takeOverLanes(index)) {
            force(index);
          }
        });
    return placements;
  }

  private Label label(int index) {
    return input.labels().get(index);
  }

  /** Places the first of a label's texts that has a clear place. */
  private boolean takeClear(int index, Stream<Label> texts) {
    Optional<Placement> clear =
        texts
            .flatMap(label -> places(index, label))
            .filter(place -> isFree(place) && isClear(place))
            .findFirst();
    clear.ifPresent(placements::add);
    return clear.isPresent();
  }

  /**
   * Places an important label that has no clear place. Covering another message's arrow is the last
   * resort, because the label would seem to name that one.
   */
  private void squeeze(int index) {
    double rank = label(index).rank();
    if (rank < Labels.PROOF) {
      takeClear(index, label(index).texts());
    } else if (!takeOverLanes(index) && rank != Labels.CITED) {
      takeOverAnyLines(index);
    }
  }

  /** Places the longest of a label's texts that hides nothing but lanes and walls. */
  private boolean takeOverLanes(int index) {
    return label(index).texts().anyMatch(label -> takeOverLines(index, label, ARROW_COST - 1));
  }

  /** Places the longest of a label's texts that hides nothing but lines. */
  private boolean takeOverAnyLines(int index) {
    return label(index).texts().anyMatch(label -> takeOverLines(index, label, Integer.MAX_VALUE));
  }

  private boolean takeOverLines(int index, Label label, int maxCost) {
    Optional<Placement> best =
        places(index, label)
            .filter(place -> isFree(place) && cost(place) <= maxCost)
            .min(Comparator.comparingInt(this::cost));
    best.ifPresent(placements::add);
    return best.isPresent();
  }

  /** Places a required label, if need be instead of optional ones, but never on a symbol. */
  private void force(int index) {
    if (takeOverAnyLines(index)) {
      return;
    }
    List<Box> fixed = new ArrayList<>(reserved(label(index)).toList());
    placements.stream().filter(this::isEssential).forEach(placed -> fixed.add(placed.box()));
    Stream.concat(label(index).texts(), label(index).texts().map(Label::smaller))
        .flatMap(label ->
            places(index, label)
                .filter(place -> fixed.stream().noneMatch(place.box()::overlaps))
                .min(Comparator.comparingInt(this::cost))
                .stream())
        .findFirst()
        .ifPresent(place -> {
          placements.removeIf(other -> !isEssential(other) && touch(place, other));
          placements.add(place);
        });
  }

  private boolean isEssential(Placement placed) {
    return input.required().get(placed.index()) || placed.label().rank() >= Labels.CURRENT;
  }

  /** The places of a label in one row, and then in two, at which it clearly belongs to its mark. */
  private Stream<Placement> places(int index, Label label) {
    List<String> rows =
        label.anchor().mayWrap() ? splitIntoRows(label.text()) : List.of(label.text());
    boolean mustWrap = label.text().length() > MAX_ROW_CHARS && !label.anchor().lines().isEmpty();
    return Stream.of(mustWrap ? rows : List.of(label.text()), rows)
        .distinct()
        .flatMap(wrapped -> places(index, label, wrapped))
        // Shifted along a ribbon, a label would reach into another term.
        .filter(place -> label.anchor().mayWrap() || place.equals(place.movedInto(area.bounds())))
        .map(place -> place.movedInto(area.bounds()))
        .filter(place -> isAtItsMark(place) && !spansOtherSymbol(place));
  }

  private Stream<Placement> places(int index, Label label, List<String> rows) {
    Font font = label.font();
    double width = rows.stream().mapToDouble(row -> measure.width(row, font)).max().orElse(0);
    Box size =
        new Box(
            0,
            0,
            width + 2 * area.px(LabelAnchor.MARGIN),
            rows.size() * font.size() * LINE_SPACING);
    return label
        .anchor()
        .spots(size, area)
        .map(spot -> new Placement(index, label, rows, size.at(spot.centre()), spot));
  }

  /** Splits a text into two rows at its first possible line break, if it has one. */
  static List<String> splitIntoRows(String text) {
    return List.of(LINE_BREAK.split(text, 2));
  }

  /** True if the middle of a label's letters is nearer to its mark than to any other lane. */
  private boolean isAtItsMark(Placement place) {
    Box box = place.box();
    Point mark = place.spot().target();
    double middle = box.y() + box.height() / 2;
    double toMark =
        mark.distance(new Point(Math.max(box.x(), Math.min(mark.x(), box.right())), middle));
    return input.lanes().stream()
        .sorted(Comparator.comparingDouble(lane -> Math.abs(lane - mark.y())))
        .skip(1)
        .allMatch(other -> Math.abs(other - middle) > toMark);
  }

  /** Only the most important labels may lie above or below another symbol of their mark's lane. */
  private boolean spansOtherSymbol(Placement place) {
    Point mark = place.spot().target();
    Box span = new Box(place.box().x(), mark.y(), place.box().width(), 1);
    return place.label().rank() < Labels.CURRENT
        && input.symbols().stream().anyMatch(box -> box.overlaps(span) && !box.isCutBy(mark, mark));
  }

  /** True if a label hides no symbol, no end of an arrow and no other label. */
  private boolean isFree(Placement place) {
    return reserved(place.label()).noneMatch(place.box()::overlaps)
        && placements.stream().noneMatch(other -> touch(place, other));
  }

  private Stream<Box> reserved(Label label) {
    Stream<Box> heads = input.passing().stream().map(line -> Box.around(line.end(), 2, 2));
    return Stream.concat(
        input.reserved().stream(), heads.filter(_ -> label.rank() <= Labels.PASSING));
  }

  /** Two labels in a row need more than a space between them. */
  private static boolean touch(Placement first, Placement second) {
    double gap = first.label().font().size() * 0.4;
    Box box = first.box();
    return new Box(box.x() - gap, box.y(), box.width() + 2 * gap, box.height())
        .overlaps(second.box());
  }

  /** True if no line crosses a label, and none is so near that it could be meant instead. */
  private boolean isClear(Placement place) {
    Spot spot = place.spot();
    Box box = place.box();
    if (cost(place) > 0) {
      return false;
    } else if (spot.line() == null && place.label().anchor().mayWrap()) {
      return true;
    }
    Box near = box.grown(area.px(LabelAnchor.OTHER_ARROW_GAP));
    Predicate<Polyline> misleads =
        line -> !line.isAxisAligned() && line.touches(near) && !hasText(line, place.label().text());
    return input.edges().stream().noneMatch(edge -> edge.touches(box))
        && (spot.covers() || spot.line() == null || input.lines().stream().noneMatch(misleads));
  }

  private boolean hasText(Polyline line, String text) {
    return input.labels().stream()
        .anyMatch(label -> label.text().equals(text) && label.anchor().lines().contains(line));
  }

  /** Weighs the lines under a label, other than the one on which it is meant to lie. */
  private int cost(Placement place) {
    Box box = place.box().grown(area.px(1));
    boolean staysInPlace = place.label().rank() > Labels.PASSING;
    // At the end of its arrow, a label could also name the event there.
    boolean isAtEnd =
        place.label().anchor() instanceof LabelAnchor.OnLines && place.spot().line() == null;
    return (isAtEnd ? ARROW_COST : 0)
        + Stream.concat(
                input.lines().stream(), staysInPlace ? Stream.empty() : input.passing().stream())
            .filter(line -> line != place.spot().line() && line.touches(box))
            .mapToInt(line -> line.isAxisAligned() ? 1 : ARROW_COST)
            .sum();
  }
}
