package paxoslab.visualizer.drawing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.LabelSide;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Axis;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Viewport;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;

/**
 * A short run as a page shows it: the whole diagram with its first finding, without what the window
 * has around it, as small as its columns and lanes allow.
 */
public final class Figure {
  private static final double NAMES = 56;
  private static final double TOP = 30;
  private static final double RULER = 36;
  private static final double[] LANES = {104, 124, 144};
  private static final double NARROW = 62;
  private static final double WIDE = 110;
  private static final double WIDER = 6;
  private static final double NARROWEST = 420;

  private final Timeline timeline;
  private final TextMeasure measure;
  private final Axis axis;

  public Figure(Trace trace, TextMeasure measure) {
    this.timeline = new Timeline(withEnd(trace));
    this.measure = measure;
    this.axis = axis(timeline);
  }

  /** Equal steps, except that a lost message and its label need room before the next one. */
  private static Axis axis(Timeline run) {
    int steps = run.columnCount();
    double[] middles = IntStream.range(0, steps).mapToDouble(step -> step + 0.5).toArray();
    Axis axis = new Axis(run, middles, steps, List.of());
    for (Arrow lost : run.arrows().stream().filter(Arrow::isLost).toList()) {
      int next = run.lastOfStep(lost.end()) + 1;
      axis = next < run.size() - 1 ? axis.withMinDistance(lost.start(), next, 2) : axis;
    }
    return axis;
  }

  /** Adds a moment after the last event, so that no event is current or in the future. */
  private static Trace withEnd(Trace trace) {
    TraceEvent last = trace.events().getLast();
    List<TraceEvent> events = new ArrayList<>(trace.events());
    events.add(new TraceEvent.Caption(last.id() + 1, last.t(), ""));
    return new Trace(trace.header(), trace.choices(), events, trace.findings());
  }

  /** The picture: as narrow as it can be without leaving a label out for want of room. */
  public Drawing draw() {
    Drawing roomy = draw(WIDE, LANES[LANES.length - 1]);
    long all = labels(roomy);
    for (double column = NARROW; column < WIDE; column += WIDER) {
      for (double lane : LANES) {
        Drawing drawing = draw(column, lane);
        if (labels(drawing) >= all) {
          return drawing;
        }
      }
    }
    return roomy;
  }

  /** Counts the texts, apart from the times on the ruler. */
  private static long labels(Drawing drawing) {
    return drawing.marks(Mark.Words.class).stream()
        .filter(words -> words.left().y() < drawing.height() - RULER)
        .count();
  }

  private Drawing draw(double column, double lane) {
    double columns = axis.length();
    double width = Math.max(NARROWEST, NAMES + column * columns + 10);
    double wide = Math.max(column * (columns + 1), width - NAMES);
    Box area = new Box(NAMES, TOP, wide, lane * timeline.laneNames().size());
    double height = area.bottom() + RULER;
    Sketch sketch = new Sketch(new DrawingOptions(width, height, Theme.LIGHT, 1), measure);
    Box picture = new Box(0, 0, width, height);
    Plan plan = plan(sketch, area, picture);
    Diagram.drawMarks(plan, true);
    labelReports(plan);
    plan.labels().write(new Labels.Cache());
    names(plan);
    border(sketch, picture);
    return cut(sketch.finish(), picture, NAMES + column * (columns - 1) - 4);
  }

  private Plan plan(Sketch sketch, Box area, Box picture) {
    int end = timeline.size() - 1;
    Viewport view = Viewport.of(axis, area, 1, axis.at(end), 1);
    Box room = new Box(area.x(), 4, picture.right() - area.x() - 4, area.bottom() - 4);
    return Plan.of(sketch, view, new Labels(sketch, room), end, Content.Run.WHOLE, null, null);
  }

  /** A figure has no boxes for votes, so a promise that reports a proposal says so. */
  private void labelReports(Plan plan) {
    for (Arrow arrow : timeline.arrows()) {
      int sent = arrow.start();
      if (timeline.bringsValue(sent) && !plan.hasDisc(sent)) {
        plan.labels()
            .at(
                plan.view().at(sent, arrow.from()),
                6,
                LabelSide.ABOVE,
                plan.label(arrow),
                new Font(14, false),
                Theme.LIGHT.text(),
                Labels.PROOF);
      }
    }
  }

  private void names(Plan plan) {
    Font font = new Font(18, true);
    List<String> names = timeline.laneNames();
    for (int lane = 0; lane < names.size(); lane++) {
      double baseline = plan.view().y(lane) + font.size() * 0.36;
      plan.sketch().words(16, baseline, names.get(lane), font, Theme.LIGHT.text());
    }
  }

  /** Sets the picture off from a page of the same colour. */
  private static void border(Sketch sketch, Box picture) {
    Box line = picture.grown(-0.5);
    List<Point> around =
        List.of(
            new Point(line.x(), line.y()),
            new Point(line.right(), line.y()),
            new Point(line.right(), line.bottom()),
            new Point(line.x(), line.bottom()),
            new Point(line.x(), line.y()));
    sketch.add(new Mark.Path(around, 1, 0, Theme.LIGHT.border()));
  }

  /** Omits the part of the ruler that shows the added final moment. */
  private static Drawing cut(Drawing drawing, Box picture, double end) {
    List<Mark> seen =
        drawing.marks().stream()
            .filter(m -> !(m instanceof Mark.Words w && w.left().x() > end))
            .filter(m -> !(m instanceof Mark.Line l && l.from().x() > end))
            .toList();
    return new Drawing(picture.width(), picture.height(), drawing.ground(), seen);
  }

  /** Notes that present a run of the gallery on the diagram; its own notes use the ring. */
  static Notes diagramNotes(Path trace) throws IOException {
    return Notes.of(
        ProjectRoot.ofProcess()
            .resolve("visualizer/src/test/resources/diagram-notes")
            .resolve(trace.getFileName()));
  }
}
