package paxoslab.visualizer.view;

import paxoslab.visualizer.cluster.ClusterDrawing;
import paxoslab.visualizer.cluster.Motion;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.view.widgets.CanvasPainter;

/** The way from one slide to the next, as a film of any size. */
sealed interface Transition permits DiagramTransition, Transition.OfCluster {
  /** How long it takes; 0 if nothing moves. */
  double seconds();

  Drawing draw(DrawingOptions frame, double second);

  /** The cluster view between two events, by their indexes. */
  record OfCluster(Timeline run, int from, int to) implements Transition {
    /** A longer way is played faster, or a class would wait. */
    private static final double LONGEST = 20;

    @Override
    public double seconds() {
      return Math.min(LONGEST, length());
    }

    private double length() {
      return Motion.of(run).secondsAt(to) - Motion.of(run).secondsAt(from);
    }

    @Override
    public Drawing draw(DrawingOptions frame, double second) {
      Motion motion = Motion.of(run);
      double now = motion.secondsAt(from) + length() * second / seconds();
      return new ClusterDrawing(run, motion.atSecond(now), frame, CanvasPainter.measure()).slide();
    }
  }
}
