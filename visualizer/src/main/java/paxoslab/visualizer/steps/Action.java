package paxoslab.visualizer.steps;

import java.util.List;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Acceptors;

/**
 * One thing that happens in a run, at the level at which a lecturer would mention it: a broadcast,
 * its replies, a decision or a crash. One or more actions make up a step of a replay.
 *
 * @param index the event after which it has happened
 * @param lane the node that acts, or that gets the replies; -1 for the network or several nodes
 * @param layer the arrows and symbols that it adds to the diagram
 * @param claims what the caption of a {@link Kind#PHASE} says
 */
record Action(Kind kind, int index, int lane, Layer layer, List<Claim> claims) {
  Action(Kind kind, int index, int lane, Layer layer) {
    this(kind, index, lane, layer, List.of());
  }

  enum Kind {
    /** One phase of a Paxos ballot or one announcement, or some of their stragglers. */
    PHASE,
    /** A store's servers propose in a Paxos instance and learn its value, or one catches up. */
    INSTANCE,
    /** The same request leaves for one or more nodes. */
    REQUESTS,
    /** Replies to such requests arrive or are lost, or the requests are dropped on their way. */
    REPLIES,
    /**
     * A reply leaves. This is a separate action if it proves a violation, or doesn't arrive soon.
     */
    REPLY_SENT,
    /** A delayed or duplicated request arrives. */
    ARRIVAL,

    /** A call, a result or a change of state, at one node or at several that do the same. */
    CHANGE,
    /** A crash, a restart, a change of the network, or a note of the test. */
    FAULT,
    /**
     * Any other single event, such as one that proves a violation or that the user has selected.
     */
    EVENT
  }

  /** The index of the first event that it describes. */
  int firstEvent() {
    return switch (kind) {
      case INSTANCE -> index;
      case REPLIES, ARRIVAL -> firstArrow().end();
      case PHASE, REQUESTS, REPLY_SENT -> firstArrow().start();
      case CHANGE, FAULT, EVENT -> layer.points().stream().reduce(index, Math::min);
    };
  }

  /** True if it shares its step with no other action. */
  boolean standsAlone() {
    return kind == Kind.PHASE || kind == Kind.INSTANCE;
  }

  /** The first of its messages. */
  Arrow firstArrow() {
    return layer.arrows().getFirst();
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
    boolean isTimeout = kind == Kind.EVENT && run.event(index) instanceof TraceEvent.Timeout;
    return Acceptors.of(run).instance(isTimeout ? run.sent(index) : index);
  }
}
