package shards;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ViolationMessage;
import shards.api.Config;
import shards.api.FetchArgs;
import shards.api.GetArgs;
import shards.api.GiveArgs;
import shards.api.PartArgs;
import shards.api.Shard;
import shards.api.StoreReply;
import shards.api.SwapArgs;

/**
 * Lists the invariants on swaps, and defines the one on a shard that moves during a swap.
 *
 * <p>A swap exchanges the values of two keys. One key's group coordinates it, and sends a commit
 * ({@code PartArgs}) to the other key's group, the participant. Once the participant has
 * acknowledged that, the coordinator's shard must not move without a record of the swap. If it
 * does, this class blames that hand-over for any wrong read of either key.
 */
final class SwapLaws {
  static final String SOURCE = "handout, \"Swap\"";

  /** A swap whose participant acknowledged the commit for one key at this moment. */
  private record HalfDoneSwap(SwapArgs swap, String committedKey, Moment moment) {
    String otherKey() {
      return swap.key().equals(committedKey) ? swap.other() : swap.key();
    }

    boolean isRecordedIn(Shard shard) {
      return shard.open().stream()
              .anyMatch(open -> open.clientId() == swap.clientId() && open.opId() == swap.opId())
          || shard.finished().stream()
              .anyMatch(row -> row.clientId() == swap.clientId() && row.opId() >= swap.opId());
    }
  }

  /** A shard that was handed over without the record of a swap that had locked one of its keys. */
  private record IncompleteHandOver(HalfDoneSwap halfDone, Shard shard, Moment moment) {}

  /** By shard, the latest configuration with which it was handed over. */
  private final Map<Integer, Integer> lastHandOverConfigs = new HashMap<>();

  private final Map<ShardOperationId, SwapArgs> swaps = new HashMap<>();
  private final List<HalfDoneSwap> halfDoneSwaps = new ArrayList<>();
  private final List<IncompleteHandOver> incompleteHandOvers = new ArrayList<>();

  List<Law> all() {
    return List.of(AtomicSwapLaw.law(), SwapStatus.addTo(swapsMoveWithShard()));
  }

  private Law swapsMoveWithShard() {
    return Law.of(
            "swap-goes-along", "A shard is handed over with a record of the swaps on its keys.")
        .from(SOURCE)
        .asks("How does the next owner learn which swaps are still in progress?")
        .receives(SwapArgs.class, (_, swap) -> swaps.putIfAbsent(ShardOperationId.of(swap), swap))
        .answers(PartArgs.class, this::recordCommit)
        .sends(
            GiveArgs.class,
            (now, give) ->
                give.shards().forEach(shard -> recordHandOver(now, give.config(), shard)))
        .answers(
            FetchArgs.class,
            (now, fetch, reply) ->
                HandOverLaws.handedOver(reply)
                    .forEach(shard -> recordHandOver(now, fetch.config(), shard)))
        .answers(GetArgs.class, this::explainRead);
  }

  private void recordCommit(Moment now, PartArgs part, StoreReply reply) {
    SwapArgs swap = swaps.get(ShardOperationId.of(part));
    if (swap != null && reply.ok() && part.step() == PartArgs.Step.COMMIT) {
      halfDoneSwaps.add(new HalfDoneSwap(swap, part.key(), now));
    }
  }

  private void recordHandOver(Moment now, int config, Shard shard) {
    // Ignore a repeated hand-over, because a lagging server may resend one from before the swap.
    if (config <= lastHandOverConfigs.getOrDefault(shard.number(), Integer.MIN_VALUE)) {
      return;
    }
    lastHandOverConfigs.put(shard.number(), config);
    for (HalfDoneSwap halfDone : halfDoneSwaps) {
      if (Config.shardOf(halfDone.otherKey()) == shard.number() && !halfDone.isRecordedIn(shard)) {
        incompleteHandOvers.add(new IncompleteHandOver(halfDone, shard, now));
      }
    }
  }

  /** The next owner may learn of the swap in other ways, so this only explains a wrong result. */
  private void explainRead(Moment now, GetArgs get, StoreReply reply) {
    for (IncompleteHandOver handOver : incompleteHandOvers) {
      SwapArgs swap = handOver.halfDone().swap();
      if (reply.ok() && List.of(swap.key(), swap.other()).contains(get.key())) {
        report(now, get, reply, handOver);
        return;
      }
    }
  }

  private static void report(
      Moment now, GetArgs get, StoreReply reply, IncompleteHandOver handOver) {
    HalfDoneSwap halfDone = handOver.halfDone();
    SwapArgs swap = halfDone.swap();
    ViolationMessage message =
        headline(
                "g%d handed over shard %d with no record of c%d's swap of %s and %s",
                HandOverLaws.groupOf(handOver.moment()),
                handOver.shard().number(),
                swap.clientId(),
                swap.key(),
                swap.other())
            .detail(
                "g%d had acknowledged the commit for %s, but the shard was sent %s, and with that swap neither open nor finished",
                HandOverLaws.groupOf(halfDone.moment()),
                halfDone.committedKey(),
                HandOverLaws.describeKey(handOver.shard(), halfDone.otherKey()))
            .sentence("Then %s's get(%s) returned \"%s\"", now.other(), get.key(), reply.value());
    handOver.moment().explains(now, message, halfDone.moment());
  }
}
