package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.List;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;

/**
 * Draws shapes and text for the cluster view, by collecting them as {@link Mark}s. Callers use the
 * pixel coordinates of a 1280 by 720 window, and the pen scales them to the real frame. An {@code
 * ink} is an ARGB colour.
 */
final class Pen {
  // Text alignments: the fraction of a text's width that lies left of its anchor point.
  static final double LEFT = 0;
  static final double CENTRE = 0.5;
  static final double RIGHT = 1;

  static final Font LABEL = new Font(17, /* bold= */ true);
  static final Font TEXT = new Font(17, /* bold= */ false);
  static final Font SMALL = new Font(14, /* bold= */ false);
  static final Font SMALL_LABEL = new Font(14, /* bold= */ true);

  /** The radius of a numbered disc. */
  static final double NUMBER_RADIUS = 13;

  /**
   * The distance from the middle of a line of text to its baseline, as a fraction of the font size.
   */
  static final double BASELINE_OFFSET = 0.35;

  private static final int ARC_PIECES = 40;

  final Theme theme;
  final List<Mark> marks = new ArrayList<>();
  private final TextMeasure measure;
  private final double scale;

  Pen(Theme theme, TextMeasure measure, double scale) {
    this.theme = theme;
    this.measure = measure;
    this.scale = scale;
  }

  private Point scaled(Point point) {
    return point.scaled(scale);
  }

  Box scaled(Box box) {
    return new Box(box.x() * scale, box.y() * scale, box.width() * scale, box.height() * scale);
  }

  /** Rounds to a whole size, because the toolkit caches glyphs by size. */
  private Font scaled(Font font) {
    return new Font(Math.max(1, Math.round(font.size() * scale)), font.bold(), font.monospaced());
  }

  void line(Point from, Point to, double width, double dash, int ink) {
    marks.add(new Mark.Line(scaled(from), scaled(to), width * scale, dash * scale, ink));
  }

  void path(List<Point> points, double width, int ink) {
    marks.add(new Mark.Path(points.stream().map(this::scaled).toList(), width * scale, 0, ink));
  }

  void disc(Point centre, double radius, int ink) {
    marks.add(new Mark.Disc(scaled(centre), radius * scale, ink));
  }

  void number(int number, Point centre, boolean violation) {
    disc(centre, NUMBER_RADIUS, violation ? theme.violation() : theme.text());
    text("" + number, centre, LABEL, theme.ground(), CENTRE);
  }

  void ring(Point centre, double radius, double width, int ink) {
    marks.add(new Mark.Ring(scaled(centre), radius * scale, width * scale, ink));
  }

  /** Draws a part of a circle, between two fractions of a clockwise turn from the top. */
  void arc(Point centre, double radius, double from, double to, double width, int ink) {
    List<Point> points = new ArrayList<>();
    for (int i = 0; i <= ARC_PIECES; i++) {
      double fraction = from + (to - from) * i / ARC_PIECES;
      points.add(scaled(ahead(centre, Math.PI * (2 * fraction - 0.5), radius)));
    }
    marks.add(new Mark.Path(points, width * scale, 0, ink));
  }

  void cross(Point centre, double size, double width, int ink) {
    marks.add(new Mark.Cross(scaled(centre), size * scale, width * scale, ink));
  }

  void triangle(Point a, Point b, Point c, int ink) {
    area(List.of(a, b, c), ink);
  }

  void arrowhead(Point tip, double angle, double size, int ink) {
    Point neck = ahead(tip, angle, -size);
    triangle(beside(neck, angle, size / 2), tip, beside(neck, angle, -size / 2), ink);
  }

  void area(List<Point> corners, int ink) {
    marks.add(new Mark.Area(corners.stream().map(this::scaled).toList(), ink));
  }

  void fill(Box box, double cornerRadius, int ink) {
    Box real = scaled(box);
    marks.add(
        new Mark.Box(real.x(), real.y(), real.width(), real.height(), cornerRadius * scale, ink));
  }

  /** Draws a box with a border, filled with the background colour. */
  void outline(Box box, double cornerRadius, double border, int ink) {
    fill(box, cornerRadius, ink);
    fill(box.grown(-border), Math.max(0, cornerRadius - border), theme.ground());
  }

  /** Draws a text centred vertically on a point, and returns its width. */
  double text(String text, Point at, Font font, int ink, double align) {
    if (text.isEmpty()) {
      return 0;
    }
    double width = width(text, font);
    marks.add(
        new Mark.Words(
            scaled(at.plus(-align * width, font.size() * BASELINE_OFFSET)),
            text,
            scaled(font),
            ink));
    return width;
  }

  double width(String text, Font font) {
    return measure.width(text, scaled(font)) / scale;
  }

  /** The text, or as much of it as fits with an ellipsis. */
  String fit(String text, Font font, double width) {
    if (width(text, font) <= width) {
      return text;
    }
    int length = (int) Math.min(text.length() - 1, text.length() * width / width(text, font) + 1);
    while (length > 1 && width(text.substring(0, length) + "…", font) > width) {
      length--;
    }
    return text.substring(0, Math.max(1, length)).stripTrailing() + "…";
  }

  /** Wraps a text into at most {@code maxLines} lines. The last one may end with an ellipsis. */
  List<String> wrap(String text, Font font, double width, int maxLines) {
    List<String> lines = new ArrayList<>();
    String line = "";
    for (String word : text.strip().split("\\s+", -1)) {
      String longer = line.isEmpty() ? word : line + " " + word;
      if (!line.isEmpty() && lines.size() < maxLines - 1 && width(longer, font) > width) {
        lines.add(fit(line, font, width));
        line = word;
      } else {
        line = longer;
      }
    }
    lines.add(fit(line, font, width));
    return lines;
  }

  /** A sketch that adds to this pen's marks. Its coordinates are those of the real frame. */
  Sketch sketch() {
    return new Sketch(new DrawingOptions(1, 1, theme, scale), measure, marks, /* isDown= */ false);
  }

  /** The point at a distance from {@code at}, in the direction {@code angle} (in radians). */
  static Point ahead(Point at, double angle, double distance) {
    return at.plus(Math.cos(angle) * distance, Math.sin(angle) * distance);
  }

  /** The point to the right of {@code at}, as seen when facing in the direction {@code angle}. */
  static Point beside(Point at, double angle, double toTheRight) {
    return ahead(at, angle + Math.PI / 2, toTheRight);
  }
}
