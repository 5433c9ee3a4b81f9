package paxoslab.visualizer.playback.selection;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import paxoslab.topology.ActiveFaults;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.EventMessages;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * Finds the events that are worth drawing for their own sake: calls, results, faults, and changes
 * to a server's state. {@link EventSelection} adds their causes.
 */
record EffectiveEvents(Timeline timeline) {

  /** The indexes of all events with an effect. */
  BitSet all() {
    BitSet effects = timeline.where(EffectiveEvents::isEffect);
    effects.or(Acceptors.of(timeline).changes());
    effects.or(ForgettingTracker.of(timeline).changes());
    effects.or(Roles.of(timeline).changes(timeline));
    effects.or(rejections());
    effects.or(timeline.arrows().events(Protocol.of(timeline).relevance()::isWorthDrawing));
    effects.or(slotEvents());
    return effects;
  }

  /** For Multi-Paxos, the messages of phase 2 and of elections, and those that change a slot. */
  private BitSet slotEvents() {
    ServerTable table = ServerTable.of(timeline);
    if (!table.log().hasSlots()) {
      return new BitSet();
    }
    Predicate<Arrow> isRequest = arrow -> arrow.kind() == Arrow.Kind.REQUEST && !arrow.loopback();
    BitSet roleChanges = Roles.of(timeline).changes(timeline);
    Predicate<Arrow> elects =
        arrow ->
            arrow.isHeard() && roleChanges.get(arrow.end()) && table.asksForVote(arrow.start());
    BitSet events =
        timeline
            .arrows()
            .withReplies(isRequest.and(elects.or(arrow -> table.belongsToPhase2(arrow.start()))));
    events.or(timeline.arrows().events(isRequest.and(table.log()::isChangedBy)));
    return events;
  }

  /**
   * The first rejection of each round, and its arrival. It changes no acceptor, but explains why
   * the proposer retries.
   */
  private BitSet rejections() {
    BitSet rejections = new BitSet();
    Set<List<Object>> rounds = new HashSet<>();
    EventMessages messages = timeline.matter();
    for (int i = 0; i < timeline.size(); i++) {
      Record reply = messages.replyMessage(i);
      if (reply != null
          && Replies.isAcceptorReply(reply)
          && !Replies.isOk(reply)
          && messages.requestMessage(i) != null) {
        Object round = List.of(messages.instance(i), messages.ballot(i));
        rejections.set(
            i, rounds.add(List.of(timeline.event(i).getClass(), reply.getClass(), round)));
      }
    }
    return rejections;
  }

  /** True for the node and network events that always matter, as opposed to message events. */
  private static boolean isEffect(TraceEvent event) {
    return event instanceof TraceEvent.Call
        || event instanceof TraceEvent.Return
        || (event instanceof TraceEvent.StatusIs status && status.isChosen())
        || ForgettingTracker.isMinAboveZero(event)
        || Origins.isCrashOrRestart(event)
        || ActiveFaults.isNetworkEvent(event)
        || event instanceof TraceEvent.Note;
  }
}
