package paxoslab.visualizer.view;

import paxoslab.visualizer.cluster.RingSlide;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.TextMeasure;

/** The animation from one slide to the next. It can be drawn at any size. */
sealed interface Transition permits DiagramTransition, Transition.OfCluster {
  /** The duration; 0 if nothing moves. */
  double seconds();

  Drawing draw(DrawingOptions frame, double second);

  /** Animates the ring of servers from the event with index {@code from} up to a slide. */
  record OfCluster(RingSlide slide, int from, TextMeasure measure) implements Transition {
    @Override
    public double seconds() {
      return slide.secondsFrom(from);
    }

    @Override
    public Drawing draw(DrawingOptions frame, double second) {
      return slide.drawAnimationFrame(frame, measure, from, second);
    }
  }
}
