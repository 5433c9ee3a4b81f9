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

  /** When an excerpt is truncated, the fraction of it that follows the focus event. */
  private static final double FRACTION_AFTER_FOCUS = 0.1;

  /**
   * Selects the events of this range for an export with a size limit. If there are too many, it
   * keeps those around the focus event, with as much of a violation's proof as fits.
   *
   * @param most the maximum number of events
   * @param at the id of the focus event; {@link TraceEvent#NONE} for the range's first violation
   *     or, without one, its start (its end if that was given)
   * @param what the export's name for the truncation notice, such as {@code a page}
   * @throws IllegalArgumentException if the range is empty
   */
  Excerpt excerpt(Timeline timeline, int most, int at, String what) {
    int first = from == TraceEvent.NONE ? 0 : timeline.run().atOrBefore(from - 1) + 1;
    int end = until == TraceEvent.NONE ? timeline.size() : timeline.run().atOrBefore(until) + 1;
    if (first >= end) {
      String asked =
          "from " + idOrDefault(from, "the first") + " until " + idOrDefault(until, "the last");
      String all = timeline.event(0).id() + " to " + timeline.event(timeline.size() - 1).id();
      throw new IllegalArgumentException("no event is " + asked + "; events are " + all);
    }
    if (end - first <= most) {
      return new Excerpt(first, end, first, Optional.empty());
    }
    Place place = place(timeline, first, end, at);
    // Centre the focus. If it is too long, keep its end and a little of what follows.
    int spare = most - (place.last - place.first + 1);
    int centred = place.first - spare / 2;
    int cut = place.last + 1 + (int) (most * FRACTION_AFTER_FOCUS) - most;
    int begin = Math.max(first, Math.min(spare >= 0 ? centred : cut, end - most));
    String ids = timeline.event(begin).id() + " to " + timeline.event(begin + most - 1).id();
    String form = "events %s of %,d are shown, %s: %s takes %,d; --from and --until choose others";
    String note = String.format(Locale.ROOT, form, ids, timeline.size(), place.why, what, most);
    return new Excerpt(begin, begin + most, place.last, Optional.of(note));
  }

  /** The index range that an excerpt should show, and the reason for choosing it. */
  private record Place(int first, int last, String why) {}

  private Place place(Timeline timeline, int first, int end, int at) {
    Optional<Finding> finding =
        Stream.concat(
                Findings.main(timeline.trace()).stream(), timeline.trace().findings().stream())
            .filter(f -> at == TraceEvent.NONE || f.at() == at)
            .filter(f -> shows(timeline, f) >= first && shows(timeline, f) < end)
            .findFirst();
    if (finding.isPresent()) {
      int last = shows(timeline, finding.get());
      String why = "around the violation at event " + timeline.event(last).id();
      IntStream proof = finding.get().evidence().stream().mapToInt(timeline::indexOf);
      return new Place(proof.filter(i -> i >= 0).reduce(last, Math::min), last, why);
    }
    int asked = at == TraceEvent.NONE ? -1 : timeline.indexAtOrBefore(at);
    if (asked >= first && asked < end) {
      return new Place(asked, asked, "around event " + at);
    }
    boolean atEnd = until != TraceEvent.NONE;
    return atEnd ? new Place(end - 1, end - 1, "the last") : new Place(first, first, "the first");
  }

  /**
   * The index of the event at which a violation occurs. A missed deadline is detected at the end of
   * the run, but the end doesn't show its cause.
   */
  private static int shows(Timeline timeline, Finding finding) {
    int at = timeline.indexOf(finding.at());
    return at >= 0 ? at : timeline.indexOf(finding);
  }

  private static String idOrDefault(int id, String none) {
    return id == TraceEvent.NONE ? none : String.valueOf(id);
  }

  /**
   * The exported events of a run.
   *
   * @param first the first index, inclusive
   * @param end the last index, exclusive
   * @param focus the index of the event that the excerpt is built around
   * @param leftOut a notice on which events are shown and why; empty if nothing was truncated
   */
  record Excerpt(int first, int end, int focus, Optional<String> leftOut) {
    List<Integer> indexes() {
      return IntStream.range(first, end).boxed().toList();
    }
  }
}
