package paxoslab.visualizer.drawing.canvas;

import java.util.ArrayList;
import java.util.List;

/**
 * A picture: marks in painting order on a ground.
 *
 * @param ground the background, ARGB
 */
public record Drawing(double width, double height, int ground, List<Mark> marks) {
  public Drawing {
    marks = List.copyOf(marks);
  }

  public <M extends Mark> List<M> marks(Class<M> kind) {
    return marks.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** One drawing with this one at the top, and another of the same width below it. */
  public Drawing above(Drawing lower) {
    List<Mark> all = new ArrayList<>();
    lower.marks.forEach(mark -> all.add(lowered(mark)));
    // The lanes erase what lies beside them, even above their frame, so these marks come last.
    all.addAll(marks);
    return new Drawing(width, height + lower.height, ground, all);
  }

  private Mark lowered(Mark mark) {
    return switch (mark) {
      case Mark.Box box ->
          new Mark.Box(box.x(), box.y() + height, box.width(), box.height(), box.arc(), box.ink());
      case Mark.Line line ->
          new Mark.Line(
              lowered(line.from()), lowered(line.to()), line.width(), line.dash(), line.ink());
      case Mark.Path path ->
          new Mark.Path(lowered(path.points()), path.width(), path.dash(), path.ink());
      case Mark.Area area -> new Mark.Area(lowered(area.points()), area.ink());
      case Mark.Disc disc -> new Mark.Disc(lowered(disc.centre()), disc.radius(), disc.ink());
      case Mark.Ring ring ->
          new Mark.Ring(lowered(ring.centre()), ring.radius(), ring.width(), ring.ink());
      case Mark.Cross cross ->
          new Mark.Cross(lowered(cross.centre()), cross.size(), cross.width(), cross.ink());
      case Mark.Words words ->
          new Mark.Words(lowered(words.left()), words.text(), words.font(), words.ink());
    };
  }

  private Point lowered(Point point) {
    return point.plus(0, height);
  }

  private List<Point> lowered(List<Point> points) {
    return points.stream().map(this::lowered).toList();
  }
}
