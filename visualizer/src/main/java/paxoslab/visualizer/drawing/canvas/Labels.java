package paxoslab.visualizer.drawing.canvas;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.canvas.Mark.Font;

/**
 * Collects the labels of a drawing and what they must not cover, and writes them when all else is
 * drawn. A label with a higher rank chooses its place first.
 */
public final class Labels {
  /** Up to this rank a label belongs to one step, and avoids that step's arrows. */
  public static final double PASSING = 3;

  /** From this rank on a label is part of a proof, and may cover lines. */
  public static final double PROOF = 100;

  /** The rank of a message that a lecture is about. It covers arrows only while it is required. */
  public static final double CITED = PROOF + 1.5;

  /** The rank of what the current step is about. Such a label is placed first. */
  public static final double CURRENT = 5 * PROOF;

  /** The ink of a label that has its place, but isn't written yet. */
  public static final int LATER = 0x00ffffff;

  /** So far from its beginning the centre of a role's label may be, at scale 1. */
  private static final double ROLE_REACH = 200;

  /** The rank of a label that names a server's role, such as leader. */
  private static final double ROLE = PROOF - 1.5;

  /** The size of the square that stays free at either end of an arrow, at scale 1. */
  private static final double ARROW_END = 9;

  /** Keeps recent placements: from one event to the next, most drawings have the same labels. */
  public static final class Cache {
    private final Memo<LabelPlacer.Input, List<LabelPlacer.Placement>> memo = new Memo<>();
  }

  /**
   * A label as it is written.
   *
   * @param meant the point that it describes
   */
  public record Written(String text, Box box, Point meant) {}

  /** A label that has been added. */
  public final class Added {
    private final int index = labels.size() - 1;

    private Added() {}

    /** Gives an important or required label a shorter text for where it has no room. */
    public void orElse(String shorter) {
      LabelPlacer.Label label = labels.get(index);
      labels.set(index, label.orElse(shorter, label.anchor()));
    }
  }

  /** The colours of a label's letters, and of the box with which it hides a line. */
  private record Inks(int letters, int fill) {}

  private final Sketch sketch;
  private final LabelAnchor.Area area;
  private final List<Polyline> lines = new ArrayList<>();
  private final List<Double> lanes = new ArrayList<>();
  private final List<Polyline> passing = new ArrayList<>();
  private final List<Polyline> edges = new ArrayList<>();
  private final List<Box> taken = new ArrayList<>();
  private final List<Box> symbols = new ArrayList<>();
  private final List<Box> bands = new ArrayList<>();
  private final Map<Box, Integer> backgrounds = new LinkedHashMap<>();
  private final List<LabelPlacer.Label> labels = new ArrayList<>();
  private final List<Inks> inks = new ArrayList<>();
  private final BitSet required = new BitSet();
  private final List<Written> written = new ArrayList<>();

  public Labels(Sketch sketch, Box bounds) {
    this.sketch = sketch;
    this.area = new LabelAnchor.Area(sketch.place(bounds), sketch.frame().scale(), sketch.isDown());
  }

  // ---- what labels must not cover ----

  /** Keeps a place free of labels. */
  public void reserve(Box box) {
    taken.add(sketch.place(box));
  }

  /** The same for a symbol. Only its own labels lie above or below one that owns its column. */
  public void reserve(Box symbol, boolean ownsColumn) {
    reserve(symbol);
    if (ownsColumn && !sketch.isDown()) {
      symbols.add(symbol);
    }
  }

  /** Registers a lane, which no label of another lane's mark may be near. */
  public void lane(double y) {
    if (!sketch.isDown()) {
      lanes.add(y);
      Collections.sort(lanes);
    }
  }

  /** Gives the labels that lie on a band a background, so that it doesn't run through them. */
  public void band(Box band) {
    bands.add(sketch.place(band));
  }

  /** Gives the labels on a part of the drawing a background of a colour. */
  public void background(Box part, int ink) {
    backgrounds.put(sketch.place(part), ink);
  }

  /** Registers an arrow, whose ends stay free. */
  public Polyline arrow(List<Point> drawn) {
    reserveEnds(drawn);
    return line(drawn);
  }

