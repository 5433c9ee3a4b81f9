package paxoslab.visualizer.drawing.layout;

import java.util.List;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.state.ValueLabel;

/**
 * The symbol of a vote. A prepare is a hexagon with its ballot, and an accept is a rectangle, which
 * also has the value if that was accepted. A rejection is struck out, and a copy has a small mark
 * before its ballot. Lengths are pixels at scale 1.
 *
 * @param value the accepted value; empty for any other vote
 * @param offset how far the middle of the ballot lies after the vote's place, or after the left
 *     edge for a vote of an earlier page
 */
public record VoteBox(
    Phase phase, boolean granted, Vote.Kind kind, String ballot, String value, double offset) {
  public static final double HEIGHT = 22;
  public static final double FONT_SIZE = 14;

  /** Smaller boxes have no text, because nobody could read it. */
  private static final double MIN_FONT_PIXELS = 7;

  private static final double COPY_WIDTH = 11;

  public static VoteBox of(Vote vote, boolean namesInstance, Timeline run) {
    String ballot =
        (namesInstance ? "#" + vote.instance() + ": " : "")
            + (run.hasBallots() ? vote.ballot() : "")
            + (vote.isUnknown() ? "?" : "");
    String value =
        vote.isAcceptance() && !vote.isCopy() && !vote.isUnknown()
            ? ValueLabel.of(vote.value(), run)
            : "";
    return new VoteBox(vote.phase(), vote.granted(), vote.kind(), ballot, value, /* offset= */ 0);
  }

  /** An estimate that needs no font, so that pages turn at the same steps on every computer. */
  static double textWidth(String text) {
    double width = 0;
    for (char letter : text.toCharArray()) {
      if (letter == ' ' || ".,:il".indexOf(letter) >= 0) {
        width += 4;
      } else if ("\"-fjrt".indexOf(letter) >= 0) {
        width += 5.7;
      } else if (letter > '~' || "#mwMW".indexOf(letter) >= 0) {
        width += 12.5;
      } else {
        width += Character.isUpperCase(letter) ? 9.5 : 8.2;
      }
    }
    return width;
  }

  VoteBox withoutValue() {
    return new VoteBox(phase, granted, kind, ballot, "", offset);
  }

  /** The same box with its left end at a distance from the vote's place. */
  VoteBox beginningAt(double left) {
    return new VoteBox(phase, granted, kind, ballot, value, left + lead());
  }

  private double ballotWidth() {
    if (kind == Vote.Kind.COPY) {
      return COPY_WIDTH;
    }
    return Math.max(HEIGHT, textWidth(ballot) + (phase == Phase.PREPARE ? 11 : 7));
  }

  public double width() {
    return ballotWidth()
        + (kind == Vote.Kind.COPY
            ? textWidth(ballot) + 3
            : value.isEmpty() ? 0 : textWidth(value) + 7);
  }

  /** How far the box begins before the middle of its ballot. */
  public double lead() {
    return ballotWidth() / 2;
  }

  public int ink(Theme theme) {
    return granted ? theme.phase(phase) : theme.reject();
  }

  /**
   * Draws the box into a place on an upright page.
   *
   * @param filled true for a vote of the current step
   */
  public void draw(Sketch page, Box place, boolean filled, double opacity) {
    Theme theme = page.theme();
    double unit = place.height() / HEIGHT;
    if (kind == Vote.Kind.COPY) {
      Point sheets = new Point(place.x() + lead() * unit, place.centre().y());
      double left = sheets.x() + lead() * unit;
      page.box(
          new Box(left, sheets.y() - 2 * unit, Math.max(0, place.right() - left), 4 * unit),
          /* arc= */ 0,
          theme.ground());
      drawCopy(page, sheets, unit);
      if (FONT_SIZE * unit >= MIN_FONT_PIXELS) {
        page.centred(
            new Point((left + place.right()) / 2, sheets.y()),
            ballot,
            new Font(FONT_SIZE * unit, /* bold= */ false),
            theme.muted());
      }
      return;
    }
    int ink = theme.faint(ink(theme), opacity);
    int fill = theme.faint(ink, filled ? 0.36 : 0);
    List<Point> outline = outline(place, phase == Phase.PREPARE ? 5.5 * unit : 0);
    page.add(new Mark.Area(outline, fill));
    double dash = kind == Vote.Kind.REPLIED ? 0 : 3 * unit;
    page.add(new Mark.Path(outline, (filled ? 2.2 : 1.4) * unit, dash, ink));
    double divider = Math.min(place.right(), place.x() + ballotWidth() * unit);
    if (!granted) {
      // The stroke spares the middle, so that the ballot stays legible.
      Point low = new Point(place.x() - unit, place.bottom() + 3 * unit);
      Point high = new Point(place.right() + unit, place.y() - 3 * unit);
      page.add(new Mark.Line(low, high, unit, 0, theme.faint(ink, 0.6)));
      page.add(new Mark.Line(low, low.toward(high, 0.27), 2.2 * unit, 0, ink));
      page.add(new Mark.Line(high, high.toward(low, 0.27), 2.2 * unit, 0, ink));
    } else if (!value.isEmpty()) {
      page.add(
          new Mark.Line(
              new Point(divider, place.y()), new Point(divider, place.bottom()), unit, 0, ink));
    }
    if (FONT_SIZE * unit >= MIN_FONT_PIXELS) {
      int letters = theme.faint(theme.text(), opacity);
      double middle = place.centre().y();
      Font font = new Font(FONT_SIZE * unit, /* bold= */ false);
      page.centred(
          new Point((place.x() + divider) / 2, middle),
          ballot,
          new Font(font.size(), /* bold= */ true),
          letters);
      page.centred(
          new Point((divider + place.right()) / 2, middle),
          place.width() < width() * unit - 1
              ? page.fit(value, font, place.right() - divider)
              : value,
          font,
          letters);
    }
  }

  /** Two overlapping sheets. */
  public static void drawCopy(Sketch page, Point at, double unit) {
    for (double shift : new double[] {-1.5 * unit, 1.5 * unit}) {
      Box sheet = Box.around(at.plus(shift, shift), 7 * unit, 7 * unit);
      page.box(sheet, /* arc= */ 0, page.theme().ground());
      page.frame(sheet, /* width= */ 1.2, /* dash= */ 0, page.theme().second());
    }
  }

  private static List<Point> outline(Box place, double tip) {
    Point left = new Point(place.x(), place.y() + place.height() / 2);
    Point right = left.plus(place.width(), 0);
    double half = place.height() / 2;
    return List.of(
        left,
        left.plus(tip, -half),
        right.plus(-tip, -half),
        right,
        right.plus(-tip, half),
        left.plus(tip, half),
        left);
  }
}
