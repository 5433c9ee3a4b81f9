package shards;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import shards.api.Config;
import shards.api.FetchArgs;
import shards.api.GetArgs;
import shards.api.GiveArgs;
import shards.api.Operation;
import shards.api.PartArgs;
import shards.api.PutArgs;
import shards.api.Shard;
import shards.api.StoreReply;
import shards.api.SwapArgs;

/** Invariants on cross-shard swaps, whichever protocol implements them. */
final class SwapLaws {
  private static final String SOURCE = "handout, \"Swap\"";

  /** A server's reply to a client's read or write of a key. */
  private record Access(Operation asked, String operation, String value, Moment moment) {}

  /** A swap whose participant has acknowledged the commit for one of its keys. */
  private record HalfDone(SwapArgs swap, String changed, Moment moment) {
    String unchanged() {
      return swap.key().equals(changed) ? swap.other() : swap.key();
    }

    boolean isKnownTo(Shard shard) {
      return shard.open().stream()
              .anyMatch(o -> o.clientId() == swap.clientId() && o.opId() == swap.opId())
          || shard.finished().stream()
              .anyMatch(f -> f.clientId() == swap.clientId() && f.opId() >= swap.opId());
    }
  }

  /** A shard that was handed over without the record of a swap that had locked one of its keys. */
  private record Forgotten(HalfDone half, Shard shard, Moment moment) {}

  /** By client and operation, the arrival of its first request. */
  private final Map<List<Integer>, Moment> begun = new HashMap<>();

  /** By client and key, the last value that the client has read for its swap. */
  private final Map<List<Object>, Access> reads = new HashMap<>();

  /** The clients' writes that a server has answered. */
  private final Set<List<Integer>> written = new HashSet<>();

  /** By key, the last write. */
  private final Map<String, Access> writes = new HashMap<>();

  /** By shard, the latest configuration with which it was handed over. */
  private final Map<Integer, Integer> handedOver = new HashMap<>();

  private final Map<List<Integer>, SwapArgs> swaps = new HashMap<>();
  private final List<HalfDone> halfDone = new ArrayList<>();
  private final List<Forgotten> forgotten = new ArrayList<>();

  List<Law> all() {
    return Stream.of(atOnce(), SwapStatus.addedTo(heldKeys())).map(Law::declaresFacts).toList();
  }

  private static List<Integer> id(Operation operation) {
    return List.of(operation.clientId(), operation.opId());
  }

  private Law atOnce() {
    return Law.of(
            "swap-at-once",
            "A swap is atomic: no other write to its keys takes effect in the middle of it.")
        .from(SOURCE)
        .asks("What if another client writes between two requests of one swap?")
        .receives(PutArgs.class, (now, put) -> begun.putIfAbsent(id(put), now))
        .answers(GetArgs.class, this::read)
        .answers(PutArgs.class, this::wrote);
  }

  /** A client that swaps two keys by itself reads them, and then writes them. */
  private void read(Moment now, GetArgs get, StoreReply answer) {
    if (answer.ok() && isSwap(now)) {
      reads.merge(
          List.of(get.clientId(), get.key()),
          new Access(get, now.operation(), answer.value(), now),
          (known, next) -> next.asked().opId() > known.asked().opId() ? next : known);
    }
  }

  private void wrote(Moment now, PutArgs put, StoreReply answer) {
    if (!answer.ok() || !written.add(id(put))) {
      return;
    }
    Access write = new Access(put, now.operation(), put.value(), now);
    Access last = writes.put(put.key(), write);
    if (!isSwap(now)
        || last == null
        || last.asked().clientId() == put.clientId()
        || !isBefore(last, write)) {
      return;
    }
    List<Access> before =
        reads.values().stream()
            .filter(read -> read.asked().clientId() == put.clientId())
            .filter(read -> read.operation().equals(now.operation()) && isBefore(read, last))
            .sorted(Comparator.comparing(read -> read.asked().opId()))
            .toList();
    if (before.stream()
        .anyMatch(
            read -> read.asked().key().equals(put.key()) && !read.value().equals(last.value()))) {
      String client = "c" + put.clientId();
      List<Moment> moments = new ArrayList<>(before.stream().map(Access::moment).toList());
      moments.add(last.moment());
      now.breaks(
          "c%d's %s came between two requests of %s's %s: %sc%1$d wrote %s = \"%s\", and %3$s overwrote that with \"%8$s\"."
              .formatted(
                  last.asked().clientId(),
                  last.moment().operationName(),
                  client,
                  now.operation().replace("\"", ""),
                  before.stream()
                      .map(read -> read.asked().key() + " = \"" + read.value())
                      .map(read -> client + " read " + read + "\", ")
                      .collect(Collectors.joining()),
                  put.key(),
                  last.value(),
                  put.value()),
          moments);
    }
  }

