package shards;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ViolationMessage;
import shards.api.AppendArgs;
import shards.api.Config;
import shards.api.FetchArgs;
import shards.api.GetArgs;
import shards.api.GiveArgs;
import shards.api.GiveReply;
import shards.api.Operation;
import shards.api.PutArgs;
import shards.api.Shard;
import shards.api.StoreReply;
import shards.api.SwapArgs;

/**
 * The invariants on the group that receives a shard: all of its servers must serve the shard,
 * continue from the values that came with it, and ignore old copies of it.
 *
 * <p>A <i>hand-over</i> is a message that carries a shard to its next owner. This class records the
 * pushed hand-overs ({@code GiveArgs}) that servers acknowledge, and compares later replies to
 * clients with them. The three invariants of a run share these records.
 *
 * <p>Servers may share a shard within their group in many ways. So the methods named {@code
 * explain...} only note a suspicion with {@link Moment#explains}. It is reported if the client's
 * result turns out to be wrong, or if a rejected operation never completes.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code a.follows(b)} means that b came before a or, if a is a reply,
 * before its request arrived.
 */
final class TakeOverLaws {
  private static final String SOURCE = "handout, \"Suggested order\", step 4";

  /** A server's acknowledgement that its group has received a shard. */
  private record Receipt(GiveArgs give, Shard shard, Moment moment) {
    /** The value of a key in the received shard. A missing key reads as "". */
    String value(String key) {
      return shard.entries().stream()
          .filter(entry -> entry.key().equals(key))
          .map(Shard.Entry::value)
          .findFirst()
          .orElse("");
    }

    /**
     * Whether this acknowledgement and another event both happened in the hand-over's target group.
     */
    boolean isByGroupOf(Moment event) {
      return isInGroup(give.to(), moment) && isInGroup(give.to(), event);
    }

    /**
     * Whether the event's server knows that its group's log contains any part of this hand-over:
     * the request, the shard, one of its keys, or a row of its duplicate table ({@code finished}).
     */
    boolean isInLogOf(Moment event) {
      return Stream.of(Stream.of(give, shard), shard.entries().stream(), shard.finished().stream())
          .flatMap(records -> records)
          .anyMatch(record -> event.chosenAt((Record) record).isPresent());
    }
  }

  /**
   * By shard: the first receipt for the highest configuration, followed by the receipts of the
   * repeated and older hand-overs that arrived after it.
   */
  private final Map<Integer, List<Receipt>> receiptsByShard = new HashMap<>();

  /** By key: the latest acknowledgement of a write to it. */
  private final Map<String, Moment> lastWriteReplies = new HashMap<>();

  /** Shards that groups have fetched. No message shows when they install them. */
  private final Set<Integer> fetchedShards = new HashSet<>();

  /**
   * Keys that a swap may have changed, or that a put of "" may have deleted. Their values aren't
   * checked, because no message shows when that takes effect.
   */
  private final Set<String> uncertainKeys = new HashSet<>();

  List<Law> all() {
    return List.of(ShardStatus.addTo(wholeGroupServes()), keysArrive(), oldCopyIsIgnored());
  }

  private Law wholeGroupServes() {
    return Law.of(
            "group-takes-over",
            "Once a group has acknowledged a shard, each of its servers serves that shard until it moves again.")
        .notAboutSafety()
        .from(SOURCE)
        .asks(
            "What does {p} do with a shard before it acknowledges it, and how do the other servers of its group get it?")
        .answers(GiveArgs.class, this::recordReceipts)
        .answers(GetArgs.class, this::explainRejection)
        .answers(PutArgs.class, this::explainRejection)
        .answers(AppendArgs.class, this::explainRejection);
  }

  private void recordReceipts(Moment now, GiveArgs give, GiveReply reply) {
    if (!reply.ok()) {
      return;
    }
    for (Shard shard : give.shards()) {
      List<Receipt> receipts =
          receiptsByShard.computeIfAbsent(shard.number(), _ -> new ArrayList<>());
      if (!receipts.isEmpty() && receipts.getFirst().give().config() < give.config()) {
        receipts.clear();
      }
      receipts.add(new Receipt(give, shard, now));
    }
  }

