package paxoslab.visualizer.image;

import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import paxoslab.visualizer.image.EventRange.Excerpt;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.steps.Steps;

/**
 * The steps of a replay that fit into an exported page or GIF. A step is what one key press shows.
 *
 * @param steps all steps of the replay
 * @param numbers the numbers of the steps to export
 * @param omission tells the file's readers which steps of the requested range don't fit
 */
record ExportedSteps(Steps steps, List<Integer> numbers, Optional<String> omission) {
  /** The omission, with advice for the user who exports. */
  Optional<String> truncationNotice() {
    return omission.map(text -> text + ". " + EventRange.RANGE_ADVICE);
  }

  /**
   * Selects the steps in the options' range. If there are too many, it keeps those around the focus
   * event that {@link EventRange#excerpt} chooses.
   *
   * @param preferred the steps to export unless the options name a range
   * @param exportName names the export in the notice, such as {@code a page}
   */
  static ExportedSteps select(
      Steps preferred,
      Timeline run,
      RunSources code,
      SnapshotOptions options,
      int maxSteps,
      String exportName) {
    Steps steps = preferred;
    Excerpt range = options.range().excerpt(run, run.size(), options.at());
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
    int focus = steps.firstStepFrom(options.range().excerpt(run, 1, options.at()).focus());
    int stepsBeforeFocus = (int) numbers.stream().filter(number -> number < focus).count();
    int first = Math.max(0, Math.min(stepsBeforeFocus - maxSteps / 2, numbers.size() - maxSteps));
    List<Integer> kept = new ArrayList<>(numbers.subList(first, first + maxSteps));
    List<Integer> before = numbers.subList(0, first);
    if (first > 0 && steps.get(numbers.getFirst()).isOverview()) {
      kept.set(0, numbers.getFirst());
      before = numbers.subList(1, first + 1);
    }
    StringJoiner omitted = new StringJoiner(" and ");
    for (List<Integer> part : List.of(before, numbers.subList(first + maxSteps, numbers.size()))) {
      if (!part.isEmpty()) {
        omitted.add(describe(part, steps, run));
      }
    }
    String notice =
        String.format(
            Locale.ROOT,
            "%s are left out, because %s holds at most %,d steps",
            omitted,
            exportName,
            maxSteps);
    return new ExportedSteps(steps, kept, Optional.of(notice));
  }

  /** Such as {@code steps 301 to 950 (within instances 40 to 99, events 2210 to 7000)}. */
  private static String describe(List<Integer> numbers, Steps steps, Timeline run) {
    IntSummaryStatistics instances =
        numbers.stream()
            .mapToInt(steps::instance)
            .filter(instance -> instance >= 0)
            .summaryStatistics();
    IntSummaryStatistics events = numbers.stream().mapToInt(steps::index).summaryStatistics();
    String subject =
        (instances.getCount() == 0 ? "" : range("instance", instances) + ", ")
            + range("event", events);
    return String.format(
        Locale.ROOT,
        "steps %,d to %,d (within %s)",
        numbers.getFirst() + 1,
        numbers.getLast() + 1,
        subject);
  }

  private static String range(String noun, IntSummaryStatistics numbers) {
    return numbers.getMin() == numbers.getMax()
        ? noun + " " + numbers.getMin()
        : noun + "s " + numbers.getMin() + " to " + numbers.getMax();
  }

  private static List<Integer> stepsWithin(Excerpt range, Steps steps) {
    return IntStream.range(0, steps.size())
        .filter(number -> range.first() <= steps.index(number) && steps.index(number) < range.end())
        .boxed()
        .toList();
  }
}
