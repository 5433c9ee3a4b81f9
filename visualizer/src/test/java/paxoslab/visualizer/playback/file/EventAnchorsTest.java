package paxoslab.visualizer.playback.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.trace.StoredIds;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.sample.Samples;
import paxoslab.wire.Locations;

class EventAnchorsTest {
  @Test
  void messagesAreFoundAfterTheirIdsTimesAndLinesHaveChanged() {
    EventAnchors before = exchange(0);
    EventAnchors after = exchange(10);

    for (int id = 0; id < 5; id++) {
      assertThat(after.find(before.anchorOf(id).orElseThrow()))
          .map(EventAnchors.Anchor::event)
          .contains(id + 10);
    }
  }

  /** A timer, a request and its reply. All ids, times and lines count from {@code first}. */
  private static EventAnchors exchange(int first) {
    String line = "Peer.java:" + (first + 1);
    int rpc = first;
    List<TraceEvent> events = new ArrayList<>();
    while (events.size() < first) {
      events.add(new TraceEvent.Heal(events.size(), 0));
    }
    Collections.addAll(
        events,
        new TraceEvent.Timer(first, first, 0, TraceEvent.NONE),
        new TraceEvent.Send(
            first + 1, first, rpc, 0, 1, new PrepareArgs(0, 3), first, Locations.of(line)),
        new TraceEvent.Deliver(first + 2, first, rpc, 0, 1, first + 1),
        new TraceEvent.Reply(
            first + 3,
            first,
            rpc,
            1,
            0,
            new PrepareReply(true, 3, -1, null),
            first + 2,
            Locations.of(line)),
        new TraceEvent.DeliverReply(first + 4, first, rpc, 1, 0, first + 3));
    return new EventAnchors(
        new Trace(Samples.healthy().header(), List.of(), events, List.of()), new StoredIds());
  }
}
