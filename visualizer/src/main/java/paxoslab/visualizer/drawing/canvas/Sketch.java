package paxoslab.visualizer.drawing.canvas;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.wire.Brief;

/**
 * A drawing in the making: collects marks, measures texts.
 *
 * @param isDown true if time runs down: then all is drawn as if the picture lay on its side
 */
public record Sketch(DrawingOptions frame, TextMeasure measure, List<Mark> marks, boolean isDown) {
  private static final Pattern HALF_CHARACTER = Pattern.compile("\\p{Cs}");

  public Sketch(DrawingOptions frame, TextMeasure measure) {
    this(frame, measure, new ArrayList<>(), false);
  }

  /** The same picture for what is drawn with time to the right, but shall run down. */
  public Sketch down() {
    return new Sketch(frame, measure, marks, true);
  }

  /** The same picture for words, which never lie on their side. */
  public Sketch upright() {
    return new Sketch(frame, measure, marks, false);
  }

  /** Where a point is in the end. */
  Point place(Point point) {
    return isDown ? new Point(point.y(), point.x()) : point;
  }

  public Box place(Box box) {
    return isDown ? new Box(box.y(), box.x(), box.height(), box.width()) : box;
  }

  List<Point> place(List<Point> points) {
    return points.stream().map(this::place).toList();
  }

  private Mark place(Mark mark) {
    return switch (mark) {
      case Mark.Box b -> new Mark.Box(b.y(), b.x(), b.height(), b.width(), b.arc(), b.ink());
      case Mark.Line l ->
          new Mark.Line(place(l.from()), place(l.to()), l.width(), l.dash(), l.ink());
      case Mark.Path p -> new Mark.Path(place(p.points()), p.width(), p.dash(), p.ink());
      case Mark.Area a -> new Mark.Area(place(a.points()), a.ink());
      case Mark.Disc d -> new Mark.Disc(place(d.centre()), d.radius(), d.ink());
      case Mark.Ring r -> new Mark.Ring(place(r.centre()), r.radius(), r.width(), r.ink());
      case Mark.Cross c -> new Mark.Cross(place(c.centre()), c.size(), c.width(), c.ink());
      case Mark.Words words -> words;
    };
  }

  public Theme theme() {
    return frame.theme();
  }

  /** Pixels for a length given at scale 1. */
  public double px(double length) {
    return length * frame.scale();
  }

  public Font font(double size, boolean bold) {
    return new Font(px(size), bold);
  }

  public double width(String text, Font font) {
    return measure.width(text, font);
  }

  public void add(Mark mark) {
    marks.add(isDown ? place(mark) : mark);
  }

  public void line(Point from, Point to, double width, int ink) {
    add(new Mark.Line(from, to, px(width), 0, ink));
  }

  /** A line with dashes; they have the length {@code dash}. */
  public void dashed(Point from, Point to, double width, double dash, int ink) {
    add(new Mark.Line(from, to, px(width), px(dash), ink));
  }

  /** The outline of a box. */
  public void frame(Box box, double width, double dash, int ink) {
    add(new Mark.Path(box.outline(), px(width), px(dash), ink));
  }

  public void diamond(Point at, double half, int ink) {
    List<Point> corners =
        List.of(at.plus(-half, 0), at.plus(0, -half), at.plus(half, 0), at.plus(0, half));
    add(new Mark.Area(corners, ink));
  }

  /** The symbol of a crash, because a cross means a dropped message. */
  public void bolt(Point at, double half, int ink) {
    List<Point> corners = new ArrayList<>();
    for (double side : new double[] {half, -half}) {
      corners.add(at.plus(0.4 * side, -side));
      corners.add(at.plus(-0.65 * side, 0.2 * side));
      corners.add(at.plus(-0.1 * side, 0.2 * side));
    }
    add(new Mark.Area(corners, ink));
  }

  /** The head of a line that comes at an angle: full for a request, open for a reply. */
  public void head(Point tip, double angle, double length, Arrow.Kind kind, int ink) {
    List<Point> points =
        List.of(back(tip, angle + 0.42, length), tip, back(tip, angle - 0.42, length));
    boolean full = kind == Arrow.Kind.REQUEST;
    add(full ? new Mark.Area(points, ink) : new Mark.Path(points, px(2), 0, ink));
  }

  /** A red arrow to what is wrong. */
  public void blame(Point from, Point tip, double dash) {
    double angle = from.angleTo(tip);
    dashed(from, back(tip, angle, px(10)), 3, dash, theme().violation());
    head(tip, angle, px(14), Arrow.Kind.REQUEST, theme().violation());
  }

