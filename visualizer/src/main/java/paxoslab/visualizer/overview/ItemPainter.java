package paxoslab.visualizer.overview;

import java.util.List;
import java.util.Set;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.RunPalette;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.overview.RowItem.Kind;

/** Draws the bars and symbols of the overview. Constants are pixels at scale 1. */
record ItemPainter(Sketch sketch, RunPalette palette) {
  static final double MAX_BAR_HEIGHT = 26;
  private static final double CROSS_RISE = 7;
  private static final double MIN_BAR_WIDTH = 2;
  private static final double LABEL_SIZE = 13;
  private static final double CHAPTER_LABEL_SIZE = 11.5;
  private static final double PADDING = 4;
  private static final double CHAPTER_PADDING = 1;
  private static final int MAX_STRIPES = 3;

  /** Draws a period across a box, or a moment at its centre. */
  void draw(Kind kind, int epoch, Box box) {
    Theme theme = sketch.theme();
    Point centre = box.centre();
    Box bar = bar(box);
    switch (kind) {
      case START -> sketch.box(Box.around(centre, sketch.px(10), sketch.px(10)), 1.5, theme.text());
      case IGNORED_START ->
          sketch.frame(Box.around(centre, sketch.px(10), sketch.px(10)), 1.2, 0, theme.muted());
      case UNLEARNED ->
          sketch.box(Box.around(centre, box.width(), sketch.px(6)), 0, theme.prepare());
      case KEPT ->
          sketch.box(
              Box.around(centre, box.width(), sketch.px(1.5)),
              0,
              theme.faint(theme.decided(), 0.55));
      case LEARNED -> sketch.diamond(centre, sketch.px(7.5), theme.decided());
      case LEARNED_LATER -> sketch.diamond(centre, sketch.px(4.5), theme.decided());
      case FORGOTTEN_BY_SOME -> ring(centre, 3);
      case FORGOTTEN -> ring(centre, 6);
      case REPLY ->
          sketch.box(
              Box.around(centre.plus(0, sketch.px(2)), sketch.px(2), sketch.px(8)),
              0,
              theme.second());
      case DROPPED_REPLY ->
          // Above the line, so that it doesn't merge with a delivered reply.
          sketch.add(
              new Mark.Cross(
                  centre.plus(0, -sketch.px(CROSS_RISE)),
                  sketch.px(4),
                  sketch.px(1.5),
                  theme.second()));
      case LEADER -> sketch.box(bar, 3, theme.words(palette.termInk(epoch)));
      case FOLLOWER -> sketch.box(bar, 3, theme.faint(palette.termInk(epoch), 0.22));
      case FAILURE -> sketch.diamond(centre, sketch.px(11), theme.violation());
      case OPERATION, PARTITION, CLOGGED, ASSIGNED -> sketch.box(bar, 3, theme.lane());
      case READ -> sketch.box(bar, 3, theme.faint(theme.prepare(), 0.4));
      case CHAPTER -> sketch.box(bar, 3, theme.text());
      case HELD -> sketch.box(bar, 3, theme.ownership());
      case UNFINISHED -> outline(bar, theme.now(), 4);
      case CRASHED -> outline(bar, theme.ground(), 0);
      case PAUSED -> outline(bar, theme.ground(), 1.5);
      case DEAF -> outline(bar, theme.ground(), 7);
    }
  }

  /**
   * Draws a symbol for the legend, which has no line to keep clear of. A role has the colour of its
   * term, so its symbol has a stripe for each of the first few.
   */
  void drawSample(Kind kind, Set<Integer> epochs, Box box) {
    double drop = kind == Kind.DROPPED_REPLY ? sketch.px(CROSS_RISE) : 0;
    List<Integer> stripes = epochs.stream().limit(MAX_STRIPES).toList();
    double width = box.width() / stripes.size();
    for (int i = 0; i < stripes.size(); i++) {
      draw(kind, stripes.get(i), new Box(box.x() + i * width, box.y() + drop, width, box.height()));
    }
    if (kind == Kind.CRASHED) {
      sketch.bolt(box.centre(), sketch.px(6), sketch.theme().text());
    }
  }

  /** Leaves a gap before the next bar, and keeps even an instant visible. */
  private Box bar(Box box) {
    double height = Math.min(sketch.px(MAX_BAR_HEIGHT), box.height() - sketch.px(4));
    double width = Math.max(sketch.px(MIN_BAR_WIDTH), box.width() - sketch.px(1.5));
    return new Box(box.x(), box.y() + (box.height() - height) / 2, width, height);
  }

  private void ring(Point centre, double radius) {
    sketch.add(new Mark.Disc(centre, sketch.px(radius), sketch.theme().ground()));
    sketch.add(new Mark.Ring(centre, sketch.px(radius), sketch.px(1.5), sketch.theme().second()));
  }

  private void outline(Box bar, int fill, double dash) {
    sketch.box(bar, 0, fill);
    sketch.frame(bar, 1.2, dash, sketch.theme().second());
  }

  /**
   * Writes the longest of an item's labels that fits into a box, and returns false if none does.
   */
  boolean label(Kind kind, List<String> labels, Box box) {
    boolean isSolid = kind == Kind.LEADER || kind == Kind.CHAPTER;
    Mark.Font font = sketch.font(kind == Kind.CHAPTER ? CHAPTER_LABEL_SIZE : LABEL_SIZE, isSolid);
    double padding = sketch.px(kind == Kind.CHAPTER ? CHAPTER_PADDING : PADDING);
    double room = box.width() - 2 * padding;
    for (String label : labels) {
      if (room > 0 && sketch.width(label, font) <= room) {
        double baseline = box.y() + box.height() / 2 + 0.35 * font.size();
        int ink = isSolid ? sketch.theme().ground() : sketch.theme().text();
        sketch.words(box.x() + padding, baseline, label, font, ink);
        return true;
      }
    }
    return false;
  }

  /** Marks a crash that is too brief for its label, which is written beside it if there is room. */
  void labelBriefCrash(List<String> labels, Box crash, double nextItem) {
    Point centre = crash.centre();
    Box sign = Box.around(centre, Math.max(crash.width(), sketch.px(14)), crash.height());
    outline(bar(sign), sketch.theme().ground(), 0);
    sketch.bolt(centre, sketch.px(6), sketch.theme().text());
    label(
        Kind.CRASHED,
        labels,
        new Box(sign.right(), crash.y(), nextItem - sign.right(), crash.height()));
  }
}
