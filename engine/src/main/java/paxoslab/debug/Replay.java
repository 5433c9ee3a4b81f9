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

/**
 * Collects the stimuli that each node received in a replay, and maps them to the event ids of the
 * recorded run.
 */
final class Replay {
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

    /** Creates a stimulus for the twin check, which is not part of the run and so of no replay. */
    Received thenTwinCheck() {
      var check = new NodeInput.Turn(turn.nowMicros(), new Stimulus.CompareTwins(false), false);
      return new Received(check, Step.TWIN_CHECK, List.of(Step.TWIN_CHECK), List.of());
    }

    /** True if the test scripts the node from here on. */
    boolean beginsScript() {
      return turn.stimulus() instanceof Stimulus.Kill && events.isEmpty();
    }
  }

  /** Collects the stimuli of a replay, each with the id of the next event at that moment. */
  static final class Listener implements ObjIntConsumer<RecordedStimulus> {
    private final List<RecordedStimulus> heard = new ArrayList<>();
    private final List<Integer> nextEvents = new ArrayList<>();

    @Override
    public void accept(RecordedStimulus one, int nextEvent) {
      heard.add(one);
      nextEvents.add(nextEvent);
    }
  }

  private static final int NONE = TraceEvent.NONE;

  private final Listener stimuli;
  private final List<TraceEvent> events;
  private final Set<Integer> triggers = new HashSet<>();

  /** Maps a replayed event's id to the recorded id, or NONE. A new log line shifts the ids. */
  private final int[] recordedIds;

  /** The id of the first replayed event that the recorded run doesn't have. */
  private final int end;

  /** The first recorded event that the replay doesn't have; empty if it has all. */
  final Optional<Integer> divergence;

  /** True if a divergence isn't the code's doing. */
  final boolean isOfOtherVersion;

  Replay(Trace recorded, Trace again, Listener stimuli) {
    this.isOfOtherVersion = OtherVersion.explains(recorded, again);
    this.stimuli = stimuli;
    this.events = again.events();
    stimuli.heard.forEach(heard -> triggers.add(heard.event()));
    Optional<TraceDiff.Difference> difference =
        TraceDiff.first(
                new Trace(again.header(), again.choices(), recorded.events(), List.of()), again)
            .filter(d -> d.part() == TraceDiff.Part.EVENT);
    this.divergence = difference.map(TraceDiff.Difference::leftId).filter(id -> id != NONE);
    this.end =
        difference
            .map(TraceDiff.Difference::rightId)
            .filter(id -> id != NONE)
            .orElse(Integer.MAX_VALUE);
    this.recordedIds = align(recorded.events(), events);
  }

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
  List<Received> of(int node) {
    List<Received> received = new ArrayList<>();
    for (int i = 0; i < stimuli.heard.size(); i++) {
      RecordedStimulus heard = stimuli.heard.get(i);
      int first = stimuli.nextEvents.get(i);
      if (first > Math.min(end, events.size())) {
        break;
      } else if (heard.node() == node) {
        int until = i + 1 < stimuli.heard.size() ? stimuli.nextEvents.get(i + 1) : events.size();
        received.add(received(heard, first, Math.min(until, events.size())));
      }
    }
    return received;
  }

  private Received received(RecordedStimulus heard, int first, int until) {
    List<Integer> own = new ArrayList<>();
    List<Integer> receivers = new ArrayList<>();
    // A run that fails in status, min or max ends without an event for the result.
    boolean answers = heard.event() == NONE && first == events.size();
    if (heard.event() != NONE) {
      own.add(recordedIds[heard.event()]);
    }
    // After a note, the user has redirected the request, so its receiver proves nothing.
    boolean redirected = false;
    for (TraceEvent event : events.subList(first, until)) {
      if (event.peer() == heard.node()
          && !triggers.contains(event.id())
          && !TraceEvent.PLAYED.equals(event.at())) {
        answers |= event instanceof TraceEvent.Result;
        redirected |= event instanceof TraceEvent.Note;
        if (event instanceof TraceEvent.Send send && !redirected) {
          receivers.add(send.to());
        }
        if (event.id() < end && recordedIds[event.id()] != NONE) {
          own.add(recordedIds[event.id()]);
        }
      }
    }
    int event = NONE;
    if (!(heard.stimulus() instanceof Stimulus.Created)) {
      event = own.isEmpty() ? lastBefore(first) : own.get(0);
    }
    return new Received(
        new NodeInput.Turn(heard.nowMicros(), heard.stimulus(), answers),
        event,
        List.copyOf(own),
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
