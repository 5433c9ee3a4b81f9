package paxoslab.visualizer.playback.protocol;

import java.util.BitSet;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;

/**
 * Selects the events for a diagram of Paxos. It shows whole rounds, because a reader counts their
 * votes.
 */
record PeersRelevance(Timeline timeline) implements Relevance {
  /** True for three or more steps of one acceptor, which are enough to show its bug. */
  @Override
  public boolean isSelfContained(Evidence proof) {
    boolean isOnOnePeer = proof.events().stream().map(timeline::lane).distinct().count() == 1;
    return isOnOnePeer && proof.steps().size() > 2;
  }

  /**
   * Adds the rest of each round to the given events: every request sent in their steps, with its
   * reply or loss.
   */
  @Override
  public BitSet withRounds(BitSet shown) {
    BitSet decisions =
        timeline.where(event -> event instanceof TraceEvent.StatusIs result && result.isChosen());
    BitSet sendingColumns = new BitSet();
    shown.stream()
        .filter(i -> timeline.event(i) instanceof TraceEvent.Send || decisions.get(i))
        .forEach(i -> sendingColumns.set(timeline.column(i)));
    // Show the decision of a peer that announces one.
    decisions.stream().filter(i -> sendingColumns.get(timeline.column(i))).forEach(shown::set);
    for (Arrow arrow : timeline.arrows()) {
      TraceEvent departure = timeline.event(arrow.start());
      boolean drawn;
      if (departure instanceof TraceEvent.Reply reply) {
        drawn =
            (!arrow.loopback() || arrow.rejected())
                && Replies.isAcceptorReply(reply.msg())
                && shown.get(Math.max(0, reply.cause()));
      } else {
        drawn =
            sendingColumns.get(timeline.column(arrow.start()))
                && (arrow.phase().isVoting() || !arrow.loopback());
      }
      if (drawn) {
        arrow.addTo(shown);
      }
    }
    return shown;
  }
}
