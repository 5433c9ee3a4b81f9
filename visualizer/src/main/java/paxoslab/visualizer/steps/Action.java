package paxoslab.visualizer.steps;

import java.util.List;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * One thing that a lecturer would mention.
 *
 * @param index the event after which it has happened
 * @param lane the node that acts, or that gets the replies; -1 for the network
 * @param repetitions how often the requests are repeated without a step
 * @param folded the actions that a fold stands for; empty for other kinds
 */
record Action(Kind kind, int index, int lane, Layer layer, int repetitions, List<Action> folded) {
  enum Kind {
    /** The same request leaves for one or more nodes. */
    REQUESTS,
    /** Replies to such requests arrive or are lost, or the requests are dropped on their way. */
    REPLIES,
    /** A reply leaves. It has its own step if it is evidence, or doesn't arrive soon. */
    REPLY_SENT,
    /** A request arrives that is late, a duplicate, or evidence. */
    ARRIVAL,
    /** Episodes that repeat earlier ones, and are only counted. */
    FOLD,
    /** A call, a result or a change of state, at one node or alike at several. */
    CHANGE,
    /** A crash, a restart, a change of the network, or a note of the test. */
    FAULT,
    /** Any single event, which is evidence or which the user has asked for. */
    EVENT
  }

  Action(Kind kind, int index, int lane, Layer layer) {
    this(kind, index, lane, layer, 0, List.of());
  }

  Action repeated(int times) {
    return new Action(kind, index, lane, layer, repetitions + times, folded);
  }

  /** The index of the first event that it describes. */
  int firstEvent() {
    return switch (kind) {
      case REPLIES, ARRIVAL -> arrow().end();
      case REQUESTS, REPLY_SENT -> arrow().start();
      case CHANGE, FAULT, FOLD, EVENT -> layer.points().stream().reduce(index, Math::min);
    };
  }

  /** True if it begins a ballot or an election. */
  boolean isAttempt(Timeline run) {
    return kind == Kind.REQUESTS
        && (arrow().phase() == Phase.PREPARE
            || ServerTable.ofReplication(run).asksForVote(arrow().start()));
  }

  /** The first of its messages. */
  Arrow arrow() {
    return layer.arrows().get(0);
  }

  static Action at(Kind kind, int index, Timeline run) {
    return new Action(kind, index, run.lane(index), new Layer(List.of(), List.of(index)));
  }

  /** An event with the message that it sends, receives, drops or gives up on. */
  static Action ofEvent(int index, Timeline run) {
    List<Arrow> arrows = run.arrows().ending(index).toList();
    if (arrows.isEmpty()) {
      arrows =
          run.arrows().leaving(run.sent(index) < 0 ? index : run.sent(index)).limit(1).toList();
    }
    return new Action(Kind.EVENT, index, run.lane(index), new Layer(arrows, List.of(index)));
  }

  /** Its Paxos instance, or -1. */
  int instance(Timeline run) {
    return kind == Kind.FOLD ? -1 : Acceptors.of(run).instance(index);
  }
}
