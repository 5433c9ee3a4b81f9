package paxoslab.visualizer.drawing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debugger;
import paxoslab.debug.Recording;
import paxoslab.visualizer.playback.Timeline;

/**
 * Compares what the visualizer infers from a trace with the servers' real fields, at the end of
 * every instant at which a server acts.
 *
 * <p>A correct server must be shown as it is, or as unknown. A buggy one may change its fields
 * silently, so it need only hold, or itself have stated, whatever it is shown with.
 */
abstract class FieldAudit {

  final Timeline run;
  final boolean isCorrect;
  final ServerStatements statements;

  /** The first example of each kind of mismatch. */
  private final Map<String, String> mismatches = new LinkedHashMap<>();

  private int comparisons;

  FieldAudit(Timeline run, boolean isCorrect) {
    this.run = run;
    this.isCorrect = isCorrect;
    this.statements = new ServerStatements(run);
  }

  /** Compares one server's state after an event. Each server's events come in order. */
  abstract void compare(int index, int lane, RealFields fields);

  /** Compares what depends on the history of several servers. */
  abstract void compareVotes(Map<Integer, Recording> recordings);

  final void compareAll(Debugger debugger) throws DebugException {
    Map<Integer, Recording> recordings = new LinkedHashMap<>();
    for (int lane : run.peerLanes()) {
      Recording recording = debugger.record(lane);
      recordings.put(lane, recording);
      int[] events = run.where(event -> event.peer() == lane).stream().toArray();
      for (int i = 0; i < events.length; i++) {
        int index = events[i];
        // A violation ends the trace in the middle of a step.
        boolean endsInstant =
            run.time(i + 1 < events.length ? events[i + 1] : run.size() - 1) > run.time(index);
        if (endsInstant && recording.covers(index) && !run.faultsAfter(index).isDown(lane)) {
          compare(index, lane, new RealFields(recording.fields(index)));
        }
      }
    }
    compareVotes(recordings);
  }

  final List<String> mismatches() {
    return List.copyOf(mismatches.values());
  }

  /** True if the run is of a seeded bug, whose own statement explains what is shown. */
  final boolean isBelieved(boolean isStated) {
    return !isCorrect && isStated;
  }

  final int comparisons() {
    return comparisons;
  }

  final void require(boolean holds, String kind, int index, int lane, Object shown, Object real) {
    comparisons++;
    if (!holds) {
      mismatches.putIfAbsent(
          kind,
          "%s, seed %d, %s: %s after event %d shows %s, but has %s"
              .formatted(
                  run.title(),
                  run.trace().header().seed(),
                  kind,
                  run.laneName(lane),
                  index,
                  shown,
                  real));
    }
  }
}
