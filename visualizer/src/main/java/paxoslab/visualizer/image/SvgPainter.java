package paxoslab.visualizer.image;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.trace.Markup;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;

/**
 * Writes a drawing as SVG, without scripts and with the same bytes on every machine. Coordinates
 * are rounded to tenths of a pixel.
 */
public final class SvgPainter {
  private static final String FILL = "fill";

  /** The font families to request, widest first. */
  static final String FACES = "Verdana, DejaVu Sans, sans-serif";

  private static final double BOLD = 1.14;

  /** The width of a character at size 1 in the usual monospaced fonts, rounded up. */
  private static final double MONOSPACED = 0.61;

  /** Character widths at size 1 in Verdana and DejaVu Sans, rounded up. */
  private static final Map<String, Double> GROUPS =
      Map.of(
          "ijl'", 0.3,
          " ,.IJ/:;\\|", 0.35,
          "()-[]tf", 0.4,
          "!r\"", 0.46,
          "*_`", 0.52,
          "?FLcszkvxy", 0.6,
          "$0123456789EPSTYabdeghnopqu{}–", 0.65,
          "ABCHKNRUVXZ", 0.76,
          "&DGMOQ#+<=>^w~·", 0.87);

  /**
   * Widths by character, because a page looks up millions. Other characters count as the widest.
   */
  private static final double[] WIDTHS = new double['–' + 1];

  static {
    Arrays.fill(WIDTHS, 1);
    GROUPS.forEach((characters, width) -> characters.chars().forEach(c -> WIDTHS[c] = width));
  }

  /** Control characters, and those that reverse the direction of the text after them. */
  private static final Pattern NO_TEXT =
      Pattern.compile("[\\p{Cc}\\p{Cs}\\u202a-\\u202e\\u2066-\\u2069\\ufffe\\uffff]");

  private SvgPainter() {}

  /**
   * Measures text as this painter writes it. The viewer chooses the font, so the widest counts. No
   * installed font is consulted, so an image is the same on every machine.
   */
  public static TextMeasure measure() {
    return (text, font) -> {
      if (font.monospaced()) {
        return text.length() * font.size() * MONOSPACED;
      }
      double width = 0;
      for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
        int character = text.codePointAt(at);
        width += character < WIDTHS.length ? WIDTHS[character] : 1;
      }
      return width * font.size() * (font.bold() ? BOLD : 1);
    };
  }

  /**
   * The drawing as an SVG document.
   *
   * @param title a description for screen readers
   */
  public static String paint(Drawing drawing, String title) {
    String width = number(drawing.width());
    String height = number(drawing.height());
    Mark ground = new Mark.Box(0, 0, drawing.width(), drawing.height(), 0, drawing.ground());
    return "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%s\" height=\"%s\""
            .formatted(width, height)
        + " viewBox=\"0 0 %s %s\" font-family=\"%s\"".formatted(width, height, FACES)
        + " stroke-linecap=\"round\" stroke-linejoin=\"round\">\n"
        + "<title>%s</title>\n".formatted(escaped(title))
        + Stream.concat(Stream.of(ground), drawing.marks().stream())
            .map(mark -> element(mark, SvgPainter::colour))
            .collect(Collectors.joining("\n", "", "\n</svg>\n"));
  }

  /**
   * A {@link Mark} as an SVG element; {@code inks} writes its fill or stroke as an attribute with a
   * space before it.
   */
  static String element(Mark mark, BiFunction<String, Integer, String> inks) {
    if (mark instanceof Mark.Box b) {
      String place = sized("x", b.x()) + sized("y", b.y());
      String size = sized("width", b.width()) + sized("height", b.height());
      String corners = b.arc() > 0 ? sized("rx", b.arc()) : "";
      return "<rect" + place + size + corners + inks.apply(FILL, b.ink()) + "/>";
    } else if (mark instanceof Mark.Line l) {
      return element(new Mark.Path(List.of(l.from(), l.to()), l.width(), l.dash(), l.ink()), inks);
    } else if (mark instanceof Mark.Path p) {
      String dashes =
          p.dash() > 0 ? sized("stroke-dasharray", p.dash()) + " stroke-linecap=\"butt\"" : "";
      String pen = pen(p.width(), p.ink(), inks);
      return "<path d=\"" + pathData(p.points()) + "\" fill=\"none\"" + pen + dashes + "/>";
    } else if (mark instanceof Mark.Area a) {
      return "<path d=\"" + pathData(a.points()) + "z\"" + inks.apply(FILL, a.ink()) + "/>";
    } else if (mark instanceof Mark.Words w) {
      String place = sized("x", w.left().x()) + sized("y", w.left().y());
      String font = sized("font-size", w.font().size());
      String weight = w.font().bold() ? " font-weight=\"bold\"" : "";
      String face = w.font().monospaced() ? " font-family=\"monospace\"" : "";
      String ink = inks.apply(FILL, w.ink());
      return "<text" + place + font + face + weight + ink + ">" + escaped(w.text()) + "</text>";
    } else if (mark instanceof Mark.Disc d) {
      return circle(d.centre(), d.radius()) + inks.apply(FILL, d.ink()) + "/>";
    } else if (mark instanceof Mark.Ring r) {
      String pen = pen(r.width(), r.ink(), inks);
      return circle(r.centre(), r.radius()) + " fill=\"none\"" + pen + "/>";
    }
    Mark.Cross cross = (Mark.Cross) mark;
    String strokes =
        cross.strokes().stream().map(SvgPainter::pathData).collect(Collectors.joining());
    return "<path d=\"" + strokes + "\"" + pen(cross.width(), cross.ink(), inks) + "/>";
  }

  private static String pen(double width, int ink, BiFunction<String, Integer, String> inks) {
    return inks.apply("stroke", ink) + sized("stroke-width", width);
  }

  private static String pathData(List<Point> points) {
    return points.stream()
        .map(p -> number(p.x()) + " " + number(p.y()))
        .collect(Collectors.joining("L", "M", ""));
  }

  private static String circle(Point centre, double radius) {
    return "<circle" + sized("cx", centre.x()) + sized("cy", centre.y()) + sized("r", radius);
  }

  private static String sized(String attribute, double value) {
    return " " + attribute + "=\"" + number(value) + "\"";
  }

  /** An ARGB colour as a property, with its opacity if it has any. */
  private static String colour(String property, int argb) {
    int alpha = argb >>> 24;
    String opacity =
        alpha == 0xff ? "" : " %s-opacity=\"%s\"".formatted(property, number(alpha / 255.0));
    return " %s=\"#%06x\"%s".formatted(property, argb & 0xffffff, opacity);
  }

  /** A number with at most one decimal: no locale, no exponent. */
  private static String number(double value) {
    return BigDecimal.valueOf(Math.round(value * 10), 1).stripTrailingZeros().toPlainString();
  }

  /** Escapes text for XML. */
  static String escaped(String text) {
    return Markup.content(legal(text));
  }

  /** Replaces each invisible or XML-illegal character with the replacement character. */
  static String legal(String text) {
    return NO_TEXT.matcher(text).replaceAll("\ufffd");
  }
}