  /** The same for a line of only some steps. Labels that stay from step to step don't avoid it. */
  public void passingArrow(List<Point> drawn) {
    passing.add(Polyline.of(sketch.place(drawn)));
  }

  public void reserveEnds(List<Point> drawn) {
    for (Point end : List.of(drawn.get(0), drawn.getLast())) {
      reserve(Box.around(end, area.px(ARROW_END), area.px(ARROW_END)));
    }
  }

  /** Keeps the labels of messages from lying half on a box. */
  public void edge(Box box) {
    edges.add(Polyline.of(sketch.place(box).outline()));
  }

  public Polyline line(List<Point> drawn) {
    Polyline line = Polyline.of(sketch.place(drawn));
    lines.add(line);
    return line;
  }

  /** True if a symbol on a line would hide no other line. */
  public boolean isClear(Box symbol, Polyline own) {
    return lines.stream()
        .noneMatch(line -> line != own && !line.isAxisAligned() && line.touches(symbol));
  }

  // ---- labels ----

  /** A label beside a symbol with a radius. */
  public Added at(
      Point at, double radius, LabelSide best, String text, Font font, int ink, double rank) {
    atOrBeside(at, radius, best, List.of(), text, font, ink, rank);
    return new Added();
  }

  /** The same, or at its messages if that point has no room. */
  public void atOrBeside(
      Point at,
      double radius,
      LabelSide best,
      List<Polyline> own,
      String text,
      Font font,
      int ink,
      double rank) {
    add(new LabelAnchor.AtPoint(sketch.place(at), radius, best, own), text, font, ink, rank);
  }

  /** A label centred on the first of some points that has room. */
  public Added near(List<Point> centres, String text, Font font, int ink, double rank) {
    return onWall(List.of(), centres, text, font, ink, rank);
  }

  /** The same for a label that may hide thin lines, which aren't registered here. */
  public void over(List<Point> centres, String text, Font font, int ink, double rank) {
    add(new LabelAnchor.AtPlaces(List.of(), sketch.place(centres), true), text, font, ink, rank);
  }

  /** A label on a wall, or else at the first free one of some points. */
  public Added onWall(
      List<Polyline> walls, List<Point> beside, String text, Font font, int ink, double rank) {
    add(new LabelAnchor.AtPlaces(walls, sketch.place(beside), false), text, font, ink, rank);
    return new Added();
  }

  /** Writes a text for which its painter has left room. Later arrows lie on top of it. */
  public void fixed(Point centre, String text, Font font, int ink) {
    if (!text.isEmpty()) {
      double width = sketch.width(text, font) + 2 * area.px(LabelAnchor.MARGIN);
      Box box =
          Box.around(centre, width, LabelPlacer.LINE_SPACING * font.size())
              .movedInto(area.bounds());
      if (isOnLine(box)) {
        sketch.box(box, 0, backgroundAt(box));
      }
      sketch.centred(box.centre(), text, font, ink);
      reserve(box);
    }
  }

  /** One label for messages that say the same. */
  public Added on(List<Polyline> same, String text, Font font, int ink, double rank) {
    add(new LabelAnchor.OnLines(List.copyOf(same), rank >= CITED), text, font, ink, rank);
    return new Added();
  }

  /** A label in a stretch of a lane's ribbon. */
  public void within(Polyline lane, Box ribbon, int fill, String text, Font font, int ink) {
    labels.add(new LabelPlacer.Label(text, font, 0, inside(lane, ribbon), null));
    inks.add(new Inks(ink, fill));
  }

  /**
   * A leader's role in some lengths. Where one has no room in the ribbon it may stand beside it.
   *
   * @param named the text that stands there instead: it has to name the server
   * @param hasVotes true if it describes the election, as only the first of a role's texts may
   */
  public record RoleText(String inside, String named, boolean hasVotes) {
    public RoleText(String inside, String named) {
      this(inside, named, false);
    }
  }

