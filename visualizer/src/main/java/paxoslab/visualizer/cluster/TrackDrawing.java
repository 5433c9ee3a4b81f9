package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.List;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Timeline;

/**
 * A slider over a run, with a tick at each fault. It is linear in screen time, because a whole
 * election would be one pixel of virtual time.
 *
 * @param until the virtual time at its right end
 */
public record TrackDrawing(Timeline run, double until) {
  private static final double KNOB = 7;

  public Drawing draw(DrawingOptions frame, double now) {
    Theme theme = frame.theme();
    List<Mark> marks = new ArrayList<>();
    marks.add(new Mark.Line(at(0, frame), at(until, frame), 3, 0, theme.lane()));
    for (ClusterHeadlines.Item item : ClusterHeadlines.of(run)) {
      if (item.fault() && run.time(item.index()) <= until) {
        Point at = at(run.time(item.index()), frame);
        marks.add(new Mark.Line(at.plus(0, -KNOB), at.plus(0, KNOB), 2, 0, theme.second()));
      }
    }
    marks.add(new Mark.Disc(at(now, frame), KNOB, theme.text()));
    return new Drawing(frame.width(), frame.height(), theme.ground(), marks);
  }

  private Point at(double micros, DrawingOptions frame) {
    double share = seconds(micros) / Math.max(1e-9, seconds(until));
    return new Point(KNOB + share * (frame.width() - 2 * KNOB), frame.height() / 2);
  }

  private double seconds(double micros) {
    Motion motion = Motion.of(run);
    return motion.secondsAt(motion.atTime(micros));
  }

  /** The virtual time at a horizontal position. */
  public double microsAt(double x, double width) {
    double share = (x - KNOB) / (width - 2 * KNOB);
    return share >= 1 ? until : Motion.of(run).atSecond(share * seconds(until)).micros();
  }
}
