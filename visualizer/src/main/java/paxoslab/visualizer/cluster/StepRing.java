package paxoslab.visualizer.cluster;

import java.util.List;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.steps.Step;

/** Draws the steps that show the ring instead of the lanes: chapters, and annotated moments. */
public final class StepRing {
  private StepRing() {}

  /** Draws a content that {@linkplain Content#isRing is a ring}, after an event. */
  public static Drawing draw(
      Timeline run, int index, Content content, DrawingOptions frame, TextMeasure measure) {
    if (!(content instanceof Content.Ring ring)) {
      return ChapterSlide.at(run, index).draw(frame, measure);
    }
    ClusterDrawing drawing =
        new ClusterDrawing(run, new PlaybackMoment(ring.micros(), index), frame, measure);
    drawing.showStep(new Step(index, index, List.of(), Slide.of(""), ring));
    if (ring.asks()) {
      drawing.keepQuestionOpen();
    }
    return drawing.drawWithoutCaption(ClusterDrawing.Overlay.of(/* violation= */ null));
  }
}
