package paxoslab.visualizer.playback.narration;

import java.util.OptionalInt;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Operations;

/** Generates questions that ask the students in a lecture to predict the next event of a run. */
public record Quiz(Timeline timeline) {
  private static final int MAX_VALUE_LENGTH = 20;

  /** The index of the next event with a question, starting at {@code from} and wrapping around. */
  public OptionalInt next(int from) {
    IntStream onward = IntStream.range(0, timeline.size()).map(i -> (from + i) % timeline.size());
    return onward.filter(index -> !questionAt(index).isEmpty()).findFirst();
  }

  /** The question at an event; empty if the next event is obvious. */
  public String questionAt(int index) {
    int next = index + 1;
    if (next >= timeline.size()) {
      return "";
    }
    TraceEvent event = timeline.event(next);
    String peer = timeline.laneName(timeline.lane(next));
    if (event instanceof TraceEvent.Reply) {
      return "What will " + peer + " answer?";
    } else if (event instanceof TraceEvent.Result result && result.isChosen()) {
      return "What does %s report for instance %d now?".formatted(peer, result.seq());
    } else if (event instanceof TraceEvent.Result result
        && result.isStores()
        && result.op().equals("get")) {
      return "What does %s's %s return?"
          .formatted(
              peer,
              Operations.of(timeline)
                  .at(next)
                  .map(operation -> operation.text(MAX_VALUE_LENGTH))
                  .orElse("get"));
    } else if (event instanceof TraceEvent.Send) {
      // Once a peer's first send in a diagram column is shown, the others are obvious.
      boolean sends = timeline.event(index) instanceof TraceEvent.Send;
      boolean continuesBroadcast = sends && timeline.column(index) == timeline.column(next);
      return continuesBroadcast ? "" : "What will " + peer + " do now?";
    }
    return event instanceof TraceEvent.Drop ? "Does this message arrive?" : "";
  }
}
