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

/** The requests of a store's clients that explain other events. */
record ClientRequests(Timeline timeline) {

  /**
   * The requests behind some events, with what became of them: that for which a server proposed
   * what is chosen there, and that for which a client waited before it went on.
   */
  BitSet behind(BitSet events) {
    // By server and operation, where the last request for it was sent that the server got so far.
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
    return timeline.arrows().withAnswers(a -> sent.get(a.start()) && a.end() >= 0 && !a.isLost());
  }

  /**
   * Why an operation waits: its requests that were lost, and of several in a row the first. What
   * never ended was asked too often for that.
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
