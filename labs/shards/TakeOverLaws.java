package shards;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import shards.api.AppendArgs;
import shards.api.Config;
import shards.api.FetchArgs;
import shards.api.GetArgs;
import shards.api.GiveArgs;
import shards.api.Operation;
import shards.api.PutArgs;
import shards.api.Shard;
import shards.api.StoreReply;
import shards.api.SwapArgs;

/**
 * The rules for a group that gets a shard; they watch one run. Its servers may tell each other in
 * many ways, so a mistake counts once a client suffers from it.
 */
final class TakeOverLaws {
  private static final String SOURCE = "handout, \"Suggested order\", step 4";

  /** A server says that its group has got a shard. */
  private record Taken(GiveArgs give, Shard shard, Moment moment) {
    String value(String key) {
      return shard.entries().stream()
          .filter(entry -> entry.key().equals(key))
          .map(Shard.Entry::value)
          .findFirst()
          .orElse("");
    }

    /** True if the log of a server's group has chosen anything of this hand-over. */
    boolean isInLogOf(Moment server) {
      return Stream.of(Stream.of(give, shard), shard.entries().stream(), shard.finished().stream())
          .flatMap(records -> records)
          .anyMatch(record -> server.chosenAt((Record) record).isPresent());
    }
  }

  /** By shard, its latest hand-over, and after it older ones that came again. */
  private final Map<Integer, List<Taken>> taken = new HashMap<>();

  /** By key, the latest answer to somebody who wrote to it. */
  private final Map<String, Moment> writes = new HashMap<>();

  /** Shards that groups have asked for: no message tells when they have them. */
  private final Set<Integer> fetched = new HashSet<>();

  /** Keys that a swap may have changed, or a put of "" may have deleted: no message tells when. */
  private final Set<String> uncertain = new HashSet<>();

  List<Law> all() {
    return List.of(group(), keys(), again());
  }

  private Law group() {
    return Law.of(
            "group-takes-over",
            "Every server of the receiving group installs a shard, not only the one that got the message.")
        .from(SOURCE)
        .asks("How do the other servers of {p}'s group learn that they have the shard?")
        .answers(GiveArgs.class, (now, give, answer) -> takes(now, give, answer.ok()))
        .answers(GetArgs.class, this::refused)
        .answers(PutArgs.class, this::refused)
        .answers(AppendArgs.class, this::refused);
  }

  private void takes(Moment now, GiveArgs give, boolean ok) {
    for (Shard shard : ok ? give.shards() : List.<Shard>of()) {
      List<Taken> all = taken.computeIfAbsent(shard.number(), any -> new ArrayList<>());
      if (!all.isEmpty() && all.get(0).give().config() < give.config()) {
        all.clear();
      }
      all.add(new Taken(give, shard, now));
    }
  }

  private void refused(Moment now, Operation operation, StoreReply answer) {
    List<Taken> all = taken.getOrDefault(Config.shardOf(operation.key()), List.of());
    if (answer.ok()
        || all.isEmpty()
        || !isOf(all.get(0).give().to(), now)
        || all.stream().anyMatch(its -> its.isInLogOf(now) || its.isInLogOf(its.moment()))) {
      return;
    }
    Moment took = all.get(0).moment();
    if (!took.node().equals(now.node())) {
      took.explains(
          now,
          "%s acknowledged shard %d, but %s, in the same group, still rejects %s's %s."
              .formatted(
                  took.node(),
                  all.get(0).shard().number(),
                  now.node(),
                  now.other(),
                  now.operation().replaceFirst("\"(\\w+)\"", "$1")));
    }
  }

  private static boolean isOf(int group, Moment server) {
    return server.node().startsWith("g") && ShardLaws.groupOf(server) == group;
  }

  private Law keys() {
    return Law.of(
            "keys-arrive", "A group serves a shard only after it has received the shard's keys.")
        .from(SOURCE)
        .asks("How does {p} know whether its group has the keys of a shard?")
        .receives(
            SwapArgs.class, (now, swap) -> uncertain.addAll(List.of(swap.key(), swap.other())))
        .receives(
            PutArgs.class,
            (now, put) -> {
              if (put.value().isEmpty()) {
                uncertain.add(put.key());
              }
            })
        .answers(PutArgs.class, this::wrote)
        .answers(AppendArgs.class, this::wrote)
        .sends(
            GiveArgs.class,
            (now, give) -> give.shards().forEach(s -> leaves(now, give.config(), s)))
        .answers(
            FetchArgs.class,
            (now, fetch, answer) -> {
              fetched.addAll(fetch.shards());
              answer.shards().forEach(shard -> leaves(now, fetch.config(), shard));
            })
        .answers(GetArgs.class, this::readWithoutKeys)
        .answers(GetArgs.class, this::readTooEarly);
  }

