package paxoslab.visualizer.view;

import paxoslab.visualizer.cluster.ClusterDrawing;
import paxoslab.visualizer.cluster.Flight;
import paxoslab.visualizer.cluster.Moment;
import paxoslab.visualizer.cluster.Motion;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.view.widgets.CanvasPainter;

/** The animation from one slide to the next. It can be drawn at any size. */
sealed interface Transition permits DiagramTransition, Transition.OfCluster {
  /** The duration; 0 if nothing moves. */
  double seconds();

  Drawing draw(DrawingOptions frame, double second);

  /** Animates the cluster view between the events with these indexes. */
  record OfCluster(Timeline run, int from, int to) implements Transition {
    /** In seconds. A longer animation is sped up, so that the class doesn't wait. */
    private static final double LONGEST = 20;

    /** An arriving message stops short by this fraction of its path, so that it stays visible. */
    private static final double BEFORE_ARRIVAL = 0.1;

    /**
     * The moment at which a slide rests: the state right after an event, with the messages of that
     * step halfway, where their labels and their losses can be seen. If it sends none, the message
     * that it receives is just arriving.
     */
    static Moment rest(Timeline run, int index) {
      Motion motion = Motion.of(run);
      Moment exact = motion.atEvent(index);
      double micros = exact.micros();
      for (Flight flight : motion.flights(exact)) {
        if (flight.start() == exact.micros()) {
          micros = Math.max(micros, flight.start() + flight.crossing() / 2);
        }
      }
      if (micros == exact.micros()) {
        for (Flight flight : motion.flights(new Moment(micros - 1, exact.index()))) {
          boolean arrives =
              flight.arrow().isHeard()
                  && flight.arrow().end() >= run.firstOfStep(index)
                  && flight.arrow().end() <= index;
          if (arrives) {
            micros = flight.end() - flight.crossing() * BEFORE_ARRIVAL;
          }
        }
      }
      return new Moment(micros, exact.index());
    }

    @Override
    public double seconds() {
      return Math.min(LONGEST, length());
    }

    private double length() {
      return Motion.of(run).secondsAt(rest(run, to)) - Motion.of(run).secondsAt(rest(run, from));
    }

    @Override
    public Drawing draw(DrawingOptions frame, double second) {
      Motion motion = Motion.of(run);
      Moment at =
          motion.atSecond(motion.secondsAt(rest(run, from)) + length() * second / seconds());
      // Later events at the same virtual time would reveal an answer.
      Moment now = new Moment(at.micros(), Math.max(from, Math.min(at.index(), to)));
      return new ClusterDrawing(run, now, frame, CanvasPainter.measure()).slide();
    }
  }
}
