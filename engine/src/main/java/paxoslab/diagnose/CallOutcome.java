package paxoslab.diagnose;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.api.KvResult;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Drop;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Timeout;
import paxoslab.wire.Messages;

/**
 * The outcome of one remote call in a recorded run: answered, rejected, timed out or still in
 * flight.
 *
 * @param reply the reply that arrived, or else the first that was sent; null if none was
 * @param end the reply's arrival or the timeout; null while the call is in flight
 */
public record CallOutcome(
    Send request, Kind kind, @Nullable Reply reply, @Nullable TraceEvent end) {

  /** The outcomes that a report distinguishes. */
  public enum Kind {
    ANSWERED("answered"),
    REJECTED("rejected"),
    IN_FLIGHT("in flight"),
    LOST("lost, timed out"),
    REPLY_LOST("reply lost, timed out"),
    LATE("timed out before the reply"),
    UNANSWERED("delivered, timed out without a reply");

    /** The outcome as a report prints it. */
    final String text;

    Kind(String text) {
      this.text = text;
    }
  }

  /** Determines the outcome of a request from the run's later events. */
  public static CallOutcome of(Send request, RunIndex run) {
    DeliverReply arrival =
        run.eventsOfRequest(request, DeliverReply.class).findFirst().orElse(null);
    if (arrival != null) {
      Reply reply = run.reply(arrival).orElseThrow();
      boolean rejectsBallot = Messages.ballot(request.msg()) >= 0 && !Messages.isYes(reply.msg());
      return new CallOutcome(
          request,
          rejectsBallot || isRejection(reply) ? Kind.REJECTED : Kind.ANSWERED,
          reply,
          arrival);
    }
    Reply reply = run.eventsOfRequest(request, Reply.class).findFirst().orElse(null);
    Timeout timeout = run.eventsOfRequest(request, Timeout.class).findFirst().orElse(null);
    boolean dropped =
        run.eventsOfRequest(request, Drop.class)
            .anyMatch(drop -> drop.why() != TraceEvent.Why.LATE);
    Kind kind;
    if (timeout == null) {
      kind = Kind.IN_FLIGHT;
    } else if (reply != null) {
      kind = dropped ? Kind.REPLY_LOST : Kind.LATE;
    } else if (run.eventsOfRequest(request, Deliver.class).findAny().isPresent()) {
      kind = Kind.UNANSWERED;
    } else {
      kind = dropped ? Kind.LOST : Kind.LATE;
    }
    return new CallOutcome(request, kind, reply, timeout);
  }

  /** Counts the calls by outcome, as in {@code 3 rejected; 2 lost, timed out}. */
  public static String summarize(List<CallOutcome> calls) {
    Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
    calls.forEach(call -> counts.merge(call.kind, 1, Integer::sum));
    return counts.entrySet().stream()
        .map(count -> count.getValue() + " " + count.getKey().text)
        .collect(Collectors.joining("; "));
  }

  /** True if a store's or a lab's server rejects a request with this reply. */
  public static boolean isRejection(Reply reply) {
    return StoreText.isRejection(reply.msg()) || Messages.result(reply.msg()) == KvResult.RETRY;
  }
}
