package paxoslab.visualizer.playback.selection;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Relevance;
import paxoslab.visualizer.playback.state.Operations;

/**
 * Adds the events without which a diagram would show an effect but not its cause. It adapts the
 * result of {@link Origins} to the run's protocol. All sets contain event indexes.
 *
 * @param proofMessages the events that are part of every result
 */
record DiagramCauses(Timeline timeline, Relevance relevance, BitSet proofMessages) {

  /**
   * The given events and their causes.
   *
   * @param captioned the only Paxos events to keep when the diagram hides a store's Paxos messages
   */
  BitSet withCauses(BitSet events, BitSet captioned) {
    IntStream shown = IntStream.concat(events.stream(), proofMessages.stream());
    BitSet causes = Origins.withCauses(timeline, shown.boxed().toList());
    // An operation is drawn as a bar that begins at its call, and its requests start from that bar.
    List<Integer> clientEvents =
        causes.stream().filter(i -> timeline.isClient(timeline.lane(i))).boxed().toList();
    Operations.of(timeline).at(clientEvents).forEach(operation -> causes.set(operation.call()));
    relevance.adjustCauses(causes, captioned);
    // A reply to oneself arrives immediately, so its send event is enough.
    BitSet selfReplies =
        timeline.where(
            event -> event instanceof TraceEvent.DeliverReply reply && reply.from() == reply.to());
    selfReplies.andNot(events);
    causes.andNot(selfReplies);
    return causes;
  }
}