  /**
   * True if {@code one} comes first in the log of a group that has chosen both; otherwise, if it
   * completed before {@code other} began.
   */
  private boolean isBefore(Access one, Access other) {
    OptionalInt first = one.moment().chosenAt((Record) one.asked());
    OptionalInt second = other.moment().chosenAt((Record) other.asked());
    boolean together = ShardLaws.groupOf(one.moment()) == ShardLaws.groupOf(other.moment());
    return together && first.isPresent() && second.isPresent()
        ? first.getAsInt() < second.getAsInt()
        : requireNonNull(begun.get(id(other.asked()))).follows(one.moment());
  }

  private static boolean isSwap(Moment now) {
    return now.operationName().equals("swap");
  }

  private Law heldKeys() {
    return Law.of(
            "swap-goes-along", "A shard is handed over with a record of the swaps on its keys.")
        .from(SOURCE)
        .asks("How does the next owner learn which swaps are still in progress?")
        .receives(SwapArgs.class, (now, swap) -> swaps.putIfAbsent(id(swap), swap))
        .answers(PartArgs.class, this::changed)
        .sends(
            GiveArgs.class,
            (now, give) -> give.shards().forEach(s -> leaves(now, give.config(), s)))
        .answers(
            FetchArgs.class,
            (now, fetch, answer) -> answer.shards().forEach(s -> leaves(now, fetch.config(), s)))
        .answers(GetArgs.class, this::seen);
  }

  private void changed(Moment now, PartArgs part, StoreReply answer) {
    SwapArgs swap = swaps.get(id(part));
    if (swap != null && answer.ok() && part.step() == PartArgs.Step.COMMIT) {
      halfDone.add(new HalfDone(swap, part.key(), now));
    }
  }

  /** A server that lags may repeat a hand-over from before the swap. */
  private void leaves(Moment now, int config, Shard shard) {
    if (config <= handedOver.getOrDefault(shard.number(), Integer.MIN_VALUE)) {
      return;
    }
    handedOver.put(shard.number(), config);
    for (HalfDone half : halfDone) {
      if (Config.shardOf(half.unchanged()) == shard.number() && !half.isKnownTo(shard)) {
        forgotten.add(new Forgotten(half, shard, now));
      }
    }
  }

  /** The next owner may learn of the swap in other ways, so this only explains a wrong result. */
  private void seen(Moment now, GetArgs get, StoreReply answer) {
    for (Forgotten one : forgotten) {
      SwapArgs swap = one.half().swap();
      if (answer.ok() && List.of(swap.key(), swap.other()).contains(get.key())) {
        one.moment()
            .explains(
                now,
                "g%d handed over shard %d with no record of c%d's swap of %s and %s: g%d had acknowledged the commit for %s, but the shard was sent %s, and with that swap neither open nor finished. Then %s's get(%s) returned \"%s\"."
                    .formatted(
                        ShardLaws.groupOf(one.moment()),
                        one.shard().number(),
                        swap.clientId(),
                        swap.key(),
                        swap.other(),
                        ShardLaws.groupOf(one.half().moment()),
                        one.half().changed(),
                        ShardLaws.with(one.shard(), one.half().unchanged()),
                        now.other(),
                        get.key(),
                        answer.value()),
                one.half().moment());
        return;
      }
    }
  }
}
