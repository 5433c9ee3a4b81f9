package paxoslab.visualizer.drawing.canvas;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.canvas.Anchor.Spot;
import paxoslab.visualizer.drawing.canvas.Mark.Font;

/**
 * Finds a place for each label. The label with the highest rank chooses first, and takes the first
 * candidate where it touches no other line, symbol or label. A label without a place is left out,
 * unless it is part of a proof: then a thin line leads to the nearest free place.
 */
final class LabelSearch {
  /** From this rank on, a label is part of a proof and must be shown. */
  static final double PROOF = 100;

  /** The rank of a server's role, which comes before all labels outside a proof. */
  static final double ROLE = PROOF - 1.5;

  /** The rank of a message that a lecture is about. Without room, its label hides other lines. */
  static final double CITED = PROOF + 1.5;

  static final double CURRENT = 5 * PROOF;

  /** A label with more characters than this would hide its message, so it takes two rows. */
  private static final int LONG = 36;

  private static final double ROW = 1.3;

  /** A label wraps after a comma, or before a quoted value. */
  private static final Pattern BREAK = Pattern.compile("(?<=,) | (?=\")");

  /** The maximum length of a leader line in rows, and the number of directions tried. */
  private static final int FARTHEST = 6;

  private static final int DIRECTIONS = 32;

  /**
   * More than fit on any screen. Each is compared with every line, and a flood has many of both.
   */
  static final int MAX_LABELS = 1_000;

  /**
   * A label without its colours, which don't affect its placement.
   *
   * @param fallback the label to write instead if this one has no room
   */
  record Label(String text, Font font, double rank, Anchor anchor, @Nullable Label fallback) {
    /** A copy with one more fallback, which is tried last. */
    Label orElse(String shorter, Anchor at) {
      Label next =
          fallback == null
              ? new Label(shorter, font, rank, at, null)
              : fallback.orElse(shorter, at);
      return new Label(text, font, rank, anchor, next);
    }
  }

  /**
   * All inputs of the placement.
   *
   * @param edges outlines that a message's label must not straddle
   * @param taken areas to keep free
   */
  record Input(
      Anchor.Area area, List<Label> labels, List<Line> lines, List<Line> edges, List<Box> taken) {}

  /**
   * The place of a label.
   *
   * @param label its index in the input
   * @param meant the point that it describes
   * @param covers true if it hides what is drawn there
   * @param leader the ends of its leader line; empty without one
   */
  record Placement(
      int label, List<String> rows, Box box, Point meant, boolean covers, List<Point> leader) {}

  /** A label in one row or two, with the size that it has then. */
  private record Form(int index, Label label, List<String> rows, Box size) {}

  private final TextMeasure measure;
  private final Anchor.Area area;
  private final List<Label> labels;
  private final List<Line> lines;
  private final List<Line> edges;
  private final List<Box> taken;
  private final List<Placement> placed = new ArrayList<>();

  private LabelSearch(Input input, TextMeasure measure) {
    this.measure = measure;
    this.area = input.area();
    this.labels = input.labels();
    this.lines = new ArrayList<>(input.lines());
    this.edges = input.edges();
    this.taken = new ArrayList<>(input.taken());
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
    List<Integer> first = all.stream().filter(i -> labels.get(i).rank() >= PROOF - 2).toList();
    // A label that has room where it belongs isn't pushed aside by one that may go elsewhere.
    for (int i : first.stream().filter(i -> !placeEarly(i)).toList()) {
      Label label = labels.get(i);
      if (label.rank() < PROOF || !area.leads() || !lead(i)) {
        Label other = label.fallback();
        while (other != null && !place(form(i, other, List.of(other.text())))) {
          other = other.fallback();
        }
        boolean isStep = area.isDown() && label.rank() >= 2 * PROOF;
        if (other == null && (label.rank() == CITED || isStep)) {
          cover(i);
        }
      }
    }
    all.stream().skip(first.size()).forEach(this::place);
    return placed;
  }

  private boolean placeEarly(int index) {
    if (labels.get(index).rank() == CURRENT) {
      return place(index) || cover(index) || lead(index) || force(index);
    }
    return place(index) || (mustCover(index) && cover(index));
  }

