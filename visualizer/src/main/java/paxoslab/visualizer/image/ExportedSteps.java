package paxoslab.visualizer.image;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import paxoslab.visualizer.image.EventRange.Excerpt;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.steps.Steps;

/**
 * The steps of a replay that fit into an exported page or GIF. A step is what one key press shows.
 *
 * @param steps all steps of the replay
 * @param numbers the numbers of the steps to export
 * @param truncationNotice a notice for the user if some steps in the requested range don't fit
 */
record ExportedSteps(Steps steps, List<Integer> numbers, Optional<String> truncationNotice) {
  /**
   * Selects the steps in the options' range. If there are too many, it keeps those around the focus
   * event that {@link EventRange#excerpt} chooses.
   *
   * @param exportName names the export in the notice, such as {@code a page}
   */
  static ExportedSteps select(
      Timeline run, RunSources code, SnapshotOptions options, int maxSteps, String exportName) {
    Steps steps = Steps.of(run, LectureStops.of(run), code);
    Excerpt range = options.range().excerpt(run, run.size(), options.at(), exportName);
    // The default steps may skip events, but a user who gives a range wants everything in it.
    // A lecture keeps its slides, unless the range contains none.
    if (range.end() - range.first() < run.size()
        && (!steps.isLecture() || stepsWithin(range, steps).isEmpty())) {
      steps = Steps.all(run, code);
    }
    List<Integer> numbers = stepsWithin(range, steps);
    if (numbers.size() <= maxSteps) {
      return new ExportedSteps(steps, numbers, Optional.empty());
    }
    int focus =
        steps.firstStepFrom(options.range().excerpt(run, 1, options.at(), exportName).focus());
    int stepsBeforeFocus = (int) numbers.stream().filter(number -> number < focus).count();
    int first = Math.max(0, Math.min(stepsBeforeFocus - maxSteps / 2, numbers.size() - maxSteps));
    String notice =
        String.format(
            Locale.ROOT,
            "steps %,d to %,d of %,d are shown: %s takes %,d; --from and --until choose others",
            first + 1,
            first + maxSteps,
            numbers.size(),
            exportName,
            maxSteps);
    return new ExportedSteps(steps, numbers.subList(first, first + maxSteps), Optional.of(notice));
  }

  private static List<Integer> stepsWithin(Excerpt range, Steps steps) {
    return IntStream.range(0, steps.size())
        .filter(number -> range.first() <= steps.index(number) && steps.index(number) < range.end())
        .boxed()
        .toList();
  }
}
