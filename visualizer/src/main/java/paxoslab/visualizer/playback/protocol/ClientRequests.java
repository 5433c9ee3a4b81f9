package paxoslab.visualizer.playback.protocol;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * Finds the client requests that a diagram of a key-value store needs in order to explain other
 * events. Arguments and results are sets of event indexes.
 */
record ClientRequests(Timeline timeline) {

  /**
   * The requests that explain the given events, with their replies. A server's decision is
   * explained by the request that brought the chosen operation, and a client's timeout by the
   * unanswered request.
   */
  BitSet requestsExplaining(BitSet events) {
    // By server and operation, the send index of the latest request that the server has received.
    Map<List<Object>, Integer> lastReceived = new HashMap<>();
    BitSet requestSends = new BitSet();
    for (int i = 0; i < events.length(); i++) {
      TraceEvent event = timeline.event(i);
      int lane = timeline.lane(i);
      int sendIndex = timeline.sent(i);
      if (event instanceof TraceEvent.Deliver delivery && timeline.isClient(delivery.from())) {
        Operations.of(timeline)
            .at(sendIndex)
            .ifPresent(operation -> lastReceived.put(List.of(lane, operation), sendIndex));
      } else if (events.get(i) && event instanceof TraceEvent.Timeout && timeline.isClient(lane)) {
        requestSends.set(Math.max(0, sendIndex));
      } else if (events.get(i)
          && event instanceof TraceEvent.StatusIs result
          && result.isChosen()) {
        Operations.of(timeline)
            .at(i)
            .map(operation -> lastReceived.get(List.of(lane, operation)))
            .ifPresent(requestSends::set);
      }
    }
    return timeline
        .arrows()
        .withReplies(
            arrow -> requestSends.get(arrow.start()) && arrow.end() >= 0 && !arrow.isLost());
  }

  /**
   * The lost requests that delay an operation, keeping only the first of consecutive losses. An
   * operation that never completes has too many retries, so only its first attempt counts.
   */
  BitSet lostRequests(BitSet events) {
    BitSet lost = new BitSet();
    Set<TimelineOperation> waiting = new HashSet<>();
    for (Arrow arrow : timeline.arrows().crossing(0, events.length() - 1)) {
      TimelineOperation operation = Operations.of(timeline).at(arrow.start()).orElse(null);
      if (operation == null || !timeline.isClient(arrow.from()) || !events.get(operation.call())) {
        continue;
      } else if (!arrow.isLost()) {
        waiting.remove(operation);
      } else if (waiting.add(operation)
          && (!operation.isPending() || timeline.cause(arrow.start()) == operation.call())) {
        arrow.addTo(lost);
      }
    }
    return lost;
  }
}
