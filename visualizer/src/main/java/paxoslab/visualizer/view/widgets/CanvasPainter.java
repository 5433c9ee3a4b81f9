package paxoslab.visualizer.view.widgets;

import java.util.List;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.shape.StrokeLineCap;
import javafx.scene.shape.StrokeLineJoin;
import javafx.scene.text.Text;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;

/** Paints a drawing on a canvas. */
public record CanvasPainter(GraphicsContext graphics) {
  static void paint(Drawing drawing, GraphicsContext graphics) {
    graphics.setFill(color(drawing.ground()));
    graphics.fillRect(0, 0, drawing.width(), drawing.height());
    graphics.setLineJoin(StrokeLineJoin.ROUND);
    drawing.marks().forEach(new CanvasPainter(graphics)::paint);
  }

  public static TextMeasure measure() {
    Text text = new Text();
    TextMeasure exact =
        (words, font) -> {
          text.setText(words);
          text.setFont(Styles.font(font));
          return text.getLayoutBounds().getWidth();
        };
    return exact.remembering();
  }

  public static Color color(int argb) {
    return Color.rgb(argb >> 16 & 0xff, argb >> 8 & 0xff, argb & 0xff, (argb >>> 24) / 255.0);
  }

  private void paint(Mark mark) {
    graphics.setFill(color(mark.ink()));
    graphics.setStroke(graphics.getFill());
    switch (mark) {
      case Mark.Box b ->
          graphics.fillRoundRect(b.x(), b.y(), b.width(), b.height(), 2 * b.arc(), 2 * b.arc());
      case Mark.Line l -> stroke(List.of(l.from(), l.to()), l.width(), l.dash());
      case Mark.Path p -> stroke(p.points(), p.width(), p.dash());
      case Mark.Area a -> graphics.fillPolygon(xs(a.points()), ys(a.points()), a.points().size());
      case Mark.Words w -> {
        graphics.setFont(Styles.font(w.font()));
        graphics.fillText(w.text(), w.left().x(), w.left().y());
      }
      case Mark.Disc(Point centre, double r, _) ->
          graphics.fillOval(centre.x() - r, centre.y() - r, 2 * r, 2 * r);
      case Mark.Ring(Point centre, double r, double width, _) -> {
        pen(width, 0);
        graphics.strokeOval(centre.x() - r, centre.y() - r, 2 * r, 2 * r);
      }
      case Mark.Cross c -> c.strokes().forEach(stroke -> stroke(stroke, c.width(), 0));
    }
  }

  private void stroke(List<Point> points, double width, double dash) {
    pen(width, dash);
    graphics.strokePolyline(xs(points), ys(points), points.size());
  }

  private void pen(double width, double dash) {
    graphics.setLineWidth(width);
    graphics.setLineCap(dash > 0 ? StrokeLineCap.BUTT : StrokeLineCap.ROUND);
    graphics.setLineDashes(dash > 0 ? new double[] {dash} : new double[0]);
  }

  private static double[] xs(List<Point> points) {
    return points.stream().mapToDouble(Point::x).toArray();
  }

  private static double[] ys(List<Point> points) {
    return points.stream().mapToDouble(Point::y).toArray();
  }
}
