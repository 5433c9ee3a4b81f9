package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.TimelineOperation;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;

/**
 * Something that a viewer notices about an action. An action whose traits have all been seen is a
 * repetition, whatever its nodes, ballots and values are.
 *
 * @param subject what distinguishes it from other traits of its kind, such as a type of message
 */
record ActionTrait(Kind kind, Object subject) {
  enum Kind {
    /** A decision, a completed operation or a new leader. */
    PROGRESS,
    /** Any other call, change of state or note. */
    CHANGE,
    FAULT,
    REQUEST,
    /** A rejection, or a promise that reports a value. */
    CONFLICT,
    /** A message that is dropped or duplicated. */
    MISHAP
  }

  static List<ActionTrait> allOf(Action action, Timeline run) {
    if (action.layer().arrows().isEmpty()) {
      return List.of(ofEvent(action.index(), run));
    }
    List<ActionTrait> traits = new ArrayList<>();
    for (Arrow arrow : action.layer().arrows()) {
      if (action.kind() == Action.Kind.REQUESTS) {
        traits.add(new ActionTrait(Kind.REQUEST, messageType(arrow, run)));
      } else if (arrow.copy()) {
        traits.add(new ActionTrait(Kind.MISHAP, TraceEvent.Duplicate.class));
      } else if (arrow.isHeard() && (arrow.rejected() || run.bringsValue(arrow.start()))) {
        traits.add(
            new ActionTrait(Kind.CONFLICT, List.of(messageType(arrow, run), arrow.rejected())));
      }
      if (!arrow.isUnderWay(action.index())
          && run.event(arrow.end()) instanceof TraceEvent.Drop drop) {
        traits.add(new ActionTrait(Kind.MISHAP, List.of(drop.why(), arrow.kind())));
      }
    }
    return traits;
  }

  private static Object messageType(Arrow arrow, Timeline run) {
    Record message = Objects.requireNonNull(run.carries(arrow.start()));
    if (message instanceof LabRequest request) {
      return request.body().type();
    }
    return message instanceof LabReply reply ? reply.body().type() : message.getClass();
  }

  private static ActionTrait ofEvent(int index, Timeline run) {
    TraceEvent event = run.event(index);
    if (NodeActions.isFault(event)) {
      return new ActionTrait(Kind.FAULT, event.getClass());
    } else if (event instanceof TraceEvent.Note note) {
      return note.peer() < 0
          ? new ActionTrait(Kind.CHANGE, note.text())
          : new ActionTrait(Kind.FAULT, note.getClass());
    } else if (event instanceof TraceEvent.Call call) {
      boolean forgotten =
          !call.isStores() && call.seq() < ForgettingTracker.of(run).min(index, call.peer());
      return new ActionTrait(Kind.CHANGE, List.of(call.op(), forgotten));
    } else if (event instanceof TraceEvent.Result result) {
      // In a run with clients, only their results count as progress, and Paxos decisions don't.
      Kind kind = run.hasClients() && !result.isStores() ? Kind.CHANGE : Kind.PROGRESS;
      return new ActionTrait(kind, result.isStores() ? TimelineOperation.class : result.op());
    } else if (NodeActions.beginsToLead(index, run)) {
      return new ActionTrait(Kind.PROGRESS, Roles.class);
    }
    return new ActionTrait(
        Kind.CHANGE, ServerTable.of(run).log().updateAt(index, run.lane(index)).action());
  }
}
