package shards;

import static java.util.Objects.requireNonNull;
import static paxoslab.lab.ViolationMessage.headline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import shards.api.GetArgs;
import shards.api.Operation;
import shards.api.PutArgs;
import shards.api.StoreReply;

/**
 * The invariant that a swap is atomic. It detects a client that implements {@code swap} with
 * separate gets and puts: the client reads a key, another client puts a different value there, and
 * the first client then overwrites that value.
 */
final class AtomicSwapLaw {
  /**
   * A get or put that a server has completed.
   *
   * @param clientCall the call for which the client sent the request, such as {@code swap("a",
   *     "b")}
   * @param value the value that was read or written
   */
  private record Access(Operation request, String clientCall, String value, Moment reply) {}

  private final Map<ShardOperationId, Moment> firstPutArrivals = new HashMap<>();
  private final Set<ShardOperationId> completedPuts = new HashSet<>();
  private final Map<String, Access> lastPutByKey = new HashMap<>();

  /** By client and key: the latest get that the client sent as part of a swap. */
  private final Map<List<Object>, Access> swapReads = new HashMap<>();

  private AtomicSwapLaw() {}

  static Law law() {
    AtomicSwapLaw check = new AtomicSwapLaw();
    return Law.of(
            "swap-at-once",
            "A swap is atomic: no other write to its keys takes effect in the middle of it.")
        .from(SwapLaws.SOURCE)
        .asks("What if another client writes between two requests of one swap?")
        .receives(
            PutArgs.class,
            (now, put) -> check.firstPutArrivals.putIfAbsent(ShardOperationId.of(put), now))
        .answers(GetArgs.class, check::recordGet)
        .answers(PutArgs.class, check::checkPut);
  }

  private void recordGet(Moment now, GetArgs get, StoreReply reply) {
    if (reply.ok() && isPartOfSwap(now)) {
      swapReads.merge(
          List.of(get.clientId(), get.key()),
          new Access(get, now.operation(), reply.value(), now),
          (old, next) -> next.request().opId() > old.request().opId() ? next : old);
    }
  }

  private void checkPut(Moment now, PutArgs put, StoreReply reply) {
    if (!reply.ok() || !completedPuts.add(ShardOperationId.of(put))) {
      return;
    }
    Access write = new Access(put, now.operation(), put.value(), now);
    Access overwritten = lastPutByKey.put(put.key(), write);
    if (!isPartOfSwap(now)
        || overwritten == null
        || overwritten.request().clientId() == put.clientId()
        || !isBefore(overwritten, write)) {
      return;
    }
    // The swap has overwritten another client's put. Had it read the key before that put?
    List<Access> earlierReads =
        swapReads.values().stream()
            .filter(read -> read.request().clientId() == put.clientId())
            .filter(
                read -> read.clientCall().equals(now.operation()) && isBefore(read, overwritten))
            .sorted(Comparator.comparing(read -> read.request().opId()))
            .toList();
    for (Access read : earlierReads) {
      if (read.request().key().equals(put.key()) && !read.value().equals(overwritten.value())) {
        reportLostUpdate(now, put, earlierReads, overwritten);
        return;
      }
    }
  }

  /**
   * Whether an access took effect before a put. If both are known to be in one group's log, their
   * positions decide. Otherwise the access must have completed before the put first arrived.
   */
  private boolean isBefore(Access access, Access put) {
    OptionalInt accessPosition = access.reply().chosenAt((Record) access.request());
    OptionalInt putPosition = put.reply().chosenAt((Record) put.request());
    boolean sameGroup = HandOverLaws.groupOf(access.reply()) == HandOverLaws.groupOf(put.reply());
    if (sameGroup && accessPosition.isPresent() && putPosition.isPresent()) {
      return accessPosition.getAsInt() < putPosition.getAsInt();
    }
    Moment putArrival = requireNonNull(firstPutArrivals.get(ShardOperationId.of(put.request())));
    return putArrival.follows(access.reply());
  }

  private static boolean isPartOfSwap(Moment now) {
    return now.operationName().equals("swap");
  }

  private static void reportLostUpdate(
      Moment now, PutArgs put, List<Access> earlierReads, Access overwritten) {
    String swapper = "c" + put.clientId();
    List<String> events = new ArrayList<>();
    List<Moment> proof = new ArrayList<>();
    for (Access read : earlierReads) {
      events.add("%s read %s = \"%s\"".formatted(swapper, read.request().key(), read.value()));
      proof.add(read.reply().caption("%s", events.getLast()));
    }
    String writer = "c" + overwritten.request().clientId();
    events.add("%s wrote %s = \"%s\"".formatted(writer, put.key(), overwritten.value()));
    proof.add(overwritten.reply().caption("%s", events.getLast()));
    String overwrite = "%s overwrote that with \"%s\"".formatted(swapper, put.value());
    now.caption("%s", overwrite)
        .breaks(
            headline(
                    "%s's %s came between two requests of %s's %s",
                    writer,
                    overwritten.reply().operationName(),
                    swapper,
                    now.operation().replace("\"", ""))
                .detail("%s, and %s", String.join(", ", events), overwrite),
            proof);
  }
}
