package paxoslab.visualizer.image;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Shape;
import java.awt.geom.PathIterator;
import java.awt.geom.Point2D;
import java.awt.geom.RoundRectangle2D;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.documentinterchange.markedcontent.PDPropertyList;
import org.apache.pdfbox.pdmodel.graphics.state.PDExtendedGraphicsState;
import org.apache.pdfbox.pdmodel.graphics.state.RenderingMode;
import org.apache.pdfbox.util.Matrix;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Typeface;

/**
 * Paints a drawing on a page of a PDF, as vector graphics and text. The page must already have the
 * drawing's coordinates.
 */
final class PdfPainter {
  private static final int OPAQUE = 255;

  private final PDPageContentStream page;
  private final PdfFonts fonts;

  /** A page stores each opacity as a resource, which its marks share. */
  private final Map<Integer, PDExtendedGraphicsState> opacities = new HashMap<>();

  private int currentAlpha = OPAQUE;

  PdfPainter(PDPageContentStream page, PdfFonts fonts) {
    this.page = page;
    this.fonts = fonts;
  }

  void paint(Drawing drawing) throws IOException {
    page.setLineJoinStyle(BasicStroke.JOIN_ROUND);
    paint(new Mark.Box(0, 0, drawing.width(), drawing.height(), /* arc= */ 0, drawing.ground()));
    for (Mark mark : drawing.marks()) {
      paint(mark);
    }
  }

  private void paint(Mark mark) throws IOException {
    useInk(mark.ink());
    switch (mark) {
      case Mark.Box(double x, double y, double width, double height, double arc, _) ->
          fill(new RoundRectangle2D.Double(x, y, width, height, 2 * arc, 2 * arc));
      case Mark.Line line ->
          stroke(ImagePainter.path(List.of(line.from(), line.to())), line.width(), line.dash());
      case Mark.Path path -> stroke(ImagePainter.path(path.points()), path.width(), path.dash());
      case Mark.Area area -> fill(ImagePainter.path(area.points()));
      case Mark.Disc disc -> fill(ImagePainter.circle(disc.centre(), disc.radius()));
      case Mark.Ring ring ->
          stroke(ImagePainter.circle(ring.centre(), ring.radius()), ring.width(), /* dash= */ 0);
      case Mark.Cross cross -> {
        for (List<Point> stroke : cross.strokes()) {
          stroke(ImagePainter.path(stroke), cross.width(), /* dash= */ 0);
        }
      }
      case Mark.Words words -> write(words);
    }
  }

  private void useInk(int ink) throws IOException {
    Color colour = new Color(ink, /* hasalpha= */ true);
    page.setStrokingColor(colour);
    page.setNonStrokingColor(colour);
    if (colour.getAlpha() != currentAlpha) {
      currentAlpha = colour.getAlpha();
      page.setGraphicsStateParameters(opacities.computeIfAbsent(currentAlpha, PdfPainter::opacity));
    }
  }

  private static PDExtendedGraphicsState opacity(int alpha) {
    PDExtendedGraphicsState state = new PDExtendedGraphicsState();
    state.setStrokingAlphaConstant((float) alpha / OPAQUE);
    state.setNonStrokingAlphaConstant((float) alpha / OPAQUE);
    return state;
  }

  private void fill(Shape shape) throws IOException {
    if (addPath(shape)) {
      page.fill();
    }
  }

  private void stroke(Shape shape, double width, double dash) throws IOException {
    page.setLineWidth((float) width);
    page.setLineCapStyle(dash > 0 ? BasicStroke.CAP_BUTT : BasicStroke.CAP_ROUND);
    page.setLineDashPattern(dash > 0 ? new float[] {(float) dash} : new float[0], /* phase= */ 0);
    if (addPath(shape)) {
      page.stroke();
    }
  }

  /** Returns false if the shape has no outline, as a box of negative width. */
  private boolean addPath(Shape shape) throws IOException {
    PathIterator segments = shape.getPathIterator(/* at= */ null);
    boolean hasOutline = !segments.isDone();
    float[] xy = new float[6];
    Point2D.Float last = new Point2D.Float();
    for (; !segments.isDone(); segments.next()) {
      switch (segments.currentSegment(xy)) {
        case PathIterator.SEG_MOVETO -> {
          page.moveTo(xy[0], xy[1]);
          last.setLocation(xy[0], xy[1]);
        }
        case PathIterator.SEG_LINETO -> {
          page.lineTo(xy[0], xy[1]);
          last.setLocation(xy[0], xy[1]);
        }
        case PathIterator.SEG_QUADTO -> {
          // PDF has only cubic curves.
          page.curveTo(
              (last.x + 2 * xy[0]) / 3,
              (last.y + 2 * xy[1]) / 3,
              (xy[2] + 2 * xy[0]) / 3,
              (xy[3] + 2 * xy[1]) / 3,
              xy[2],
              xy[3]);
          last.setLocation(xy[2], xy[3]);
        }
        case PathIterator.SEG_CUBICTO -> {
          page.curveTo(xy[0], xy[1], xy[2], xy[3], xy[4], xy[5]);
          last.setLocation(xy[4], xy[5]);
        }
        default -> page.closePath();
      }
    }
    return hasOutline;
  }

  /**
   * Writes a text. If the bundled typeface lacks one of its characters, the text is drawn in the
   * outlines of a system font, as in an image, over an invisible copy that readers can search.
   */
  private void write(Mark.Words words) throws IOException {
    PdfFonts.Embedded face = fonts.get(Typeface.of(words.font()));
    String writable = face.writable(words.text());
    if (writable.equals(words.text())) {
      showText(words, face, writable, RenderingMode.FILL);
      return;
    }
    fill(ImagePainter.outline(words));
    COSDictionary properties = new COSDictionary();
    properties.setString(COSName.ACTUAL_TEXT, words.text());
    page.beginMarkedContent(COSName.getPDFName("Span"), PDPropertyList.create(properties));
    showText(words, face, writable, RenderingMode.NEITHER);
    page.endMarkedContent();
  }

  private void showText(Mark.Words words, PdfFonts.Embedded face, String text, RenderingMode mode)
      throws IOException {
    page.beginText();
    page.setFont(face.font(), (float) words.font().size());
    page.setRenderingMode(mode);
    // The page's y axis points down, which would mirror the letters.
    page.setTextMatrix(new Matrix(1, 0, 0, -1, (float) words.left().x(), (float) words.left().y()));
    page.showText(text);
    page.endText();
  }
}
