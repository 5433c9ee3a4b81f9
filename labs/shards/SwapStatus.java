package shards;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.RejectionContext;
import shards.api.Operation;
import shards.api.PartArgs;
import shards.api.StoreReply;
import shards.api.SwapArgs;

/** Describes a participant's progress for the report, when servers keep rejecting a swap. */
final class SwapStatus {
  private record Rejected(SwapArgs swap, Moment moment) {}

  private record Acknowledged(PartArgs part, Moment moment) {}

  /** The latest rejected swap of each client. */
  private final Map<String, Rejected> rejected = new HashMap<>();

  /** By swap, the first acknowledgement of the request that was acknowledged last. */
  private final Map<List<Integer>, Acknowledged> acknowledged = new HashMap<>();

  /** The last time that a request was sent. */
  private final Map<PartArgs, Moment> sent = new HashMap<>();

  private SwapStatus() {}

  /** Adds handlers to an invariant that track the swaps during the run. */
  static Law addedTo(Law law) {
    SwapStatus status = new SwapStatus();
    return law.sends(PartArgs.class, (now, part) -> status.sent.put(part, now))
        .answers(PartArgs.class, status::answersPart)
        .answers(SwapArgs.class, status::answersSwap)
        .describesRejections(status::context);
  }

  private static List<Integer> id(Operation operation) {
    return List.of(operation.clientId(), operation.opId());
  }

  private void answersPart(Moment now, PartArgs part, StoreReply reply) {
    if (reply.ok()) {
      acknowledged.merge(
          id(part),
          new Acknowledged(part, now),
          (old, next) -> old.part().equals(part) ? old : next);
    }
  }

  private void answersSwap(Moment now, SwapArgs swap, StoreReply reply) {
    if (!reply.ok() && now.isPending()) {
      rejected.put(now.other(), new Rejected(swap, now));
    }
  }

  private Optional<RejectionContext> context(String client) {
    return Optional.ofNullable(rejected.get(client))
        .filter(last -> last.moment().isPending())
        .map(last -> context(last.swap()));
  }

  private RejectionContext context(SwapArgs swap) {
    Acknowledged its = acknowledged.get(id(swap));
    if (its == null) {
      String none =
          sent.keySet().stream().anyMatch(part -> id(part).equals(id(swap)))
              ? "No PartArgs request with clientId %d and opId %d was acknowledged."
              : "No server sent a PartArgs request with clientId %d and opId %d.";
      return new RejectionContext(none.formatted(swap.clientId(), swap.opId()), List.of());
    }
    String text =
        "%s acknowledged this swap's %s for key %s"
            .formatted(its.moment().node(), its.part().step(), its.part().key());
    Moment again = sent.get(its.part());
    return again == null || !again.follows(its.moment())
        ? new RejectionContext(text + ".", List.of(its.moment()))
        : new RejectionContext(
            "%s, and %s sent the same request %d ms later."
                .formatted(text, again.node(), again.millisSince(its.moment())),
            List.of(its.moment(), again));
  }
}
