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
 * Invariants on the group that receives a shard. Its servers may share the shard in many ways, so a
 * bug is reported only once it affects a client.
 */
final class TakeOverLaws {
  private static final String SOURCE = "handout, \"Suggested order\", step 4";

  /** A server's acknowledgement that its group has received a shard. */
  private record Taken(GiveArgs give, Shard shard, Moment moment) {
    String value(String key) {
      return shard.entries().stream()
          .filter(entry -> entry.key().equals(key))
          .map(Shard.Entry::value)
          .findFirst()
          .orElse("");
    }

    /** True if a server is in the group that the hand-over names, and that has acknowledged it. */
    boolean isByGroupOf(Moment server) {
      return isOf(give.to(), moment) && isOf(give.to(), server);
    }

    /** True if the log of a server's group has chosen anything of this hand-over. */
    boolean isInLogOf(Moment server) {
      return Stream.of(Stream.of(give, shard), shard.entries().stream(), shard.finished().stream())
          .flatMap(records -> records)
          .anyMatch(record -> server.chosenAt((Record) record).isPresent());
    }
  }

  /** By shard: its latest hand-over, followed by repeated and older ones that arrived later. */
  private final Map<Integer, List<Taken>> taken = new HashMap<>();

  /** By key: the latest acknowledgement of a write to it. */
  private final Map<String, Moment> writes = new HashMap<>();

  /** Shards that groups have fetched. No message shows when they install them. */
  private final Set<Integer> fetched = new HashSet<>();

  /** Keys that a swap may have changed, or a put of "" deleted. No message shows when. */
  private final Set<String> uncertain = new HashSet<>();

  List<Law> all() {
    return Stream.of(ShardStatus.addedTo(group()), keys(), again())
        .map(Law::declaresFacts)
        .toList();
  }

  private Law group() {
    return Law.of(
            "group-takes-over",
            "Once a group has acknowledged a shard, each of its servers serves that shard until it moves again.")
        .from(SOURCE)
        .asks(
            "What does {p} do with a shard before it acknowledges it, and how do the other servers of its group get it?")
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
        || !all.get(0).isByGroupOf(now)
        || all.stream().anyMatch(its -> its.isInLogOf(now) || its.isInLogOf(its.moment()))) {
      return;
    }
    Moment took = all.get(0).moment();
    if (!took.node().equals(now.node())) {
      took.involves(now.node())
          .explains(
              now,
              "%s acknowledged shard %d, but %s, in the same group, later rejected %s's %s."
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
            "keys-arrive",
            "A shard's new owner continues from the previous owner's values, in its replies and in later hand-overs.")
        .from(SOURCE)
        .asks(
            "When does {p}'s group install a shard's values, and where do its replies and hand-overs get them from?")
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
   * Only a swap or a put of "" can empty a key, so a group must hand over each key that it got with
   * a value. A server that lags behind may repeat an earlier hand-over.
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
                    "g%d handed over shard %d without a key that it had received: %s sent %s = \"%s\", and %s sent the shard on without %4$s."
                        .formatted(
                            its.give().to(),
                            shard.number(),
                            its.moment().other(),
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

  /** The hand-overs of a key's shard to the group that replied to a get; usually one. */
  private List<Taken> takenBy(Moment server, GetArgs get, StoreReply answer) {
    return taken.getOrDefault(Config.shardOf(get.key()), List.of()).stream()
        .filter(its -> answer.ok() && !uncertain.contains(get.key()))
        .filter(its -> its.isByGroupOf(server))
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
              "g%d acknowledged shard %d, but returned a value other than the one in that hand-over: %s sent it %s, and %s's get(%s) returned \"%s\"."
                  .formatted(
                      its.give().to(),
                      its.shard().number(),
                      its.moment().other(),
                      ShardLaws.with(its.shard(), get.key()),
                      now.other(),
                      get.key(),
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
          "Two groups served shard %d, and neither had acknowledged a hand-over of it: %s answered %s's %s, and then %s returned \"%s\" for %s's get(%s)."
              .formatted(
                  shard,
                  written.node(),
                  written.other(),
                  written.operation().replaceFirst("\"(\\w+)\"", "$1"),
                  now.node(),
                  answer.value(),
                  now.other(),
                  get.key()),
          written);
    }
  }

  private Law again() {
    return Law.of(
            "old-copy-is-ignored",
            "A get reflects all completed writes, even if an earlier hand-over of its shard arrives again.")
        .from(SOURCE)
        .asks(
            "Where does {p} apply a write, and what does it do with a hand-over that its group has had before?")
        .answers(GetArgs.class, this::readOldCopy);
  }

  private void readOldCopy(Moment now, GetArgs get, StoreReply answer) {
    List<Taken> all = takenBy(now, get, answer);
    Moment written = writes.get(get.key());
    if (all.size() > 1 && written != null && written.follows(all.get(0).moment())) {
      Taken last = all.get(all.size() - 1);
      if (last.moment().follows(written) && last.value(get.key()).equals(answer.value())) {
        last.moment()
            .explains(
                now,
                "g%d returned the value in a repeated hand-over of shard %d: %s wrote to %s, g%1$d acknowledged the shard again, and %s's get(%4$s) returned \"%s\"."
                    .formatted(
                        last.give().to(),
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
