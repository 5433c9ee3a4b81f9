package paxoslab.visualizer.drawing.panes;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.ProofPoint;

/**
 * Draws a whole run as one strip: partitions, crashes, decisions, violations, notes and the
 * playhead.
 */
public final class Overview {
  private static final double INSET = 12;

  private final Timeline timeline;
  private final BitSet deaths;
  private final BitSet decisions;

  public Overview(Timeline timeline) {
    this.timeline = timeline;
    Set<Integer> decided = new HashSet<>();
    deaths = timeline.where(TraceEvent.Kill.class::isInstance);
    decisions = timeline.where(e -> e instanceof Result r && r.isChosen() && decided.add(r.seq()));
  }

  /** Draws the strip, with discs for the current violation and flags at the notes' indexes. */
  public Drawing draw(DrawingOptions frame, int present, Set<Integer> notes) {
    Sketch sketch = new Sketch(frame, (text, font) -> text.length() * font.size() * 0.6);
    Theme theme = frame.theme();
    double height = frame.height();
    double middle = height / 2;
    for (Cut cut : timeline.cuts()) {
      double left = x(frame, cut.start());
      double right = x(frame, Math.min(cut.end(), timeline.size() - 1));
      Box during = new Box(left, middle - 10, Math.max(2, right - left), 20);
      sketch.box(during, 0, theme.faint(theme.muted(), 0.25));
    }
    sketch.line(
        new Point(INSET, middle), new Point(frame.width() - INSET, middle), 2, theme.border());
    sketch.line(new Point(INSET, middle), new Point(x(frame, present), middle), 2, theme.muted());
    for (int i : deaths.stream().toArray()) {
      sketch.add(new Mark.Cross(new Point(x(frame, i), middle), 6, 3, theme.text()));
    }
    double free = -1;
    for (int i : decisions.stream().toArray()) {
      if (x(frame, i) > free) {
        sketch.diamond(new Point(x(frame, i), middle), 6, theme.decided());
        free = x(frame, i) + 3;
      }
    }
    notes.forEach(i -> flag(sketch, x(frame, i), height));
    double at = x(frame, present);
    sketch.add(new Mark.Box(at - 2, 0, 4, height, 2, theme.text()));
    findings(sketch, frame, present);
    return sketch.finish();
  }

  private void findings(Sketch sketch, DrawingOptions frame, int present) {
    double middle = frame.height() / 2;
    Optional<Finding> focus = Evidence.about(timeline, present);
    for (Finding finding : timeline.trace().findings()) {
      if (!focus.equals(Optional.of(finding))) {
        Point at = new Point(x(frame, timeline.indexOf(finding)), middle);
        sketch.triangle(at, 9 / frame.scale());
      }
    }
    Evidence proof = focus.map(finding -> Evidence.of(finding, timeline)).orElse(Evidence.NONE);
    var red = focus.map(finding -> ProofPoint.wrong(finding, timeline)).orElse(i -> true);
    double free = frame.width();
    for (var step : new TreeMap<>(proof.steps()).descendingMap().entrySet()) {
      // Steps that follow each other closely would cover each other.
      Point at = new Point(Math.max(INSET, Math.min(free, x(frame, step.getValue()))), middle);
      free = at.x() - sketch.px(19);
      int ink = red.test(step.getValue()) ? frame.theme().violation() : frame.theme().text();
      sketch.disc(at, step.getKey().toString(), 9, ink);
    }
  }

  private static void flag(Sketch sketch, double x, double height) {
    int ink = sketch.theme().text();
    sketch.add(new Mark.Line(new Point(x, 2), new Point(x, height - 2), 1.5, 0, ink));
    sketch.add(new Mark.Area(List.of(new Point(x, 2), new Point(x + 9, 6), new Point(x, 10)), ink));
  }

  private double x(DrawingOptions frame, int index) {
    double room = Math.max(1, frame.width() - 2 * INSET);
    return INSET + room * index / Math.max(1, timeline.size() - 1);
  }

  public int indexAt(DrawingOptions frame, double x) {
    double room = Math.max(1, frame.width() - 2 * INSET);
    double share = Math.max(0, Math.min(1, (x - INSET) / room));
    return (int) Math.round(share * Math.max(0, timeline.size() - 1));
  }
}
