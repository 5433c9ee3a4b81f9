package paxoslab.visualizer.steps;

import java.util.List;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.Slide;

/** The first step of a passing run, which shows the whole run. */
final class OverviewStep {
  private OverviewStep() {}

  static Step of(Timeline run) {
    return new Step(
        0, 0, List.of(), Slide.of(new Captions(run).at(0)), Content.Run.WHOLE, /* code= */ null);
  }
}
