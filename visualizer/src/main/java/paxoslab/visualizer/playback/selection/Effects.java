package paxoslab.visualizer.playback.selection;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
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
import paxoslab.visualizer.playback.state.ServerLog;
import paxoslab.visualizer.playback.state.ServerTable;

/** Finds the events of a run that have an effect. {@link Selection} adds their causes. */
record Effects(Timeline timeline) {

  /** The indexes of all events with an effect. */
  BitSet all() {
    BitSet effects = timeline.where(Effects::isEffect);
    effects.or(Acceptors.of(timeline).changes());
    effects.or(ForgettingTracker.of(timeline).changes());
    effects.or(Roles.of(timeline).changes(timeline));
    effects.or(rejections());
    effects.or(timeline.arrows().events(Protocol.of(timeline).relevance()::isWorthDrawing));
    effects.or(slots());
    return effects;
  }

  /** For a log of slots: phase 2, the elections, and the messages that change a slot. */
  private BitSet slots() {
    ServerTable table = ServerTable.of(timeline);
    if (!table.log().hasSlots()) {
      return new BitSet();
    }
    Predicate<Arrow> changes =
        a -> a.isHeard() && table.log().update(a.end(), a.to()).action() != ServerLog.Action.NONE;
    Predicate<Arrow> asks = a -> a.kind() == Arrow.Kind.REQUEST && !a.loopback();
    BitSet roles = Roles.of(timeline).changes(timeline);
    Predicate<Arrow> elects =
        a -> a.isHeard() && roles.get(a.end()) && table.asksForVote(a.start());
    BitSet events =
        timeline.arrows().withReplies(asks.and(elects.or(a -> table.isOfPhase2(a.start()))));
    events.or(timeline.arrows().events(asks.and(changes)));
    return events;
  }

  /**
   * The first rejection of each round, and its arrival. It changes no acceptor, but explains why
   * the proposer retries.
   */
  private BitSet rejections() {
    BitSet refusals = new BitSet();
    Set<List<Object>> rounds = new HashSet<>();
    EventMessages messages = timeline.matter();
    for (int i = 0; i < timeline.size(); i++) {
      Record reply = messages.answer(i);
      if (reply != null
          && Replies.isOfAcceptor(reply)
          && !Replies.isOk(reply)
          && messages.asked(i) != null) {
        Object round = List.of(messages.instance(i), messages.ballot(i));
        refusals.set(i, rounds.add(List.of(timeline.event(i).getClass(), reply.getClass(), round)));
      }
    }
    return refusals;
  }

  /** True for the node and network events that always matter, as opposed to message events. */
  private static boolean isEffect(TraceEvent event) {
    return event instanceof TraceEvent.Call
        || (event instanceof TraceEvent.Result r
            && (r.isStores() || r.isChosen() || ForgettingTracker.isRise(r)))
        || Origins.isCrash(event)
        || event instanceof TraceEvent.Deaf
        || event instanceof TraceEvent.Partition
        || event instanceof TraceEvent.Heal
        || event instanceof TraceEvent.Note;
  }
}
