package paxoslab.visualizer.steps;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Gap;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.StateTable;

/**
 * Finds the gaps to mark while a violation is revealed. Its diagram has only the messages that
 * prove it, so others may change the state beside the lanes.
 *
 * @param instance the Paxos instance that the state table shows, or -1
 */
record StoryGaps(Timeline run, BitSet drawnEvents, List<Arrow> arrows, int instance) {
  /** The omitted retries so far, and a gap for the unexplained changes since the previous step. */
  List<Gap> between(int previous, int last) {
    if (ShardHistory.of(run).isPresent()) {
      return List.of(); // A diagram of shards has neither messages nor a state table.
    }
    Map<Integer, Gap> gaps = new TreeMap<>();
    for (Gap gap : Gap.ofRetries(drawnEvents, run)) {
      if (gap.after() <= last) {
        gaps.put(gap.after(), gap);
      }
    }
    BitSet tableChanges = ServerTable.of(run).changes();
    StateTable table = Protocol.of(run).stateTable(instance, last);
    List<Integer> omittedLanes = EventSelection.of(run).idleServers(drawnEvents);
    int firstCause = last + 1;
    int lastCause = -1;
    for (int index = previous + 1; index <= last; index++) {
      if (!omittedLanes.contains(run.lane(index))
          && (tableChanges.get(index) || changesPaxosState(table, index))
          && !hasDrawnCause(index)) {
        firstCause = Math.min(firstCause, Math.max(previous + 1, Origins.stimulus(run, index)));
        lastCause = index;
      }
    }
    int after = lastCause < 0 ? -1 : drawnEvents.nextSetBit(lastCause);
    if (after >= 0) {
      int before = drawnEvents.previousSetBit(firstCause - 1);
      int count = countUndrawn(before, after);
      if (count > 0) {
        gaps.putIfAbsent(after, new Gap(before, after, Map.of(Gap.Unit.MESSAGE, count)));
      }
    }
    return List.copyOf(gaps.values());
  }

  private boolean changesPaxosState(StateTable table, int index) {
    TraceEvent event = run.event(index);
    if (run.isPaxosAlone()
        && event instanceof TraceEvent.Result result
        && result.op().equals("min")) {
      return result.number() > Math.max(0, ForgettingTracker.of(run).min(index - 1, result.peer()));
    }
    return run.isPaxos()
        && (event instanceof TraceEvent.Reply || event instanceof TraceEvent.Result)
        && !run.isClient(event.peer())
        && IntStream.range(0, table.headings().size())
            .anyMatch(column -> table.changes(index, event.peer(), column));
  }

  /** A drawn broadcast also explains its sender's own vote. */
  private boolean hasDrawnCause(int index) {
    return drawnEvents.get(index)
        || drawnEvents.get(Origins.stimulus(run, index))
        || arrows.stream()
            .anyMatch(
                arrow ->
                    arrow.from() == run.lane(index)
                        && Objects.equals(
                            run.carries(arrow.start()), run.matter().requestMessage(index)));
  }

  /** Counts the undrawn messages that leave or end between two events. */
  private int countUndrawn(int before, int after) {
    return (int)
        run.arrows().crossing(before + 1, after - 1).stream()
            .filter(
                arrow -> (arrow.start() > before || arrow.end() < after) && !arrows.contains(arrow))
            .count();
  }
}
