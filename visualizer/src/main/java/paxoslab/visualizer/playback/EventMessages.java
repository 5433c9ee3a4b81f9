package paxoslab.visualizer.playback;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.Request;
import paxoslab.api.SeqArgs;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/**
 * Looks up the message that an event sends, delivers, drops or replies to, and its Paxos fields.
 * Events are given by id.
 */
public record EventMessages(Timeline timeline) {
  /** The Paxos instance of an event's call, result or message, or -1. */
  public int instance(int index) {
    Request<?> request = requestMessage(index);
    TraceEvent event = timeline.event(index);
    if (request != null) {
      return Messages.seq(request);
    } else if (event instanceof TraceEvent.PeerCall call) {
      return call.seq();
    }
    return event instanceof TraceEvent.StatusIs status ? status.seq() : -1;
  }

  /**
   * True if the decision that a peer reports at the event {@code result} was triggered by a message
   * of the same instance. Otherwise the peer may have learned it long before the simulator asked.
   */
  public boolean isJustLearned(int result) {
    int cause = Origins.trigger(timeline, result);
    return cause >= 0 && timeline.phase(cause) != null && instance(cause) == instance(result);
  }

  /** The ballot of the event's request, or -1. */
  public int ballot(int index) {
    Request<?> request = requestMessage(index);
    return request == null ? -1 : Messages.ballot(request);
  }

  /** The value that is proposed, accepted, reported or chosen; or null. */
  public @Nullable Object value(int index) {
    return switch (timeline.event(index)) {
      case TraceEvent.Start start -> start.value();
      case TraceEvent.Invoke call -> call.value();
      case TraceEvent.StatusIs status -> status.value();
      case TraceEvent.Return result -> result.value();
      case TraceEvent.Send _,
          TraceEvent.Reply _,
          TraceEvent.Deliver _,
          TraceEvent.DeliverReply _,
          TraceEvent.Drop _,
          TraceEvent.Duplicate _,
          TraceEvent.Timeout _ ->
          valueInMessage(index);
      case TraceEvent.Done _,
          TraceEvent.MinIs _,
          TraceEvent.MaxIs _,
          TraceEvent.Timer _,
          TraceEvent.Partition _,
          TraceEvent.Heal _,
          TraceEvent.Deaf _,
          TraceEvent.Kill _,
          TraceEvent.Restart _,
          TraceEvent.Disk _,
          TraceEvent.Log _,
          TraceEvent.Note _ ->
          null;
    };
  }

  private @Nullable Object valueInMessage(int index) {
    if (replyMessage(index) instanceof PrepareReply promise) {
      return promise.va();
    } else if (requestMessage(index) instanceof AcceptArgs accept) {
      return accept.v();
    }
    return requestMessage(index) instanceof ChooseArgs choose ? choose.v() : null;
  }

  /** The request that an event sends, delivers, drops or replies to, or null. */
  public @Nullable Request<?> requestMessage(int index) {
    return (Request<?>) timeline.carries(requestIndex(index));
  }

  /** The send event of the request that an event concerns. */
  public Optional<Send> requestSend(int index) {
    int request = requestIndex(index);
    return request < 0 ? Optional.empty() : Optional.of((Send) timeline.event(request));
  }

  /** The index of the send of the request that an event is about; or -1. */
  public int requestIndex(int index) {
    return timeline.request(index);
  }

  /** The reply that an event concerns, as the peer sent it, or null. */
  public @Nullable Record replyMessage(int index) {
    return timeline.run().reply(timeline.event(index)).map(TraceEvent.Reply::msg).orElse(null);
  }

  /** Like {@link #instance}, but -1 for timeouts, duplications and forgetting. */
  public int paxosInstance(int index) {
    TraceEvent event = timeline.event(index);
    boolean aside = event instanceof TraceEvent.Timeout || event instanceof TraceEvent.Duplicate;
    boolean forgets = event instanceof TraceEvent.Done || requestMessage(index) instanceof SeqArgs;
    return aside || forgets ? -1 : instance(index);
  }
}
