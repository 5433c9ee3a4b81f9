package paxoslab.visualizer.image;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.DoubleFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.util.Markup;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;

/**
 * Writes a drawing, a list of shapes ({@link Mark}s) whose {@code ink} is an ARGB colour, as SVG,
 * without scripts and with the same bytes on every machine. Coordinates are rounded to tenths of a
 * pixel.
 */
public final class SvgPainter {

  /** The font families to request, widest first. */
  static final String FONT_FAMILIES = "Verdana, DejaVu Sans, sans-serif";

  private static final double BOLD_WIDTH_FACTOR = 1.14;

  /** The width of a character at size 1 in the usual monospaced fonts, rounded up. */
  private static final double MONOSPACED_WIDTH = 0.61;

  /** Character widths at size 1 in Verdana and DejaVu Sans, rounded up. */
  private static final Map<String, Double> WIDTH_BY_CHARACTER_GROUP =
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
   * The same widths as an array, because a page looks up millions. Unlisted characters have width
   * 1. The en dash is the highest character listed.
   */
  private static final double[] WIDTHS = new double['–' + 1];

  static {
    Arrays.fill(WIDTHS, 1);
    WIDTH_BY_CHARACTER_GROUP.forEach(
        (characters, width) -> characters.chars().forEach(c -> WIDTHS[c] = width));
  }

  /** Control characters, and those that reverse the direction of the text after them. */
  private static final Pattern UNSAFE_CHARACTERS =
      Pattern.compile("[\\p{Cc}\\p{Cs}\\u202a-\\u202e\\u2066-\\u2069\\ufffe\\uffff]");

  private SvgPainter() {}

  /**
   * Estimates the width of text. The browser chooses the font, so the estimate assumes the widest.
   * No installed font is consulted, so an image is the same on every machine.
   */
  public static TextMeasure measure() {
    return (text, font) -> {
      if (font.monospaced()) {
        return text.length() * font.size() * MONOSPACED_WIDTH;
      }
      double width = 0;
      for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
        int character = text.codePointAt(at);
        width += character < WIDTHS.length ? WIDTHS[character] : 1;
      }
      return width * font.size() * (font.bold() ? BOLD_WIDTH_FACTOR : 1);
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
    Mark background = new Mark.Box(0, 0, drawing.width(), drawing.height(), 0, drawing.ground());
    return "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%s\" height=\"%s\""
            .formatted(width, height)
        + " viewBox=\"0 0 %s %s\" font-family=\"%s\"".formatted(width, height, FONT_FAMILIES)
        + " stroke-linecap=\"round\" stroke-linejoin=\"round\">\n"
        + "<title>%s</title>\n".formatted(escape(title))
        + Stream.concat(Stream.of(background), drawing.marks().stream())
            .map(mark -> element(mark, SvgPainter::colour))
            .collect(Collectors.joining("\n", "", "\n</svg>\n"));
  }

  /**
   * Converts one shape to an SVG element.
   *
   * @param colourAttribute turns "fill" or "stroke" and an ARGB colour into an attribute with a
   *     leading space
   */
  static String element(Mark mark, BiFunction<String, Integer, String> colourAttribute) {
    Supplier<String> fill = () -> colourAttribute.apply("fill", mark.ink());
    DoubleFunction<String> stroke =
        width -> colourAttribute.apply("stroke", mark.ink()) + attribute("stroke-width", width);
    if (mark instanceof Mark.Box box) {
      String position = attribute("x", box.x()) + attribute("y", box.y());
      String size = attribute("width", box.width()) + attribute("height", box.height());
      String corners = box.arc() > 0 ? attribute("rx", box.arc()) : "";
      return "<rect" + position + size + corners + fill.get() + "/>";
    } else if (mark instanceof Mark.Line line) {
      return element(
          new Mark.Path(List.of(line.from(), line.to()), line.width(), line.dash(), line.ink()),
          colourAttribute);
    } else if (mark instanceof Mark.Path path) {
      String dashes =
          path.dash() > 0
              ? attribute("stroke-dasharray", path.dash()) + " stroke-linecap=\"butt\""
              : "";
      String pen = stroke.apply(path.width());
      return "<path d=\"" + pathData(path.points()) + "\" fill=\"none\"" + pen + dashes + "/>";
    } else if (mark instanceof Mark.Area area) {
      return "<path d=\"" + pathData(area.points()) + "z\"" + fill.get() + "/>";
    } else if (mark instanceof Mark.Words words) {
      String position = attribute("x", words.left().x()) + attribute("y", words.left().y());
      String font =
          attribute("font-size", words.font().size())
              + (words.font().monospaced() ? " font-family=\"monospace\"" : "")
              + (words.font().bold() ? " font-weight=\"bold\"" : "");
      return "<text" + position + font + fill.get() + ">" + escape(words.text()) + "</text>";
    } else if (mark instanceof Mark.Disc disc) {
      return circle(disc.centre(), disc.radius()) + fill.get() + "/>";
    } else if (mark instanceof Mark.Ring ring) {
      return circle(ring.centre(), ring.radius())
          + " fill=\"none\""
          + stroke.apply(ring.width())
          + "/>";
    }
    Mark.Cross cross = (Mark.Cross) mark;
    String strokes =
        cross.strokes().stream().map(SvgPainter::pathData).collect(Collectors.joining());
    return "<path d=\"" + strokes + "\"" + stroke.apply(cross.width()) + "/>";
  }

  private static String pathData(List<Point> points) {
    return points.stream()
        .map(p -> number(p.x()) + " " + number(p.y()))
        .collect(Collectors.joining("L", "M", ""));
  }

  private static String circle(Point at, double radius) {
    return "<circle" + attribute("cx", at.x()) + attribute("cy", at.y()) + attribute("r", radius);
  }

  private static String attribute(String attribute, double value) {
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
  static String escape(String text) {
    return Markup.content(replaceUnsafeCharacters(text));
  }

  /** Replaces each invisible or XML-illegal character with the replacement character. */
  static String replaceUnsafeCharacters(String text) {
    return UNSAFE_CHARACTERS.matcher(text).replaceAll("\ufffd");
  }
}
