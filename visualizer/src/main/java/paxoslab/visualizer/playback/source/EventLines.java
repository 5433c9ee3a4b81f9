package paxoslab.visualizer.playback.source;

import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.debug.Place;
import paxoslab.rules.Cause;
import paxoslab.rules.LabRules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;

/** The line that each event of a run comes from. */
public record EventLines(Timeline timeline) {

  /**
   * True if a finding names the line of the mistake, and not only one that ran then, as where a
   * server refuses for ever.
   */
  public boolean isBlamed(Finding finding) {
    // The line of a stall, or of an exception that a law explains, only shows the mistake.
    if (finding.rule().equals(finding.cause()) || finding.rule().equals(LabRules.PROGRESS.id())) {
      return false;
    }
    return finding.cause() != null
        || (finding.blamed().isEmpty() && of(finding) >= 0 && blamed(of(finding)).isPresent());
  }

  /**
   * The index of the event at which the line ran that a finding names. Without a line it is the
   * first mark of a finding that knows the cause, since a cause comes first.
   */
  public int of(Finding finding) {
    if (finding.blamed().isPresent()) {
      return timeline.indexOf(finding.blamed().orElseThrow().event());
    }
    Optional<Place> line = Place.of(finding.line());
    boolean causeOnly = line.isEmpty() && finding.cause() != null && !finding.marks().isEmpty();
    int at = causeOnly ? finding.marks().get(0) : finding.at();
    at = finding.origin().event() == TraceEvent.NONE ? at : finding.origin().event();
    // The same line may run again: after a law's deed, and after the answer that wasn't written.
    boolean before = Cause.UNWRITTEN.id().equals(finding.cause());
    int last = before ? finding.at() - 1 : finding.law() != null ? finding.at() : Integer.MAX_VALUE;
    for (int id : finding.evidence()) {
      Optional<Place> ran = timeline.run().event(id).flatMap(event -> Place.of(event.at()));
      at = ran.isPresent() && ran.equals(line) && id <= last ? id : at;
    }
    return timeline.indexOf(at);
  }

  /** The line that a finding names at an event, unless the event comes from it. */
  private Optional<Place> blamed(int index) {
    return timeline.trace().findings().stream()
        .filter(finding -> of(finding) == index)
        .flatMap(finding -> Place.of(finding.line()).stream())
        .filter(line -> !Place.of(timeline.event(index).at()).equals(Optional.of(line)))
        .reduce((earlier, later) -> later);
  }

  /**
   * The student's line at an event. What arrives has none: it is where the peer answers it, or else
   * where it was sent.
   */
  public Optional<Place> at(int index) {
    if (index < 0 || index >= timeline.size()) {
      return Optional.empty();
    }
    TraceEvent event = timeline.event(index);
    Stream<TraceEvent> effects =
        timeline.trace().events().stream().skip(index).filter(e -> e.cause() == event.id());
    return own(index)
        .or(() -> effects.flatMap(e -> Place.of(e.at()).stream()).findFirst())
        .or(() -> sent(event));
  }

  /**
   * The line that did what happens at an event, if one did. What a client gets comes from where a
   * server answered.
   */
  public Optional<Place> own(int index) {
    TraceEvent event = timeline.event(index);
    Optional<Place> own =
        event instanceof TraceEvent.Result result && result.isStores()
            ? timeline.run().event(event.cause()).flatMap(this::sent)
            : Place.of(event.at());
    return blamed(index).or(() -> own);
  }

  private Optional<Place> sent(TraceEvent event) {
    return timeline.run().event(event.send()).flatMap(sent -> Place.of(sent.at()));
  }
}
