package paxoslab.visualizer.steps;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.overview.OverviewTarget;
import paxoslab.visualizer.overview.RunOverview;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.Slide;

/** The first step of a whole run, which shows all of it and leads to the other steps. */
public final class OverviewStep {
  private OverviewStep() {}

  static Step of(Timeline run) {
    if (run.size() == 0) {
      return new Step(
          0, 0, List.of(), Slide.of(new Captions(run).at(0)), Content.Run.WHOLE, /* code= */ null);
    }
    return new Step(
        0,
        0,
        List.of(),
        Slide.of(RunOverview.of(run).summary()),
        Content.Run.OVERVIEW,
        /* code= */ null);
  }

  /** Maps each part of the overview to the number of the step at which its replay begins. */
  public static ToIntFunction<OverviewTarget> links(Steps steps) {
    Map<Integer, Integer> stepByInstance = new HashMap<>();
    steps.instances().forEach((number, instance) -> stepByInstance.put(instance, number));

    return target -> {
      Integer first = stepByInstance.get(target.instance());
      int number = first == null ? steps.firstStepFrom(target.index()) : first;
      return Math.min(Math.max(1, number), steps.size() - 1);
    };
  }
}