  /**
   * Only a swap or a put of "" can empty a key, so a group that hands over fewer keys with values
   * than it got never had them. A server that lags behind may repeat an earlier hand-over.
   */
  private void leaves(Moment now, int config, Shard shard) {
    List<Taken> all = taken.getOrDefault(shard.number(), List.of());
    if (all.isEmpty()
        || !isOf(all.get(0).give().to(), now)
        || config < all.get(0).give().config()) {
      return;
    }
    Taken its = all.get(0);
    its.shard().entries().stream()
        .filter(got -> !got.value().isEmpty() && !uncertain.contains(got.key()))
        .filter(got -> shard.entries().stream().noneMatch(e -> e.key().equals(got.key())))
        .findFirst()
        .ifPresent(
            got ->
                now.breaks(
                    "g%d acknowledged shard %d, but lacks one of its values: g%d sent %s = \"%s\", and %s handed the shard over without that value."
                        .formatted(
                            its.give().to(),
                            shard.number(),
                            its.give().from(),
                            got.key(),
                            got.value(),
                            now.node()),
                    its.moment()));
  }

  private void wrote(Moment now, Operation operation, StoreReply answer) {
    if (answer.ok()) {
      writes.put(operation.key(), now);
    }
  }

  /** The hand-overs of a key's shard to the group that has answered a get; mostly one. */
  private List<Taken> takenBy(Moment server, GetArgs get, StoreReply answer) {
    return taken.getOrDefault(Config.shardOf(get.key()), List.of()).stream()
        .filter(its -> answer.ok() && !uncertain.contains(get.key()))
        .filter(its -> isOf(its.give().to(), server))
        .toList();
  }

  private void readWithoutKeys(Moment now, GetArgs get, StoreReply answer) {
    List<Taken> all = takenBy(now, get, answer);
    Moment written = writes.get(get.key());
    if (!all.isEmpty()
        && (written == null || all.get(0).moment().follows(written))
        && !all.get(0).value(get.key()).equals(answer.value())) {
      Taken its = all.get(0);
      its.moment()
          .explains(
              now,
              "g%d acknowledged shard %d, but lacks one of its values: g%d sent %s = \"%s\", and %s's get(%4$s) returned \"%s\"."
                  .formatted(
                      its.give().to(),
                      its.shard().number(),
                      its.give().from(),
                      get.key(),
                      its.value(get.key()),
                      now.other(),
                      answer.value()));
    }
  }

  private void readTooEarly(Moment now, GetArgs get, StoreReply answer) {
    int shard = Config.shardOf(get.key());
    Moment written = writes.get(get.key());
    if (answer.ok()
        && written != null
        && ShardLaws.groupOf(written) != ShardLaws.groupOf(now)
        && !taken.containsKey(shard)
        && !fetched.contains(shard)
        && !uncertain.contains(get.key())) {
      now.explains(
          now,
          "g%d served shard %d before it had the keys: g%d had %s's %s, %s hadn't acknowledged the shard yet, and %s's get(%s) returned \"%s\"."
              .formatted(
                  ShardLaws.groupOf(now),
                  shard,
                  ShardLaws.groupOf(written),
                  written.other(),
                  written.operation().replaceFirst("\"(\\w+)\"", "$1"),
                  now.node(),
                  now.other(),
                  get.key(),
                  answer.value()),
          written);
    }
  }

  private Law again() {
    return Law.of("old-copy-is-ignored", "A group ignores a duplicate transfer of a shard.")
        .from(SOURCE)
        .asks("How does {p} distinguish a stale shard transfer from a new one?")
        .answers(GetArgs.class, this::readOldCopy);
  }

  private void readOldCopy(Moment now, GetArgs get, StoreReply answer) {
    List<Taken> all = takenBy(now, get, answer);
    Moment written = writes.get(get.key());
    if (all.size() > 1 && written != null) {
      Taken last = all.get(all.size() - 1);
      if (last.moment().follows(written) && last.value(get.key()).equals(answer.value())) {
        last.moment()
            .explains(
                now,
                "%s got shard %d again, and a write was lost: %s wrote to %s, %1$s got the shard again, and %s's get(%4$s) returned \"%s\"."
                    .formatted(
                        last.moment().node(),
                        last.shard().number(),
                        written.other(),
                        get.key(),
                        now.other(),
                        answer.value()),
                written);
      }
    }
  }
}
