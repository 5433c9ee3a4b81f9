package paxoslab.visualizer.playback.selection;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import paxoslab.api.Request;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.wire.Messages;

/** Adds to some events those without which a diagram would show an effect but not its cause. */
final class Causes {
  /** More lost messages are the network's habit, and not why a rule broke. */
  private static final int FEW_LOST = 3;

  private final Timeline timeline;
  private final BitSet proven;

  /** Every result includes the messages of the proof, whose events have these indexes. */
  Causes(Timeline timeline, BitSet proof) {
    this.timeline = timeline;
    this.proven = ofProof(proof);
  }

  /**
   * The messages between a lab's servers that prove what broke although they changed nothing, with
   * their ends, and the answers to them that are lost. A candidate's lane says what it does, and
   * nobody waits for the answer to a copy.
   */
  private BitSet ofProof(BitSet proof) {
    BitSet shown = new BitSet();
    BitSet copies = new BitSet();
    for (Arrow arrow : timeline.isPaxos() ? List.<Arrow>of() : timeline.arrows()) {
      int asked = timeline.matter().sentAt(arrow.start());
      copies.set(Math.max(0, arrow.end()), arrow.copy());
      if (arrow.end() < proof.length()
          && !arrow.copy()
          && !arrow.loopback()
          && !ServerTable.of(timeline).asksForVote(arrow.start())
          && (arrow.kind() == Arrow.Kind.REQUEST || !arrow.follows(copies, timeline))
          && (proof.get(arrow.start()) || (arrow.isLost() && asked >= 0 && proof.get(asked)))) {
        arrow.addTo(shown);
      }
    }
    timeline.trace().findings().forEach(f -> missed(f).forEach(a -> a.addTo(shown)));
    return shown;
  }

  /** Lost messages of a server that broke a law, or of its receiver, since the proof began. */
  private List<Arrow> missed(Finding finding) {
    int first = finding.marks().stream().mapToInt(timeline::indexOf).min().orElse(-1);
    if (finding.law() == null || first < 0) {
      return List.of();
    }
    List<Arrow> lost =
        timeline.arrows().stream()
            .filter(arrow -> arrow.isLost() && !arrow.copy() && !arrow.isOfClient(timeline))
            .filter(arrow -> arrow.start() > first && arrow.end() < timeline.indexOf(finding))
            .filter(arrow -> arrow.from() == finding.peer() || arrow.to() == finding.peer())
            .toList();
    return lost.size() <= FEW_LOST ? lost : List.of();
  }

  /**
   * What led to some events.
   *
   * @param told the only events of a store's Paxos to show where that is folded
   */
  BitSet of(BitSet events, BitSet told) {
    IntStream shown = IntStream.concat(events.stream(), proven.stream());
    BitSet led = Origins.of(timeline, shown.boxed().toList());
    // A client's request comes out of the bar of its operation.
    List<Integer> ofClients =
        led.stream().filter(i -> timeline.isClient(timeline.lane(i))).boxed().toList();
    Operations.of(timeline).at(ofClients).forEach(one -> led.set(one.call()));
    if (timeline.isPaxos()) {
      led.or(new ClientRequests(timeline).lost(led));
    }
    if (timeline.foldsPaxos()) {
      led.or(new ClientRequests(timeline).behind(led));
      led.stream().filter(i -> isInside(i) && !told.get(i)).forEach(led::clear);
    }
    // A peer hears itself at once: that it answers is seen where it does.
    BitSet own = timeline.where(e -> e instanceof TraceEvent.DeliverReply r && r.from() == r.to());
    own.andNot(events);
    led.andNot(own);
    return led;
  }

  /** True for what a store's servers do until an instance is decided, and after it. */
  private boolean isInside(int index) {
    TraceEvent event = timeline.event(index);
    Request<?> asked = timeline.matter().asked(index);
    return (asked != null && !Messages.isOfStore(asked))
        || event instanceof TraceEvent.Timer
        || (event instanceof Call call && !call.isStores())
        || (event instanceof TraceEvent.Result result && !result.isStores());
  }

  /**
   * Some events with all that their steps asked of other peers, and with what became of it: each
   * request is answered, lost or still on its way.
   */
  BitSet withRounds(BitSet shown) {
    if (!timeline.isPaxos() || timeline.foldsPaxos()) {
      return shown;
    }
    BitSet decides = timeline.where(e -> e instanceof TraceEvent.Result r && r.isChosen());
    BitSet asking = new BitSet();
    shown.stream()
        .filter(i -> timeline.event(i) instanceof TraceEvent.Send || decides.get(i))
        .forEach(i -> asking.set(timeline.column(i)));
    // Who tells others of a decision is seen to decide.
    decides.stream().filter(i -> asking.get(timeline.column(i))).forEach(shown::set);
    for (Arrow arrow : timeline.arrows()) {
      TraceEvent left = timeline.event(arrow.start());
      boolean votes = arrow.phase() == Phase.PREPARE || arrow.phase() == Phase.ACCEPT;
      boolean drawn =
          left instanceof TraceEvent.Reply reply
              ? (!arrow.loopback() || arrow.rejected())
                  && Replies.isOfAcceptor(reply.msg())
                  && shown.get(Math.max(0, timeline.indexOf(reply.cause())))
              : asking.get(timeline.column(arrow.start())) && (votes || !arrow.loopback());
      if (drawn) {
        arrow.addTo(shown);
      }
    }
    return shown;
  }
}
