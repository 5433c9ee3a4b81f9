package paxoslab.visualizer.cluster;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.MessageLabel.Kind;

/**
 * Finds the messages that carry no new information: heartbeats, periodic repetitions, and their
 * replies.
 */
final class RoutineMessages {
  private static final Set<Kind> ALWAYS_ROUTINE = Set.of(Kind.HEARTBEAT, Kind.DONE, Kind.ACK);

  private final Timeline run;

  /** The last message for each sender, receiver and kind of message. */
  private final Map<List<Object>, Previous> previousByLink = new HashMap<>();

  // The event indexes of the sends classified so far.
  private final BitSet routineSends = new BitSet();
  private final BitSet heartbeatSends = new BitSet();

  private record Previous(String label, boolean arrived) {}

  RoutineMessages(Timeline run) {
    this.run = run;
  }

  /** Returns true if the next message is routine. Call it for all messages, in send order. */
  boolean classifyNext(Arrow arrow) {
    MessageLabel label = MessageLabel.of(arrow, run);
    List<Object> link = List.of(arrow.from(), arrow.to(), arrow.kind(), label.kind());
    Previous previous = previousByLink.put(link, new Previous(label.text(), arrow.isHeard()));
    // The first retry that arrives is new to its receiver.
    boolean repeats =
        previous != null
            && previous.label().equals(label.text())
            && (previous.arrived() || !arrow.isHeard());
    boolean redundant;
    if (arrow.kind() == Arrow.Kind.REQUEST) {
      redundant = repeats && isPeriodic(arrow);
    } else {
      int request = Math.max(0, run.matter().requestIndex(arrow.start()));
      redundant =
          !arrow.rejected()
              && (heartbeatSends.get(request) || (repeats && routineSends.get(request)));
    }
    heartbeatSends.set(arrow.start(), label.kind() == Kind.HEARTBEAT);
    routineSends.set(arrow.start(), redundant || ALWAYS_ROUTINE.contains(label.kind()));
    return routineSends.get(arrow.start());
  }

  private boolean isPeriodic(Arrow request) {
    return Origins.timerTrigger(run, request.start()) >= 0 && !request.isOfClient(run);
  }
}
