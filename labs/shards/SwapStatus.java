package shards;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.RejectionContext;
import shards.api.PartArgs;
import shards.api.StoreReply;
import shards.api.SwapArgs;

/**
 * Describes how far a swap has got, for the report on a swap that servers keep rejecting. It
 * follows the {@code PartArgs} requests from the coordinating group to the participant, and yields
 * a sentence such as "g2a acknowledged this swap's COMMIT for key b, and g1a sent the same request
 * 500 ms later."
 */
final class SwapStatus {
  private record Rejected(SwapArgs swap, Moment moment) {}

  private record Acknowledged(PartArgs part, Moment moment) {}

  /** The latest rejected swap of each client. */
  private final Map<String, Rejected> rejected = new HashMap<>();

  /**
   * By swap: the request that the participant acknowledged last. A repeat keeps the first moment.
   */
  private final Map<ShardOperationId, Acknowledged> acknowledged = new HashMap<>();

  private final Map<PartArgs, Moment> lastSends = new HashMap<>();

  private SwapStatus() {}

  /** Adds handlers to an invariant that track the swaps during the run. */
  static Law addTo(Law law) {
    SwapStatus status = new SwapStatus();
    return law.sends(PartArgs.class, (now, part) -> status.lastSends.put(part, now))
        .answers(PartArgs.class, status::recordPartReply)
        .answers(SwapArgs.class, status::recordSwapReply)
        .describesRejections(status::describeRejection);
  }

  private void recordPartReply(Moment now, PartArgs part, StoreReply reply) {
    if (reply.ok()) {
      acknowledged.merge(
          ShardOperationId.of(part),
          new Acknowledged(part, now),
          (old, next) -> old.part().equals(part) ? old : next);
    }
  }

  private void recordSwapReply(Moment now, SwapArgs swap, StoreReply reply) {
    if (!reply.ok() && now.isPending()) {
      rejected.put(now.other(), new Rejected(swap, now));
    }
  }

  private Optional<RejectionContext> describeRejection(String client) {
    return Optional.ofNullable(rejected.get(client))
        .filter(last -> last.moment().isPending())
        .map(last -> describeSwap(last.swap()));
  }

  private RejectionContext describeSwap(SwapArgs swap) {
    Acknowledged acknowledgement = acknowledged.get(ShardOperationId.of(swap));
    if (acknowledgement == null) {
      String template =
          lastSends.keySet().stream()
                  .anyMatch(part -> ShardOperationId.of(part).equals(ShardOperationId.of(swap)))
              ? "No PartArgs request with clientId %d and opId %d was acknowledged."
              : "No server sent a PartArgs request with clientId %d and opId %d.";
      return new RejectionContext(template.formatted(swap.clientId(), swap.opId()), List.of());
    }
    String text =
        "%s acknowledged this swap's %s for key %s"
            .formatted(
                acknowledgement.moment().node(),
                acknowledgement.part().step(),
                acknowledgement.part().key());
    Moment lastSend = lastSends.get(acknowledgement.part());
    return lastSend == null || !lastSend.follows(acknowledgement.moment())
        ? new RejectionContext(text + ".", List.of(acknowledgement.moment()))
        : new RejectionContext(
            "%s, and %s sent the same request %d ms later."
                .formatted(text, lastSend.node(), lastSend.millisSince(acknowledgement.moment())),
            List.of(acknowledgement.moment(), lastSend));
  }
}
