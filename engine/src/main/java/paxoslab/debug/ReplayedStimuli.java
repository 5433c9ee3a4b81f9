package paxoslab.debug;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjIntConsumer;
import paxoslab.host.Stimulus;
import paxoslab.recorder.NodeInput;
import paxoslab.sim.RecordedStimulus;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceDiff;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Location;

/**
 * The stimuli (messages, timers and calls) that each node received when the debugger replayed a
 * whole run. It labels them with the event ids of the original trace. Those can differ from the
 * replay's ids, because the student may have added or removed log statements since.
 */
final class ReplayedStimuli {
  /**
   * One stimulus of a node.
   *
   * @param event the stimulus's event; for a query by the test, the first event that it caused, or
   *     else the last one before it
   * @param events that event and the node's events that the stimulus caused
   * @param receivers the nodes to which it sent requests in response
   */
  record Received(NodeInput.Turn turn, int event, List<Integer> events, List<Integer> receivers) {
    boolean constructs() {
      return turn.stimulus() instanceof Stimulus.Created
          || turn.stimulus() instanceof Stimulus.Restart;
    }

    /**
     * Creates the stimulus that runs the {@linkplain NodeStep#TWIN_CHECK twin check} after this
     * one. That check is not part of the run, so the replay lacks it.
     */
    Received followingTwinCheck() {
      var check =
          new NodeInput.Turn(
              turn.nowMicros(), new Stimulus.CompareTwins(/* ifRestored= */ false), false);
      return new Received(check, NodeStep.TWIN_CHECK, List.of(NodeStep.TWIN_CHECK), List.of());
    }

    /** True if the test scripts the node from here on. */
    boolean beginsScript() {
      return turn.stimulus() instanceof Stimulus.Kill && events.isEmpty();
    }
  }

  /** A stimulus, and the id that the replay's next event had at that moment. */
  private record Arrival(RecordedStimulus stimulus, int nextEvent) {}

  /** Collects the stimuli of all nodes during a replay. */
  static final class Listener implements ObjIntConsumer<RecordedStimulus> {
    private final List<Arrival> arrivals = new ArrayList<>();

    @Override
    public void accept(RecordedStimulus stimulus, int nextEvent) {
      arrivals.add(new Arrival(stimulus, nextEvent));
    }
  }

  private static final int NONE = TraceEvent.NONE;

  private final List<Arrival> arrivals;

  /** The events of the replay. */
  private final List<TraceEvent> events;

  /** The ids of the replayed events that are stimuli, as opposed to a node's reactions. */
  private final Set<Integer> stimulusEvents = new HashSet<>();

  /** Maps a replayed event's id to the recorded id, or NONE. A new log line shifts the ids. */
  private final int[] recordedIds;

  /** The id of the first replayed event that the recorded run doesn't have. */
  private final int firstDivergentId;

  /** The first recorded event that the replay doesn't have; empty if it has all. */
  final Optional<Integer> divergence;

  /** True if a divergence is due to another version of the test or the simulator. */
  final boolean isOfOtherVersion;

  ReplayedStimuli(Trace recorded, Trace replayed, Listener listener) {
    this.isOfOtherVersion = VersionMismatch.explains(recorded, replayed);
    this.arrivals = listener.arrivals;
    this.events = replayed.events();
    arrivals.forEach(arrival -> stimulusEvents.add(arrival.stimulus.event()));
    Optional<TraceDiff.Difference> difference =
        TraceDiff.first(
                new Trace(replayed.header(), replayed.choices(), recorded.events(), List.of()),
                replayed)
            .filter(d -> d.part() == TraceDiff.Part.EVENT);
    this.divergence = difference.map(TraceDiff.Difference::leftId).filter(id -> id != NONE);
    this.firstDivergentId =
        difference
            .map(TraceDiff.Difference::rightId)
            .filter(id -> id != NONE)
            .orElse(Integer.MAX_VALUE);
    this.recordedIds = align(recorded.events(), events);
  }

  /** Pairs the events of both runs in order, and skips the log lines that only one of them has. */
  private static int[] align(List<TraceEvent> recorded, List<TraceEvent> replayed) {
    int[] ids = new int[replayed.size()];
    int next = 0;
    for (int i = 0; i < ids.length; i++) {
      boolean isLog = replayed.get(i) instanceof TraceEvent.Log;
      while (!isLog && next < recorded.size() && recorded.get(next) instanceof TraceEvent.Log) {
        next++;
      }
      boolean matches =
          next < recorded.size() && isLog == recorded.get(next) instanceof TraceEvent.Log;
      ids[i] = matches ? recorded.get(next++).id() : NONE;
    }
    return ids;
  }

  /** The stimuli of one node, up to the point where the replay diverges from the recorded run. */
  List<Received> receivedBy(int node) {
    List<Received> received = new ArrayList<>();
    for (int i = 0; i < arrivals.size(); i++) {
      RecordedStimulus stimulus = arrivals.get(i).stimulus;
      int first = arrivals.get(i).nextEvent;
      if (first > Math.min(firstDivergentId, events.size())) {
        break;
      } else if (stimulus.node() == node) {
        int until = i + 1 < arrivals.size() ? arrivals.get(i + 1).nextEvent : events.size();
        received.add(received(stimulus, first, Math.min(until, events.size())));
      }
    }
    return received;
  }

  /** Describes a stimulus, given the range of replayed events between it and the next stimulus. */
  private Received received(RecordedStimulus stimulus, int first, int until) {
    List<Integer> nodeEvents = new ArrayList<>();
    List<Integer> receivers = new ArrayList<>();
    // A run that fails in status, min or max ends without an event for the result.
    boolean recordsPolls = stimulus.event() == NONE && first == events.size();
    if (stimulus.event() != NONE) {
      nodeEvents.add(recordedIds[stimulus.event()]);
    }
    // A note means that the user redirected a request, so the node didn't choose its receiver.
    boolean redirected = false;
    for (TraceEvent event : events.subList(first, until)) {
      if (event.peer() == stimulus.node()
          && !stimulusEvents.contains(event.id())
          && event.at() != Location.Scripted.BY_TEST) {
        recordsPolls |= event instanceof TraceEvent.Result;
        redirected |= event instanceof TraceEvent.Note;
        if (event instanceof TraceEvent.Send send && !redirected) {
          receivers.add(send.to());
        }
        if (event.id() < firstDivergentId && recordedIds[event.id()] != NONE) {
          nodeEvents.add(recordedIds[event.id()]);
        }
      }
    }
    int event = NONE;
    if (!(stimulus.stimulus() instanceof Stimulus.Created)) {
      event = nodeEvents.isEmpty() ? lastBefore(first) : nodeEvents.getFirst();
    }
    return new Received(
        new NodeInput.Turn(stimulus.nowMicros(), stimulus.stimulus(), recordsPolls),
        event,
        List.copyOf(nodeEvents),
        receivers);
  }

  private int lastBefore(int id) {
    int before = id - 1;
    while (before >= 0 && recordedIds[before] == NONE) {
      before--;
    }
    return before < 0 ? NONE : recordedIds[before];
  }
}
