package paxoslab.visualizer.playback.ballots;

import java.util.Optional;
import java.util.stream.IntStream;
import paxoslab.api.ChooseArgs;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;

/**
 * Evidence that a peer knows an instance's decision: it reports, receives or announces it. Traces
 * record status results only for instances that the peer was asked to start.
 *
 * @param lane the peer
 * @param value the chosen value
 */
public record LearnedDecision(int lane, int instance, Object value) {
  /** The decision that an event shows its peer to know, whether or not it is new. */
  public static Optional<LearnedDecision> at(Timeline timeline, int index) {
    TraceEvent event = timeline.event(index);
    if (event instanceof TraceEvent.StatusIs result
        && result.isChosen()
        && result.value() != null) {
      return Optional.of(new LearnedDecision(result.peer(), result.seq(), result.value()));
    }
    boolean isMessage = event instanceof TraceEvent.Send || event instanceof TraceEvent.Deliver;
    return isMessage && timeline.matter().requestMessage(index) instanceof ChooseArgs choose
        ? Optional.of(new LearnedDecision(event.peer(), choose.seq(), choose.v()))
        : Optional.empty();
  }

  /**
   * The index at which the peer first reports the decision, because its server can't know it
   * earlier; {@code index} if it never does.
   */
  public int firstReportIndex(Timeline timeline, int index) {
    IntStream later = IntStream.range(index, timeline.size());
    IntStream results = later.filter(i -> timeline.event(i) instanceof TraceEvent.Result);
    return results.filter(i -> at(timeline, i).equals(Optional.of(this))).findFirst().orElse(index);
  }
}