  /**
   * Suspects a server that acknowledged a shard which isn't in its group's log, when another server
   * of that group rejects an operation on the shard.
   */
  private void explainRejection(Moment now, Operation operation, StoreReply reply) {
    List<Receipt> receipts =
        receiptsByShard.getOrDefault(Config.shardOf(operation.key()), List.of());
    if (reply.ok() || receipts.isEmpty() || !receipts.getFirst().isByGroupOf(now)) {
      return;
    }
    boolean isInLog =
        receipts.stream()
            .anyMatch(receipt -> receipt.isInLogOf(now) || receipt.isInLogOf(receipt.moment()));
    Receipt first = receipts.getFirst();
    String acknowledger = first.moment().node();
    if (!isInLog && !acknowledger.equals(now.node())) {
      ViolationMessage message =
          headline("%s acknowledged shard %d", acknowledger, first.shard().number())
              .clause(
                  "but %s, in the same group, later rejected %s's %s",
                  now.node(), now.other(), describeOperation(now));
      first.moment().involves(now.node()).explains(now, message);
    }
  }

  /** The client's operation without quotes around its key, such as {@code put(a, "1")}. */
  private static String describeOperation(Moment event) {
    return event.operation().replaceFirst("\"(\\w+)\"", "$1");
  }

  private static boolean isInGroup(int group, Moment event) {
    return HandOverLaws.isShardServer(event.node()) && HandOverLaws.groupOf(event) == group;
  }

  private Law keysArrive() {
    return Law.of(
            "keys-arrive",
            "A shard's new owner continues from the previous owner's values, in its replies and in later hand-overs.")
        .from(SOURCE)
        .asks(
            "When does {p}'s group install a shard's values, and where do its replies and hand-overs get them from?")
        .receives(
            SwapArgs.class, (_, swap) -> uncertainKeys.addAll(List.of(swap.key(), swap.other())))
        .receives(
            PutArgs.class,
            (_, put) -> {
              if (put.value().isEmpty()) {
                uncertainKeys.add(put.key());
              }
            })
        .answers(PutArgs.class, this::recordWrite)
        .answers(AppendArgs.class, this::recordWrite)
        .sends(
            GiveArgs.class,
            (now, give) ->
                give.shards().forEach(shard -> checkKeysPassedOn(now, give.config(), shard)))
        .answers(
            FetchArgs.class,
            (now, fetch, reply) -> {
              fetchedShards.addAll(fetch.shards());
              HandOverLaws.handedOver(reply)
                  .forEach(shard -> checkKeysPassedOn(now, fetch.config(), shard));
            })
        .answers(GetArgs.class, this::explainValueNotInstalled)
        .answers(GetArgs.class, this::explainReadBeforeHandOver);
  }

  /**
   * Checks that a group which passes a shard on includes each key that it received with a value.
   * Only a swap or a put of "" can remove a key.
   */
  private void checkKeysPassedOn(Moment now, int config, Shard shard) {
    List<Receipt> receipts = receiptsByShard.getOrDefault(shard.number(), List.of());
    if (receipts.isEmpty()) {
      return;
    }
    Receipt receipt = receipts.getFirst();
    // A lagging server may repeat a hand-over from before the receipt.
    if (!isInGroup(receipt.give().to(), now) || config < receipt.give().config()) {
      return;
    }
    for (Shard.Entry received : receipt.shard().entries()) {
      boolean mustRemain = !received.value().isEmpty() && !uncertainKeys.contains(received.key());
      if (mustRemain
          && shard.entries().stream().noneMatch(sent -> sent.key().equals(received.key()))) {
        reportLostKey(now, receipt, received);
        return;
      }
    }
  }

  private static void reportLostKey(Moment now, Receipt receipt, Shard.Entry lost) {
    String received =
        "%s sent %s = \"%s\"".formatted(receipt.moment().other(), lost.key(), lost.value());
    String sentOn = "%s sent the shard on without %s".formatted(now.node(), lost.key());
    now.caption("%s", sentOn)
        .breaks(
            headline(
                    "g%d handed over shard %d without a key that it had received",
                    receipt.give().to(), receipt.shard().number())
                .detail("%s, and %s", received, sentOn),
            receipt.moment().caption("%s", received));
  }

  private void recordWrite(Moment now, Operation operation, StoreReply reply) {
    if (reply.ok()) {
      lastWriteReplies.put(operation.key(), now);
    }
  }

