package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.visualizer.drawing.layout.Gap;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.Attempt;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.selection.ProofRetries;
import paxoslab.visualizer.playback.state.ShardHistory;

/**
 * Finds the gaps to mark while a violation is revealed, because its diagram has only the messages
 * that prove it. Every other message from or to a drawn node counts once: where it arrives or is
 * lost or, if that is after the diagram's end, where it leaves.
 */
record StoryGaps(Timeline run, BitSet drawnEvents, List<Arrow> drawnArrows) {
  /**
   * Returns all gaps after the event {@code start}, in order.
   *
   * @param stops the drawn events at which steps end; no gap reaches across one
   */
  List<Gap> find(int start, BitSet stops) {
    if (ShardHistory.of(run).isPresent()) {
      return List.of(); // A diagram of shards has neither messages nor a state table.
    }
    int last = stops.length() - 1;
    Map<Integer, IntSummaryStatistics> eventsByStop = new TreeMap<>();
    for (Arrow message : omittedMessages(start + 1, last)) {
      int index = message.isUnderWay(last) ? message.start() : message.end();
      if (index > start) {
        eventsByStop
            .computeIfAbsent(stops.nextSetBit(index), any -> new IntSummaryStatistics())
            .accept(index);
      }
    }
    List<Gap> gaps = new ArrayList<>(Gap.inProof(drawnEvents, run));
    for (IntSummaryStatistics events : eventsByStop.values()) {
      gaps.add(
          new Gap(
              drawnEvents.previousSetBit(events.getMin() - 1),
              drawnEvents.nextSetBit(events.getMax()),
              Map.of(Gap.Unit.MESSAGE, (int) events.getCount())));
    }
    gaps.sort(Comparator.comparingInt(Gap::after));
    return gaps;
  }

  /** Retries and their replies aren't included, because they have gaps of their own. */
  private List<Arrow> omittedMessages(int first, int last) {
    Set<Integer> lanes = new HashSet<>(run.peerLanes());
    EventSelection.of(run).idleServers(drawnEvents).forEach(lanes::remove);
    drawnEvents.stream().map(run::lane).forEach(lanes::add);
    Set<Integer> retries = new HashSet<>();
    for (Attempt attempt : new ProofRetries(run).undrawn(drawnEvents)) {
      attempt.messages().forEach(request -> retries.add(request.start()));
    }
    return run.arrows().crossing(first, last).stream()
        .filter(message -> lanes.contains(message.from()) || lanes.contains(message.to()))
        .filter(message -> !retries.contains(run.matter().requestIndex(message.start())))
        .filter(message -> !drawnArrows.contains(message) && !isOwnVote(message))
        .toList();
  }

  /** A drawn broadcast also stands for its sender's request to itself, and for the reply. */
  private boolean isOwnVote(Arrow message) {
    int request = run.matter().requestIndex(message.start());
    return message.loopback()
        && request >= 0
        && drawnArrows.stream()
            .anyMatch(
                drawn ->
                    drawn.from() == message.from()
                        && run.time(drawn.start()) == run.time(request)
                        && Objects.equals(run.carries(drawn.start()), run.carries(request)));
  }
}