  /** The place so far before another on a way in some direction. */
  public static Point back(Point from, double angle, double length) {
    return new Point(from.x() - length * Math.cos(angle), from.y() - length * Math.sin(angle));
  }

  public void box(Box at, double arc, int ink) {
    add(new Mark.Box(at.x(), at.y(), at.width(), at.height(), px(arc), ink));
  }

  /** Fills a box behind everything that is drawn so far. */
  public void behind(Box at, int ink) {
    box(at, 0, ink);
    marks.addFirst(marks.removeLast());
  }

  /** Writes one line: of a value no line feed, nor half a character where it was cut. */
  public void words(double x, double baseline, String text, Font font, int ink) {
    if (!text.isEmpty()) {
      boolean ascii = text.chars().allMatch(c -> c >= ' ' && c <= '~');
      String line = ascii ? text : HALF_CHARACTER.matcher(Brief.oneLine(text)).replaceAll("");
      // On white, the green of a decision is too pale for letters.
      int dark = ink == Theme.LIGHT.decided() ? theme().words(ink) : ink;
      add(new Mark.Words(new Point(x, baseline), line, font, dark));
    }
  }

  /** Writes a text with its middle at a point. */
  public void centred(Point centre, String text, Font font, int ink) {
    Point at = place(centre);
    double left = at.x() - width(text, font) / 2;
    upright().words(left, at.y() + font.size() * 0.36, text, font, ink);
  }

  /** Writes as much of a text as fits into {@code room} pixels; an ellipsis tells of the rest. */
  public void fitted(double x, double baseline, double room, String text, Font font, int ink) {
    words(x, baseline, fit(text, font, room), font, ink);
  }

  public String fit(String text, Font font, double room) {
    return fitting(text, n -> text.substring(0, n).stripTrailing() + "…", font, room);
  }

  /** The same for a value: of a long text the end tells most, as it was appended. */
  public String fitEnd(String value, Font font, double room) {
    return value.startsWith("\"")
        ? fitting(value, n -> "\"…" + value.substring(value.length() - n), font, room)
            .replaceFirst("^\"…\"$", "")
        : fit(value, font, room);
  }

  /** The whole, or as many characters of a text as fit; nothing if not even one does. */
  private String fitting(String text, IntFunction<String> part, Font font, double room) {
    if (width(text, font) <= room) {
      return text;
    }
    IntStream counts = IntStream.rangeClosed(1, text.length());
    int most = (int) counts.takeWhile(n -> width(part.apply(n), font) <= room).count();
    return most == 0 ? "" : part.apply(most);
  }

  /** The text in as many lines as it takes. */
  public List<String> lines(String text, Font font, double room) {
    List<String> lines = new ArrayList<>();
    for (String rest = text; !rest.isEmpty(); ) {
      int end = lineEnd(rest, font, room);
      lines.add(rest.substring(0, end));
      rest = rest.substring(end).strip();
    }
    return lines;
  }

  private int lineEnd(String text, Font font, double room) {
    int end = text.length();
    while (end > 0 && width(text.substring(0, end), font) > room) {
      end = text.lastIndexOf(' ', end - 1);
    }
    if (end > 0) {
      return end;
    }
    // A word that is wider than the room, such as a long value, continues on the next line.
    return Math.max(1, fitting(text, length -> text.substring(0, length), font, room).length());
  }

  public Drawing finish() {
    return new Drawing(frame.width(), frame.height(), theme().ground(), marks);
  }

  /** A disc with a number or a sign in it. */
  public void disc(Point centre, String text, double radius, int ink) {
    Theme theme = theme();
    Font font = font(Math.max(14, radius * 1.15), true);
    add(new Mark.Disc(centre, px(radius), ink));
    centred(centre, text, font, theme.ground());
  }

  /** The symbol of a broken rule: a triangle with an exclamation mark. */
  public void triangle(Point centre, double size) {
    double half = px(size);
    double wide = half * 1.1;
    double low = half * 0.85;
    var corners = List.of(centre.plus(0, -half), centre.plus(wide, low), centre.plus(-wide, low));
    add(new Mark.Area(corners, theme().violation()));
    Point top = centre.plus(0, -half * 0.35);
    add(new Mark.Line(top, centre.plus(0, half * 0.28), half * 0.24, 0, 0xffffffff));
    add(new Mark.Disc(centre.plus(0, half * 0.6), half * 0.14, 0xffffffff));
  }
}
