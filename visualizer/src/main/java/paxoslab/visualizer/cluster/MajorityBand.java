package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Timeline;

/**
 * A coloured band around the servers of a majority, with a caption beside the ring.
 *
 * @param members the servers' indexes
 * @param claim what the majority has achieved, such as {@code "a" is chosen}
 * @param evidence what its servers did, such as {@code p0, p1 accepted it at ballot 3}
 */
record MajorityBand(List<Integer> members, int colour, String claim, String evidence) {
  /** The height of one line of a caption, in pixels. */
  static final double LINE_HEIGHT = 22;

  /** A band's opacity, as the alpha byte of a colour. */
  private static final int ALPHA = 0x38000000;

  private static final Font CLAIM_FONT = new Font(20, /* bold= */ true);

  static int tint(int colour) {
    return ALPHA | (colour & 0xffffff);
  }

  static String names(List<Integer> members, Timeline run) {
    return members.stream().map(run::laneName).collect(Collectors.joining(", "));
  }

  /**
   * Draws the band.
   *
   * @param layer the number of bands below it. It is narrower than those, so that all show even if
   *     they have the same members
   */
  void draw(Ring ring, Pen pen, int layer) {
    List<Point> corners = members.stream().map(ring::centreOf).toList();
    double radius = ring.radius(members.getFirst()) + 13 - 7 * layer;
    if (corners.size() == 1) {
      pen.disc(corners.getFirst(), radius, tint(colour));
      return;
    }
    // Draw one path, because overlapping translucent shapes would be darker. It also runs from
    // each server to the middle, to fill the inside.
    List<Point> stroke = new ArrayList<>(corners);
    Point middle = ring.middleOf(members);
    for (Point corner : corners) {
      stroke.addAll(List.of(corner, middle));
    }
    pen.path(stroke, 2 * radius, tint(colour));
  }

  /** Writes the caption in two lines, or in one if the area is lower. */
  void drawCaption(Box area, Pen pen, Timeline run) {
    boolean twoLines = area.height() >= 2 * LINE_HEIGHT;
    pen.fill(
        new Box(area.x(), area.y() + 3, 20, area.height() - 6),
        /* cornerRadius= */ 8,
        tint(colour));
    Point at = new Point(area.x() + 28, area.y() + LINE_HEIGHT / 2);
    boolean fitsLargeFont = twoLines && pen.width(claim, CLAIM_FONT) <= area.right() - at.x();
    Font claimFont = fitsLargeFont ? CLAIM_FONT : Pen.SMALL_LABEL;
    String fitted = pen.fit(claim, claimFont, area.right() - at.x());
    double width = pen.text(fitted, at, claimFont, pen.theme.words(colour), Pen.LEFT);

    at = twoLines ? at.plus(0, 24) : at.plus(width + 8, 0);
    Font font = twoLines ? Pen.TEXT : Pen.SMALL;
    double room = area.right() - at.x();
    String text = pen.width(evidence, font) > room ? names(members, run) : evidence;
    pen.text(pen.fit(text, font, room), at, font, pen.theme.second(), Pen.LEFT);
  }
}
