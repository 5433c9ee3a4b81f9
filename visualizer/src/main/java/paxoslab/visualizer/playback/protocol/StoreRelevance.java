package paxoslab.visualizer.playback.protocol;

import java.util.BitSet;
import paxoslab.api.Request;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.ServerStores;
import paxoslab.wire.Messages;

/**
 * Selects the events for a diagram of a key-value store on Paxos. It adds the lost messages that
 * explain why a client waits, and shows only the decisions of Paxos.
 */
record StoreRelevance(Timeline timeline) implements Relevance {
  @Override
  public boolean isHidden(Arrow arrow) {
    return !arrow.isOfClient(timeline);
  }

  @Override
  public BitSet decisions() {
    return ServerStores.of(timeline).changes();
  }

  /** Draws a client's lost messages, because they explain why it waited. */
  @Override
  public boolean isWorthDrawing(Arrow arrow) {
    return arrow.isLost() && arrow.isOfClient(timeline);
  }

  @Override
  public void adjustCauses(BitSet causes, BitSet captioned) {
    ClientRequests requests = new ClientRequests(timeline);
    causes.or(requests.lostRequests(causes));

    causes.or(requests.requestsExplaining(causes));
    causes.stream().filter(i -> isInPaxosLayer(i) && !captioned.get(i)).forEach(causes::clear);
  }

  /** True for an event of the Paxos layer below the store. */
  private boolean isInPaxosLayer(int index) {
    TraceEvent event = timeline.event(index);
    Request<?> request = timeline.matter().requestMessage(index);
    return (request != null && !Messages.isOfStore(request))
        || event instanceof TraceEvent.Timer
        || event instanceof TraceEvent.PeerCall
        || event instanceof TraceEvent.PeerAnswer;
  }
}