  /**
   * The replying group's receipts of the shard that a get reads; usually one. Returns none if there
   * is nothing to check, because the get was rejected or its key is uncertain.
   */
  private List<Receipt> receiptsBehindRead(Moment now, GetArgs get, StoreReply reply) {
    List<Receipt> receipts = receiptsByShard.getOrDefault(Config.shardOf(get.key()), List.of());
    if (!reply.ok() || uncertainKeys.contains(get.key())) {
      return List.of();
    }
    return receipts.stream().filter(receipt -> receipt.isByGroupOf(now)).toList();
  }

  /** Suspects a get that differs from the received shard, although no write has completed since. */
  private void explainValueNotInstalled(Moment now, GetArgs get, StoreReply reply) {
    List<Receipt> receipts = receiptsBehindRead(now, get, reply);
    if (receipts.isEmpty()) {
      return;
    }
    Receipt receipt = receipts.getFirst();
    Moment lastWrite = lastWriteReplies.get(get.key());
    boolean unwrittenSinceReceipt = lastWrite == null || receipt.moment().follows(lastWrite);
    if (unwrittenSinceReceipt && !receipt.value(get.key()).equals(reply.value())) {
      receipt
          .moment()
          .explains(
              now,
              headline("g%d acknowledged shard %d", receipt.give().to(), receipt.shard().number())
                  .clause("but returned a value other than the one in that hand-over")
                  .detail(
                      "%s sent it %s, and %s's get(%s) returned \"%s\"",
                      receipt.moment().other(),
                      HandOverLaws.describeKey(receipt.shard(), get.key()),
                      now.other(),
                      get.key(),
                      reply.value()));
    }
  }

  /** Suspects a get of a key that another group wrote, although its shard has never moved. */
  private void explainReadBeforeHandOver(Moment now, GetArgs get, StoreReply reply) {
    int shard = Config.shardOf(get.key());
    Moment lastWrite = lastWriteReplies.get(get.key());
    boolean hasMoved = receiptsByShard.containsKey(shard) || fetchedShards.contains(shard);
    if (reply.ok()
        && lastWrite != null
        && HandOverLaws.groupOf(lastWrite) != HandOverLaws.groupOf(now)
        && !hasMoved
        && !uncertainKeys.contains(get.key())) {
      now.explains(
          now,
          headline("Two groups served shard %d", shard)
              .clause("and neither had acknowledged a hand-over of it")
              .detail(
                  "%s answered %s's %s, and then %s returned \"%s\" for %s's get(%s)",
                  lastWrite.node(),
                  lastWrite.other(),
                  describeOperation(lastWrite),
                  now.node(),
                  reply.value(),
                  now.other(),
                  get.key()),
          lastWrite);
    }
  }

  private Law oldCopyIsIgnored() {
    return Law.of(
            "old-copy-is-ignored",
            "A get reflects all completed writes, even if an earlier hand-over of its shard arrives again.")
        .from(SOURCE)
        .asks(
            "Where does {p} apply a write, and what does it do with a hand-over that its group has had before?")
        .answers(GetArgs.class, this::explainReinstalledShard);
  }

  /**
   * Suspects this sequence: a group receives a shard, completes a write, receives the shard again,
   * and then returns the value from that repeated hand-over.
   */
  private void explainReinstalledShard(Moment now, GetArgs get, StoreReply reply) {
    List<Receipt> receipts = receiptsBehindRead(now, get, reply);
    Moment lastWrite = lastWriteReplies.get(get.key());
    if (receipts.size() > 1
        && lastWrite != null
        && lastWrite.follows(receipts.getFirst().moment())) {
      Receipt last = receipts.getLast();
      if (last.moment().follows(lastWrite) && last.value(get.key()).equals(reply.value())) {
        last.moment()
            .explains(
                now,
                headline(
                        "g%d replied as if it had installed shard %d again",
                        last.give().to(), last.shard().number())
                    .detail(
                        "%s wrote to %s, g%d acknowledged the shard again, and %s's get(%s) returned \"%s\"",
                        lastWrite.other(),
                        get.key(),
                        last.give().to(),
                        now.other(),
                        get.key(),
                        reply.value()),
                lastWrite);
      }
    }
  }
}