  /** Places a label inside the bounds, over as few other labels and symbols as possible. */
  private boolean force(int index) {
    Form form = forms(index).get(0);
    Box bounds = area.bounds();
    Function<Spot, Box> inside =
        spot -> {
          Box box = form.size().at(spot.centre());
          double x = Math.max(bounds.x(), Math.min(box.x(), bounds.right() - box.width()));
          double y = Math.max(bounds.y(), Math.min(box.y(), bounds.bottom() - box.height()));
          return new Box(x, y, box.width(), box.height());
        };
    Optional<Spot> best =
        spots(form)
            .min(
                Comparator.comparing(
                    inside.andThen(box -> taken.stream().filter(box::overlaps).count())));
    best.ifPresent(spot -> take(form, inside.apply(spot), spot.meant(), true, List.of()));
    return best.isPresent();
  }

  /** The rows of a text that has no room in one. */
  static List<String> halves(String text) {
    return List.of(BREAK.split(text, 2));
  }

  private List<Form> forms(int index) {
    Label label = labels.get(index);
    // A ribbon is too low for two rows.
    List<String> rows = label.rank() == ROLE ? List.of(label.text()) : halves(label.text());
    boolean wide = label.text().length() > LONG && !label.anchor().lines().isEmpty();
    return Stream.of(wide ? rows : List.of(label.text()), rows)
        .distinct()
        .map(its -> form(index, label, its))
        .toList();
  }

  private Form form(int index, Label label, List<String> rows) {
    double wide =
        rows.stream().mapToDouble(row -> measure.width(row, label.font())).max().orElse(0);
    double high = rows.size() * label.font().size() * ROW;
    return new Form(index, label, rows, new Box(0, 0, wide + 2 * area.px(Anchor.APART), high));
  }

  private Stream<Spot> spots(Form form) {
    return form.label().anchor().spots(form.size(), area);
  }

  private boolean place(int index) {
    return forms(index).stream().anyMatch(this::place);
  }

  private boolean place(Form form) {
    Optional<Spot> free = spots(form).filter(spot -> fits(form, spot)).findFirst();
    free.ifPresent(
        spot -> {
          Box box = form.size().at(spot.centre());
          take(form, box, spot.meant(), spot.covers(), pointer(form.label(), spot, box));
        });
    return free.isPresent();
  }

  /** A short line to its own symbol, if another one on that lane is nearer to a label's middle. */
  private List<Point> pointer(Label label, Spot spot, Box box) {
    if (!area.leads() || !(label.anchor() instanceof Anchor.AtPoint own) || spot.line() != null) {
      return List.of();
    }
    Point at = own.at();
    double off = Math.abs(at.x() - spot.centre().x());
    boolean unclear =
        labels.stream()
            .anyMatch(
                one ->
                    one.anchor() instanceof Anchor.AtPoint other
                        && other.at().y() == at.y()
                        && Math.abs(other.at().x() - spot.centre().x()) < off);
    double side = Math.signum(spot.centre().x() - at.x());
    Point edge = box.nearest(at.plus(side * 2 * own.radius(), 0));
    return unclear ? List.of(at.toward(edge, own.radius() / at.distance(edge)), edge) : List.of();
  }

  /** True for a required label where leader lines aren't allowed. */
  private boolean mustCover(int index) {
    return !area.leads() && labels.get(index).rank() >= 2 * PROOF;
  }

  /** Places a label over as few messages as possible. */
  private boolean cover(int index) {
    Label label = labels.get(index);
    boolean ofPoint = label.anchor().lines().isEmpty();
    Form form = form(index, label, ofPoint ? List.of(label.text()) : halves(label.text()));
    Function<Spot, Box> box = spot -> form.size().at(spot.centre());
    Optional<Spot> best =
        spots(form)
            .filter(spot -> mayCover(box.apply(spot)))
            .min(
                Comparator.comparing(
                    box.andThen(at -> lines.stream().filter(l -> l.touches(at)).count())));
    best.ifPresent(spot -> take(form, box.apply(spot), spot.meant(), true, List.of()));
    return best.isPresent();
  }

  /** On a lane or a partition's wall a label would read as its name. */
  private boolean mayCover(Box box) {
    return area.bounds().holds(box)
        && taken.stream().noneMatch(box::overlaps)
        && lines.stream().noneMatch(line -> line.isLevel() && line.touches(box));
  }

