package paxoslab.visualizer.steps;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Function;
import paxoslab.visualizer.chapters.RunChapters;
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
      return new Step(0, 0, List.of(), Slide.of(new Captions(run).at(0)), Content.Run.WHOLE);
    }
    Slide summary = Slide.of(RunOverview.of(run.folded()).summary());
    return new Step(0, 0, List.of(), summary, Content.Run.OVERVIEW);
  }

  /** Moves a cursor to a part of the overview. */
  public static void open(OverviewTarget target, StepCursor cursor, Timeline run) {
    links(cursor.steps(), run)
        .apply(target)
        .ifPresentOrElse(cursor::goTo, () -> cursor.goToEvent(target.index()));
  }

  /**
   * Maps each part of the overview to the number of the step that shows it. The result is empty for
   * an item that has no step, such as an omitted retry, and is shown as a single event.
   */
  public static Function<OverviewTarget, OptionalInt> links(Steps steps, Timeline run) {
    Map<Integer, Integer> stepByInstance = new HashMap<>();
    steps.instances().forEach((number, instance) -> stepByInstance.put(instance, number));

    return target -> {
      if (target.kind() == OverviewTarget.Kind.CHAPTER) {
        return steps.firstStepOf(RunChapters.of(run).containing(target.index()).orElseThrow());
      }
      Integer first = stepByInstance.get(target.instance());
      int next = first == null ? steps.firstStepFrom(target.index()) : first;
      int number = Math.min(Math.max(1, next), steps.size() - 1);
      // What holds from the start has no event of its own.
      boolean needsEvent = target.kind() == OverviewTarget.Kind.ITEM && target.index() > 0;
      return !needsEvent || shows(steps.get(number), target.index(), run)
          ? OptionalInt.of(number)
          : OptionalInt.empty();
    };
  }

  private static boolean shows(Step step, int index, Timeline run) {
    return step.index() == index
        || (step.events().contains(index)
            && run.time(step.index()) - run.time(index) < MessageActions.LATE_MICROS);
  }
}
