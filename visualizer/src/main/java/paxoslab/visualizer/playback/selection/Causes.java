package paxoslab.visualizer.playback.selection;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.protocol.Relevance;
import paxoslab.visualizer.playback.state.Operations;

/** Adds the events without which a diagram would show an effect but not its cause. */
final class Causes {

  private final Timeline timeline;
  private final Relevance relevance;
  private final BitSet proven;

  /** Every result includes the messages of the proof, whose events have these indexes. */
  Causes(Timeline timeline, BitSet proof) {
    this.timeline = timeline;
    this.relevance = Protocol.of(timeline).relevance();
    this.proven = relevance.proving(proof);
  }

  /**
   * The given events and their causes.
   *
   * @param captioned the only Paxos events to keep when the diagram hides a store's Paxos messages
   */
  BitSet of(BitSet events, BitSet captioned) {
    IntStream shown = IntStream.concat(events.stream(), proven.stream());
    BitSet led = Origins.of(timeline, shown.boxed().toList());
    // Keep the call, because a client's request starts from its operation's bar.
    List<Integer> ofClients =
        led.stream().filter(i -> timeline.isClient(timeline.lane(i))).boxed().toList();
    Operations.of(timeline).at(ofClients).forEach(one -> led.set(one.call()));
    relevance.adjustCauses(led, captioned);
    // A reply to oneself arrives immediately, so its send event is enough.
    BitSet own = timeline.where(e -> e instanceof TraceEvent.DeliverReply r && r.from() == r.to());
    own.andNot(events);
    led.andNot(own);
    return led;
  }
}