  /**
   * False if a label has no room, is separated from its message by a lane, hides the message's end,
   * straddles an edge, or seems to belong to another message.
   */
  private boolean fits(Form form, Spot spot) {
    Box box = form.size().at(spot.centre());
    Line own = spot.line();
    if (form.label().anchor() instanceof Anchor.BesideRibbon) {
      // On another server's ribbon it would be that server's role.
      return isFree(box, null) && edges.stream().noneMatch(edge -> edge.touches(box));
    }
    return isFree(box, spot.covers() ? own : null)
        && (own == null
            || (edges.stream().noneMatch(edge -> edge.touches(box))
                && !box.grown(area.px(Anchor.MARGIN)).isCutBy(own.end(), own.end())
                && (spot.covers()
                    || lines.stream().noneMatch(line -> misleads(line, form.label(), spot, box)))));
  }

  private boolean misleads(Line line, Label label, Spot spot, Box box) {
    Predicate<Label> alike =
        l -> l.text().equals(label.text()) && l.anchor().lines().contains(line);
    return line.isLevel()
        ? line != spot.line() && line.isCrossedBy(spot.centre(), spot.meant())
        : line.touches(box.grown(area.px(Anchor.OTHERS))) && labels.stream().noneMatch(alike);
  }

  /**
   * True if a label can be placed in this box. It uses loops, because it runs for thousands of
   * candidates.
   */
  private boolean isFree(Box box, @Nullable Line own) {
    Box room = box.grown(area.px(Anchor.MARGIN));
    if (!area.bounds().holds(room)) {
      return false;
    }
    for (Box other : taken) {
      if (room.overlaps(other)) {
        return false;
      }
    }
    for (Line line : lines) {
      if (line != own && line.touches(room)) {
        return false;
      }
    }
    return true;
  }

  /** Puts a label at the nearest free place, with a thin line to what it describes. */
  private boolean lead(int index) {
    Label label = labels.get(index);
    // At a crossing, it would be unclear which message the line leads to.
    Box crossing = new Box(0, 0, area.px(Anchor.MARGIN), area.px(Anchor.MARGIN));
    Stream<Spot> spots = label.anchor().spots(crossing, area).limit(Anchor.ALONG.size());
    Predicate<Spot> clear = at -> at.line() == null || isFree(crossing.at(at.meant()), at.line());
    List<Point> meant = spots.filter(clear).map(Spot::meant).distinct().toList();
    List<Form> forms = forms(index);
    for (int step = DIRECTIONS; step <= 2 * FARTHEST * DIRECTIONS; step++) {
      double far = step / DIRECTIONS * label.font().size() * ROW / 2;
      double angle = 2 * Math.PI * (0.25 + (double) step / DIRECTIONS);
      for (Point at : meant) {
        for (Form form : forms) {
          if (lead(form, at, far, angle)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private boolean lead(Form form, Point meant, double far, double angle) {
    Box size = form.size();
    double x = meant.x() + Math.cos(angle) * (size.width() / 2 + far);
    double y = meant.y() + Math.sin(angle) * (size.height() / 2 + far);
    Box box = size.at(new Point(x, y));
    if (!isFree(box, null)) {
      return false;
    }
    List<Line> own = form.label().anchor().lines();
    Point edge = box.nearest(meant);
    if (area.isDown() && Math.abs(edge.x() - meant.x()) < area.px(Anchor.MARGIN)) {
      return false; // The lane would hide the line, and the label would name another step on it.
    }
    // The line leaves room for a symbol, and crosses no lane and no other label.
    Point from = meant.toward(edge, own.isEmpty() ? area.px(6) / meant.distance(edge) : 0);
    Stream<Line> lanes = lines.stream().filter(line -> line.isLevel() && !own.contains(line));
    boolean free =
        lanes.noneMatch(lane -> lane.isCrossedBy(from, edge))
            && taken.stream().noneMatch(b -> !b.isCutBy(meant, meant) && b.isCutBy(from, edge));
    if (free) {
      lines.add(Line.of(List.of(meant, edge)));
      take(form, box, meant, false, List.of(from, edge));
    }
    return free;
  }

  private void take(Form form, Box box, Point meant, boolean covers, List<Point> leader) {
    double aside = form.label().font().size() * 0.4;
    taken.add(new Box(box.x() - aside, box.y(), box.width() + 2 * aside, box.height()));
    placed.add(new Placement(form.index(), form.rows(), box, meant, covers, leader));
  }
}
