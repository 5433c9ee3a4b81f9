package paxoslab.visualizer.image;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.FontFormatException;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.Shape;
import java.awt.font.FontRenderContext;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Path2D;
import java.awt.geom.RoundRectangle2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import paxoslab.cli.common.UserError;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Typeface;

/** Paints a drawing into an image. */
public record ImagePainter(Graphics2D graphics) {
  private static final Map<Typeface, java.awt.Font> FACES = new ConcurrentHashMap<>();
  private static final Map<RenderingHints.Key, Object> SMOOTH =
      Map.of(
          RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON,
          RenderingHints.KEY_TEXT_ANTIALIASING, RenderingHints.VALUE_TEXT_ANTIALIAS_ON,
          RenderingHints.KEY_FRACTIONALMETRICS, RenderingHints.VALUE_FRACTIONALMETRICS_ON,
          RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);

  public static BufferedImage paint(Drawing drawing) {
    int width = (int) Math.round(drawing.width());
    int height = (int) Math.round(drawing.height());
    BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
    Graphics2D graphics = image.createGraphics();
    graphics.addRenderingHints(SMOOTH);
    graphics.setColor(new Color(drawing.ground()));
    graphics.fillRect(0, 0, width, height);
    drawing.marks().forEach(new ImagePainter(graphics)::paint);
    graphics.dispose();
    return image;
  }

  /** Measures texts as this painter writes them. */
  public static TextMeasure measure() {
    FontRenderContext smooth = new FontRenderContext(null, true, true);
    return (text, font) -> font(font, text).getStringBounds(text, smooth).getWidth();
  }

  /** The shape of a text as this painter writes it. */
  static Shape outline(Mark.Words words) {
    return font(words.font(), words.text())
        .createGlyphVector(new FontRenderContext(null, true, true), words.text())
        .getOutline((float) words.left().x(), (float) words.left().y());
  }

  /** The lab's own face; another for characters that it lacks. */
  private static java.awt.Font font(Mark.Font font, String text) {
    java.awt.Font face = FACES.computeIfAbsent(Typeface.of(font), ImagePainter::read);
    java.awt.Font own = face.deriveFont((float) font.size());
    if (own.canDisplayUpTo(text) < 0) {
      return own;
    }
    int style = font.bold() ? java.awt.Font.BOLD : java.awt.Font.PLAIN;
    String family = font.monospaced() ? java.awt.Font.MONOSPACED : java.awt.Font.SANS_SERIF;
    return new java.awt.Font(family, style, 1).deriveFont((float) font.size());
  }

  private static java.awt.Font read(Typeface face) {
    try (InputStream in = face.open()) {
      return java.awt.Font.createFont(java.awt.Font.TRUETYPE_FONT, in);
    } catch (IOException e) {
      // Java loads even a bundled font only if the system has fonts, and the libraries for them.
      throw new UserError(
          "Java can't load fonts (%s); export .svg or .html, or install fonts, as on Debian or Ubuntu: sudo apt install fontconfig"
              .formatted(e.getMessage()));
    } catch (FontFormatException e) {
      throw new IllegalStateException("the lab's face " + face.family() + " can't be read", e);
    }
  }

  private void paint(Mark mark) {
    graphics.setColor(new Color(mark.ink(), true));
    switch (mark) {
      case Mark.Box b -> {
        double arc = 2 * b.arc();
        graphics.fill(new RoundRectangle2D.Double(b.x(), b.y(), b.width(), b.height(), arc, arc));
      }
      case Mark.Line l -> stroke(List.of(l.from(), l.to()), l.width(), l.dash());
      case Mark.Path p -> stroke(p.points(), p.width(), p.dash());
      case Mark.Area a -> graphics.fill(path(a.points()));
      case Mark.Words w -> {
        graphics.setFont(font(w.font(), w.text()));
        graphics.drawString(w.text(), (float) w.left().x(), (float) w.left().y());
      }
      case Mark.Disc d -> graphics.fill(circle(d.centre(), d.radius()));
      case Mark.Ring r -> {
        graphics.setStroke(new BasicStroke((float) r.width()));
        graphics.draw(circle(r.centre(), r.radius()));
      }
      case Mark.Cross c -> c.strokes().forEach(stroke -> stroke(stroke, c.width(), 0));
    }
  }

  private void stroke(List<Point> points, double width, double dash) {
    int end = dash > 0 ? BasicStroke.CAP_BUTT : BasicStroke.CAP_ROUND;
    float[] dashes = dash > 0 ? new float[] {(float) dash} : null;
    graphics.setStroke(new BasicStroke((float) width, end, BasicStroke.JOIN_ROUND, 1, dashes, 0));
    graphics.draw(path(points));
  }

  static Path2D path(List<Point> points) {
    Path2D path = new Path2D.Double();
    path.moveTo(points.get(0).x(), points.get(0).y());
    points.stream().skip(1).forEach(p -> path.lineTo(p.x(), p.y()));
    return path;
  }

  static Ellipse2D circle(Point centre, double radius) {
    return new Ellipse2D.Double(centre.x() - radius, centre.y() - radius, 2 * radius, 2 * radius);
  }
}
