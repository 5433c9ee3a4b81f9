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
import paxoslab.visualizer.playback.state.ClientOperation;
import paxoslab.visualizer.playback.state.Operations;

/** Finds the client requests of a store that explain other events. */
record ClientRequests(Timeline timeline) {

  /**
   * The requests behind the given events, with their replies: the request whose operation is chosen
   * there, and the one on which a client timed out.
   */
  BitSet behind(BitSet events) {
    // By server and operation, the send index of the latest request that the server has received.
    Map<List<Object>, Integer> heard = new HashMap<>();
    BitSet sent = new BitSet();
    for (int i = 0; i < events.length(); i++) {
      TraceEvent event = timeline.event(i);
      int lane = timeline.lane(i);
      int left = timeline.sent(i);
      if (event instanceof TraceEvent.Deliver got && timeline.isClient(got.from())) {
        Operations.of(timeline).at(left).ifPresent(asked -> heard.put(List.of(lane, asked), left));
      } else if (events.get(i) && event instanceof TraceEvent.Timeout && timeline.isClient(lane)) {
        sent.set(Math.max(0, left));
      } else if (events.get(i) && event instanceof TraceEvent.Result r && r.isChosen()) {
        Operations.of(timeline)
            .at(i)
            .map(one -> heard.get(List.of(lane, one)))
            .ifPresent(sent::set);
      }
    }
    return timeline.arrows().withReplies(a -> sent.get(a.start()) && a.end() >= 0 && !a.isLost());
  }

  /**
   * The lost requests that delay an operation, keeping only the first of consecutive losses. An
   * operation that never completes has too many retries, so only its first attempt counts.
   */
  BitSet lost(BitSet events) {
    BitSet lost = new BitSet();
    Set<ClientOperation> waiting = new HashSet<>();
    for (Arrow arrow : timeline.arrows().crossing(0, events.length() - 1)) {
      ClientOperation asked = Operations.of(timeline).at(arrow.start()).orElse(null);
      if (asked == null || !timeline.isClient(arrow.from()) || !events.get(asked.call())) {
        continue;
      } else if (!arrow.isLost()) {
        waiting.remove(asked);
      } else if (waiting.add(asked)
          && (!asked.isPending() || timeline.cause(arrow.start()) == asked.call())) {
        arrow.addTo(lost);
      }
    }
    return lost;
  }
}
