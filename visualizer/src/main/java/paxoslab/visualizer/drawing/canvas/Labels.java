package paxoslab.visualizer.drawing.canvas;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import paxoslab.visualizer.drawing.canvas.Mark.Font;

/**
 * Collects the labels of a drawing and what they must not cover, and writes them when all else is
 * drawn. A label with a higher rank chooses its place first.
 */
public final class Labels {
  /** From this rank on a label is part of a proof, and has to be seen. */
  public static final double PROOF = LabelSearch.PROOF_RANK;

  /** The rank of a message that a lecture is about. */
  public static final double CITED = LabelSearch.CITED_RANK;

  /** The rank of what the current step is about. Such a label is always written. */
  public static final double CURRENT = LabelSearch.CURRENT_RANK;

  /** The ink of a label that has its place, but isn't written yet. */
  public static final int LATER = 0x00ffffff;

  /** So far from its beginning the centre of a role's label may be, at scale 1. */
  private static final double ROLE_REACH = 200;

  /** An arrow stays faintly visible behind a label. */
  private static final int BACKGROUND_ALPHA = 0xe0ffffff;

  /** Keeps recent placements: from one event to the next, most drawings have the same labels. */
  public static final class Cache {
    private final Memo<LabelSearch.Input, List<LabelSearch.Placement>> memo = new Memo<>();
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

    /** Gives an important label a shorter text for where it has no room. */
    public void orElse(String shorter) {
      LabelSearch.Label label = labels.get(index);
      labels.set(index, label.orElse(shorter, label.anchor()));
    }
  }

  /** The colours of a label's letters, and of the box with which it hides a line. */
  private record Inks(int letters, int fill) {}

  private final Sketch sketch;
  private final LabelAnchor.Area area;
  private final List<Polyline> lines = new ArrayList<>();
  private final List<Polyline> edges = new ArrayList<>();
  private final List<Box> taken = new ArrayList<>();
  private final List<Box> bands = new ArrayList<>();
  private final List<LabelSearch.Label> labels = new ArrayList<>();
  private final List<Inks> inks = new ArrayList<>();
  private final BitSet required = new BitSet();
  private final List<Written> written = new ArrayList<>();
  private boolean hidesLines;

  /**
   * Labels within some bounds.
   *
   * @param leads false where a leader line would be mistaken for a message
   */
  public Labels(Sketch sketch, Box bounds, boolean leads) {
    this.sketch = sketch;
    this.area =
        new LabelAnchor.Area(sketch.place(bounds), sketch.frame().scale(), leads, sketch.isDown());
  }

  public boolean leads() {
    return area.allowsLeaderLines();
  }

  // ---- what labels must not cover ----

  /** Keeps a place free of labels. */
  public void reserve(Box box) {
    taken.add(sketch.place(box));
  }

  /** Gives the labels that lie on a band a background, so that it doesn't run through them. */
  public void band(Box band) {
    bands.add(sketch.place(band));
  }

  /** Gives all labels a background, for a drawing whose arrows aren't registered here. */
  public void hideLines() {
    hidesLines = true;
  }

  /** Keeps the labels of messages from lying half on a box. */
  public void edge(Box box) {
    edges.add(Polyline.of(sketch.place(box).outline()));
  }

  public Polyline line(List<Point> drawn) {
    Polyline line = Polyline.of(place(drawn));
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
  public void at(
      Point at, double radius, LabelSide best, String text, Font font, int ink, double rank) {
    atOrBeside(at, radius, best, List.of(), text, font, ink, rank);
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

  /** A label right of a point from which messages leave to both sides, close to its lane. */
  public void ahead(Point at, String text, Font font, int ink, double rank) {
    add(new LabelAnchor.Ahead(sketch.place(at)), text, font, ink, rank);
  }

  /** A label centred on the first of some points that has room. */
  public Added near(List<Point> centres, String text, Font font, int ink, double rank) {
    onWall(List.of(), centres, text, font, ink, rank);
    return new Added();
  }

  /** The same for a label that may hide thin lines, which aren't registered here. */
  public void over(List<Point> centres, String text, Font font, int ink, double rank) {
    add(new LabelAnchor.AtPlaces(List.of(), place(centres), true), text, font, ink, rank);
  }

  /** A label on a wall, or else at the first free one of some points. */
  public void onWall(
      List<Polyline> walls, List<Point> beside, String text, Font font, int ink, double rank) {
    add(new LabelAnchor.AtPlaces(walls, place(beside), false), text, font, ink, rank);
  }

  /** One label for messages that say the same. */
  public Added on(List<Polyline> same, String text, Font font, int ink, double rank) {
    add(new LabelAnchor.OnLines(List.copyOf(same)), text, font, ink, rank);
    return new Added();
  }

  /** A label in a stretch of a lane's ribbon. */
  public void within(Polyline lane, Box ribbon, int fill, String text, Font font, int ink) {
    labels.add(new LabelSearch.Label(text, font, 0, inside(lane, ribbon), null));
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
        new LabelAnchor.BesideRibbon(near, ribbon.height() / 2 + font.size(), others);
    LabelAnchor in = inside(lane, ribbon);
    RoleText first = texts.get(0);
    var label =
        new LabelSearch.Label(
                first.inside(), font, LabelSearch.ROLE_RANK, first.hasVotes() ? near : in, null)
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
    labels.add(new LabelSearch.Label(text, font, priority, anchor, null));
    inks.add(new Inks(ink, sketch.theme().ground()));
  }

  /** Writes the labels since there were {@code size} even without room. No other label moves. */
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

  private List<Point> place(List<Point> points) {
    return points.stream().map(sketch::place).toList();
  }

  /** Writes all labels that find a place. Nothing may be added afterwards. */
  public void write(Cache cache) {
    LabelSearch.Input input = new LabelSearch.Input(area, labels, lines, edges, taken, required);
    cache.memo.get(input, () -> LabelSearch.run(input, sketch.measure())).forEach(this::write);
  }

  /** The labels that have been written. */
  public List<Written> written() {
    return List.copyOf(written);
  }

  private void write(LabelSearch.Placement placed) {
    Inks ink = inks.get(placed.label());
    if (ink.letters() == LATER) {
      return;
    }
    Sketch page = sketch.upright();
    if (!placed.leader().isEmpty()) {
      page.line(placed.leader().get(0), placed.leader().get(1), 1, page.theme().muted());
    }
    Box box = placed.box();
    if (placed.covers() || sketch.isDown() || bands.stream().anyMatch(box::overlaps)) {
      page.box(box, 0, placed.covers() ? ink.fill() : page.theme().ground());
    } else if (hidesLines) {
      page.box(box.grown(-page.px(1.5)), 0, page.theme().ground() & BACKGROUND_ALPHA);
    }
    List<String> rows = placed.rows();
    written.add(new Written(String.join(" ", rows), box, placed.target()));
    Font font = placed.font();
    double[] widths = rows.stream().mapToDouble(row -> page.measure().width(row, font)).toArray();
    double widest = Arrays.stream(widths).max().orElse(0);
    // A short row in the middle of the box could be nearer to another message than to its own.
    double off = placed.target().x() - box.x() - box.width() / 2;
    double side = Math.abs(off) > box.width() / 4 ? Math.signum(off) : 0;
    for (int i = 0; i < rows.size(); i++) {
      double x = box.x() + (box.width() + side * (widest - widths[i])) / 2;
      double y = box.y() + (i + 0.5) * box.height() / rows.size();
      page.centred(new Point(x, y), rows.get(i), font, ink.letters());
    }
  }
}
