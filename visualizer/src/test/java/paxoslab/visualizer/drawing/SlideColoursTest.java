package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.Color;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.visualizer.cluster.RingSlide;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;

/** Every slide, on the ring or the diagram, in both themes and at both sizes of a page. */
@Tag("slow")
class SlideColoursTest {
  private static final TextMeasure MEASURE = ImagePainter.measure();

  /** WCAG 2.1, success criterion 1.4.3. */
  private static final double LEAST_CONTRAST = 4.5;

  private static final double SMALLEST_FONT = 11;

  /** A line that is wider than this, in pixels, is a background. */
  private static final double THIN = 8;

  @ParameterizedTest
  @MethodSource("paxoslab.visualizer.drawing.DiagramSlideTest#lectures")
  void allTextIsLegibleAndOnlyViolationsAreRed(Path file) throws IOException {
    Labs.tryLoad(TraceFile.header(file).lab(), ProjectRoot.ofProcess());
    Timeline run = new Timeline(TraceFile.open(file).trace(), Notes.of(file));
    Diagram diagram = new Diagram(run, MEASURE);
    Set<String> problems = new TreeSet<>();
    for (int stop : LectureStops.of(run).notes().keySet()) {
      for (Theme theme : List.of(Theme.LIGHT, Theme.DARK)) {
        for (Drawing drawing : drawings(run, diagram, stop, theme)) {
          String where = "slide %d, %s, %.0f px: ".formatted(stop, theme.name(), drawing.width());
          illegible(drawing).forEach(problem -> problems.add(where + problem));
          if (run.trace().findings().isEmpty()
              && drawing.marks().stream()
                  .anyMatch(mark ->
                      mark.ink() == theme.violation()
                          || mark.ink() == theme.words(theme.violation()))) {
            problems.add(where + "red without a violation");
          }
        }
      }
    }

    assertThat(problems).as("%s", file).isEmpty();
  }

  private static List<Drawing> drawings(Timeline run, Diagram diagram, int stop, Theme theme) {
    LectureStops stops = LectureStops.of(run);
    Note note = stops.notes().get(stop);
    DrawingOptions desktop = new DrawingOptions(1320, 540, theme, 1);
    DrawingOptions phone = new DrawingOptions(358, 400, theme, 1);
    List<Drawing> drawings = new ArrayList<>();
    for (boolean asks : note.ask().isEmpty() ? List.of(false) : List.of(true, false)) {
      if (stops.view(stop) == Note.View.CLUSTER) {
        RingSlide ring = new RingSlide(run, stops, stop, asks);
        drawings.add(ring.draw(desktop, MEASURE));
        drawings.add(ring.draw(phone, MEASURE));
      } else {
        Content content = Content.Lecture.at(note, asks, stops, run);
        int shown = LectureStops.lastShownIndex(note, stop, asks, run);
        drawings.add(diagram.drawLanes(desktop, shown, content));
        drawings.add(diagram.drawColumns(phone, shown, content));
      }
    }
    return drawings;
  }

  private static List<String> illegible(Drawing drawing) {
    List<String> problems = new ArrayList<>();
    for (int i = 0; i < drawing.marks().size(); i++) {
      if (!(drawing.marks().get(i) instanceof Mark.Words words)) {
        continue;
      }
      double size = words.font().size();
      if (size < SMALLEST_FONT) {
        problems.add("'%s' has %.1f px".formatted(words.text(), size));
      }
      double width = MEASURE.width(words.text(), words.font());
      for (double x = 1; x < width; x += size / 2) {
        Point at = words.left().plus(x, -size / 3);
        int behind = drawing.ground();
        for (Mark below : drawing.marks().subList(0, i)) {
          behind = covers(below, at) ? over(below.ink(), behind) : behind;
        }
        double contrast = contrast(over(words.ink(), behind), behind);
        if (contrast < LEAST_CONTRAST) {
          problems.add(
              "'%s' has %.2f:1, %x on %x".formatted(words.text(), contrast, words.ink(), behind));
        }
      }
    }
    return problems;
  }

  private static boolean covers(Mark mark, Point at) {
    if (mark instanceof Mark.Box box) {
      return new Rectangle2D.Double(box.x(), box.y(), box.width(), box.height())
          .contains(at.x(), at.y());
    } else if (mark instanceof Mark.Disc disc) {
      return disc.centre().distance(at) < disc.radius();
    } else if (mark instanceof Mark.Line line) {
      return covers(List.of(line.from(), line.to()), line.width(), at);
    } else if (mark instanceof Mark.Path path) {
      return covers(path.points(), path.width(), at);
    } else if (mark instanceof Mark.Area area) {
      Path2D shape = new Path2D.Double();
      shape.moveTo(area.points().getFirst().x(), area.points().getFirst().y());
      area.points().forEach(corner -> shape.lineTo(corner.x(), corner.y()));
      return shape.contains(at.x(), at.y());
    }
    return false;
  }

  private static boolean covers(List<Point> line, double width, Point at) {
    for (int i = 1; i < line.size() && width > THIN; i++) {
      Point from = line.get(i - 1);
      Point to = line.get(i);
      if (Line2D.ptSegDist(from.x(), from.y(), to.x(), to.y(), at.x(), at.y()) < width / 2) {
        return true;
      }
    }
    return false;
  }

  private static int over(int ink, int behind) {
    float[] top = new Color(ink, true).getRGBComponents(null);
    float[] mixed = new Color(behind).getRGBColorComponents(null);
    for (int i = 0; i < mixed.length; i++) {
      mixed[i] += (top[i] - mixed[i]) * top[3];
    }
    return new Color(mixed[0], mixed[1], mixed[2]).getRGB();
  }

  private static double contrast(int first, int second) {
    double ratio = (luminance(first) + 0.05) / (luminance(second) + 0.05);
    return Math.max(ratio, 1 / ratio);
  }

  private static double luminance(int ink) {
    float[] rgb = new Color(ink).getRGBColorComponents(null);
    return 0.2126 * linear(rgb[0]) + 0.7152 * linear(rgb[1]) + 0.0722 * linear(rgb[2]);
  }

  private static double linear(double channel) {
    return channel <= 0.04045 ? channel / 12.92 : Math.pow((channel + 0.055) / 1.055, 2.4);
  }
}
