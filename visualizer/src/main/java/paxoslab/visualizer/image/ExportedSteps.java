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
 * The steps that a page or a GIF has room for.
 *
 * @param leftOut a notice on which are shown; empty if all in the range are
 */
record ExportedSteps(Steps steps, List<Integer> numbers, Optional<String> leftOut) {
  /** Of too many steps in the range, keeps those around the chosen event, or else the first. */
  static ExportedSteps of(
      Timeline run, RunSources code, SnapshotOptions options, int most, String what) {
    Steps steps = Steps.of(run, LectureStops.of(run), code);
    Excerpt range = options.range().excerpt(run, run.size(), options.at(), what);
    // A range asks for all that happens in it, which a story may skip.
    if (range.end() - range.first() < run.size()
        && (!steps.isLecture() || within(range, steps).isEmpty())) {
      steps = Steps.all(run, code);
    }
    List<Integer> numbers = within(range, steps);
    if (numbers.size() <= most) {
      return new ExportedSteps(steps, numbers, Optional.empty());
    }
    int focus = steps.following(options.range().excerpt(run, 1, options.at(), what).focus());
    int before = (int) numbers.stream().filter(number -> number < focus).count();
    int first = Math.max(0, Math.min(before - most / 2, numbers.size() - most));
    String notice =
        String.format(
            Locale.ROOT,
            "steps %,d to %,d of %,d are shown: %s takes %,d; --from and --until choose others",
            first + 1,
            first + most,
            numbers.size(),
            what,
            most);
    return new ExportedSteps(steps, numbers.subList(first, first + most), Optional.of(notice));
  }

  private static List<Integer> within(Excerpt range, Steps steps) {
    return IntStream.range(0, steps.size())
        .filter(number -> range.first() <= steps.index(number) && steps.index(number) < range.end())
        .boxed()
        .toList();
  }
}