  /**
   * The first of a leader's texts that has room in or beside its ribbon.
   *
   * @param others its lane's ribbons of other terms, beside which it must not stand
   */
  public void role(
      Polyline lane,
      Box ribbon,
      List<Box> others,
      int fill,
      List<RoleText> texts,
      Font font,
      int ink) {
    // Far from where the role begins, a label beside it or with votes would mark an election there.
    double reach = Math.min(ribbon.width(), area.px(ROLE_REACH));
    LabelAnchor.InRibbon near =
        inside(lane, new Box(ribbon.x(), ribbon.y(), reach, ribbon.height()));
    LabelAnchor beside =
        new LabelAnchor.BesideRibbon(near, ribbon.height() / 2 + 0.7 * font.size(), others);
    LabelAnchor in = inside(lane, ribbon);
    RoleText first = texts.get(0);
    var label =
        new LabelPlacer.Label(first.inside(), font, ROLE, first.hasVotes() ? near : in, null)
            .orElse(first.named(), beside);
    for (RoleText shorter : texts.subList(1, texts.size())) {
      label = label.orElse(shorter.inside(), in).orElse(shorter.named(), beside);
    }
    labels.add(label);
    inks.add(new Inks(ink, fill));
  }

  private LabelAnchor.InRibbon inside(Polyline lane, Box ribbon) {
    Point start = new Point(ribbon.x(), ribbon.y() + ribbon.height() / 2);
    return new LabelAnchor.InRibbon(lane, start, ribbon.right(), sketch.isDown());
  }

  private void add(LabelAnchor anchor, String text, Font font, int ink, double rank) {
    // A phone has no room to keep free for later labels.
    double priority = ink == LATER && area.isDown() ? Double.NEGATIVE_INFINITY : rank;
    labels.add(new LabelPlacer.Label(text, font, priority, anchor, null));
    inks.add(new Inks(ink, sketch.theme().ground()));
  }

  /** Lets the labels since there were {@code size} cover lines and replace optional labels. */
  public void requireFrom(int size) {
    required.set(size, labels.size());
  }

  /** The number of labels so far. */
  public int size() {
    return labels.size();
  }

  /** Hides the labels that were added since there were {@code size}. They keep their places. */
  public void hideFrom(int size) {
    Collections.fill(inks.subList(size, inks.size()), new Inks(LATER, LATER));
  }

  /** Writes all labels that find a place. Nothing may be added afterwards. */
  public void write(Cache cache) {
    LabelPlacer.Input input =
        new LabelPlacer.Input(area, labels, lanes, lines, passing, edges, taken, symbols, required);
    cache
        .memo
        .get(input, () -> new LabelPlacer(input, sketch.measure()).place())
        .forEach(this::write);
  }

  /** The labels that have been placed and written, without the fixed ones. */
  public List<Written> written() {
    return List.copyOf(written);
  }

  private boolean isOnLine(Box box) {
    return lanes.stream().anyMatch(y -> box.y() < y && y < box.bottom())
        || bands.stream().anyMatch(box::overlaps)
        || Stream.of(lines, passing, edges)
            .flatMap(List::stream)
            .anyMatch(line -> line.touches(box));
  }

  /** The colour of what lies behind most of a box. */
  public int backgroundAt(Box box) {
    return backgrounds.entrySet().stream()
        .filter(part -> 2 * part.getKey().sharedArea(box) > box.width() * box.height())
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(sketch.theme().ground());
  }

  private void write(LabelPlacer.Placement placed) {
    Inks ink = inks.get(placed.index());
    if (ink.letters() == LATER) {
      return;
    }
    Sketch page = sketch.upright();
    Box box = placed.box();
    Point target = placed.spot().target();
    if (placed.spot().covers() || sketch.isDown() || isOnLine(box)) {
      page.box(box, 0, ink.fill() == page.theme().ground() ? backgroundAt(box) : ink.fill());
    }
    List<String> rows = placed.rows();
    written.add(new Written(String.join(" ", rows), box, target));
    Font font = placed.label().font();
    double[] widths = rows.stream().mapToDouble(row -> page.measure().width(row, font)).toArray();
    double widest = Arrays.stream(widths).max().orElse(0);
    // A short row in the middle of the box could be nearer to another message than to its own.
    double off = target.x() - box.x() - box.width() / 2;
    double side = Math.abs(off) > box.width() / 4 ? Math.signum(off) : 0;
    for (int i = 0; i < rows.size(); i++) {
      double x = box.x() + (box.width() + side * (widest - widths[i])) / 2;
      double y = box.y() + (i + 0.5) * box.height() / rows.size();
      page.centred(new Point(x, y), rows.get(i), font, ink.letters());
    }
  }
}
