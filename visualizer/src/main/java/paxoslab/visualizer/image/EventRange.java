package paxoslab.visualizer.image;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;

/**
 * A range of consecutive events in a run.
 *
 * @param from the id of the first event; {@link TraceEvent#NONE} for the run's first
 * @param until the id of the last event; {@link TraceEvent#NONE} for the run's last
 */
public record EventRange(int from, int until) {
  public static final EventRange ALL = new EventRange(TraceEvent.NONE, TraceEvent.NONE);

  static final String RANGE_ADVICE = "Use --from and --until for others.";

  /** When an excerpt is truncated, the fraction of it that follows the focus event. */
  private static final double FRACTION_AFTER_FOCUS = 0.1;

  /**
   * Selects the events of this range for an export with a size limit. If there are too many, it
   * keeps those around the focus event, with as much of a violation's proof as fits.
   *
   * @param maxEvents the maximum number of events
   * @param focusId the id of the focus event; {@link TraceEvent#NONE} for the range's first
   *     violation or, without one, its start (its end if that was given)
   * @throws IllegalArgumentException if the range is empty
   */
  Excerpt excerpt(Timeline timeline, int maxEvents, int focusId) {
    int first = Math.max(0, from);
    int end = until == TraceEvent.NONE ? timeline.size() : Math.min(until, timeline.size() - 1) + 1;
    if (first >= end) {
      String requested =
          "from " + idOrDefault(from, "the first") + " until " + idOrDefault(until, "the last");
      String available = "0 to " + (timeline.size() - 1);
      throw new IllegalArgumentException("no event is " + requested + "; events are " + available);
    }
    if (end - first <= maxEvents) {
      return new Excerpt(first, end, first, Optional.empty());
    }
    Focus focus = chooseFocus(timeline, first, end, focusId);
    // Centre the focus. If it is too long, keep its end and a little of what follows.
    int spare = maxEvents - (focus.last - focus.first + 1);
    int centredStart = focus.first - spare / 2;
    int startKeepingEnd = focus.last + 1 + (int) (maxEvents * FRACTION_AFTER_FOCUS) - maxEvents;
    int begin =
        Math.max(first, Math.min(spare >= 0 ? centredStart : startKeepingEnd, end - maxEvents));
    String ids = begin + " to " + (begin + maxEvents - 1);
    String description =
        String.format(Locale.ROOT, "events %s of %,d%s", ids, timeline.size(), focus.why);
    return new Excerpt(begin, begin + maxEvents, focus.last, Optional.of(description));
  }

  /** The range of events that an excerpt should show, and any remark on it for the notice. */
  private record Focus(int first, int last, String why) {}

  private Focus chooseFocus(Timeline timeline, int first, int end, int focusId) {
    Optional<Finding> finding =
        Stream.concat(
                Findings.mainViolation(timeline.trace()).stream(),
                timeline.trace().findings().stream())
            .filter(candidate -> focusId == TraceEvent.NONE || candidate.at() == focusId)
            .filter(candidate ->
                violationEvent(timeline, candidate) >= first
                    && violationEvent(timeline, candidate) < end)
            .findFirst();
    if (finding.isPresent()) {
      int last = violationEvent(timeline, finding.get());
      String why = ", around the violation at event " + last;
      int proofStart =
          finding.get().evidence().stream().filter(timeline::has).reduce(last, Math::min);
      return new Focus(proofStart, last, why);
    }
    int focus = Math.min(focusId, timeline.size() - 1);
    if (focus >= first && focus < end) {
      return new Focus(focus, focus, ", around event " + focusId);
    }
    boolean atEnd = until != TraceEvent.NONE;
    return atEnd ? new Focus(end - 1, end - 1, "") : new Focus(first, first, "");
  }

  /**
   * The event that a violation refers to, or else the event at which it was detected. The former is
   * preferred, because a missed deadline is detected at the end of the run, far from its cause.
   */
  private static int violationEvent(Timeline timeline, Finding finding) {
    return timeline.has(finding.at()) ? finding.at() : timeline.eventOf(finding);
  }

  private static String idOrDefault(int id, String fallback) {
    return id == TraceEvent.NONE ? fallback : String.valueOf(id);
  }

  /**
   * The exported events of a run.
   *
   * @param first the first index, inclusive
   * @param end the last index, exclusive
   * @param focus the index of the event that the excerpt is built around
   * @param truncatedTo names the events that fit; empty if all of the range fit
   */
  record Excerpt(int first, int end, int focus, Optional<String> truncatedTo) {
    /** Tells the user who exports which events fit, after a start such as "the page has". */
    Optional<String> truncationNotice(String start) {
      return truncatedTo.map(events -> start + " only " + events + ". " + RANGE_ADVICE);
    }

    /** Tells the file's readers which events it has, if some didn't fit. */
    Optional<String> omission() {
      return truncatedTo.map(
          _ -> "Single events outside %d to %d are left out.".formatted(first, end - 1));
    }

    List<Integer> indexes() {
      return IntStream.range(first, end).boxed().toList();
    }
  }
}
