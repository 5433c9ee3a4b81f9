package shards;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.RejectionContext;
import shards.api.AppendArgs;
import shards.api.Config;
import shards.api.FetchArgs;
import shards.api.GetArgs;
import shards.api.GiveArgs;
import shards.api.Operation;
import shards.api.PutArgs;
import shards.api.QueryArgs;
import shards.api.Shard;
import shards.api.StoreReply;

/**
 * Describes the state of a shard for the report, when servers keep rejecting an operation on it.
 */
final class ShardStatus {
  private record Rejected(int shard, Moment moment) {}

  /**
   * A shard's move between the groups of two servers, regardless of the groups that their message
   * names.
   */
  private record HandOver(int shard, int config, String from, String to) {}

  /** The first message of a hand-over; only a pushed one is acknowledged. */
  private record Sent(HandOver handOver, boolean pushed, Moment moment) {}

  /** The latest rejected operation of each client. */
  private final Map<String, Rejected> rejected = new HashMap<>();

  /** By group, the highest configuration that one of its servers has received. */
  private final Map<String, Integer> received = new TreeMap<>();

  /** By shard, the hand-over with the highest configuration. */
  private final Map<Integer, Sent> newest = new HashMap<>();

  private final Set<HandOver> sent = new HashSet<>();
  private final Set<HandOver> acknowledged = new HashSet<>();

  /** The highest configuration in a reply to a query. */
  private @Nullable Config highest;

  private ShardStatus() {}

  /** Adds handlers to an invariant that track the shards during the run. */
  static Law addedTo(Law law) {
    ShardStatus status = new ShardStatus();
    return law.answers(QueryArgs.class, (now, query, reply) -> status.reports(reply.config()))
        .receivesAnswer(
            QueryArgs.class, (now, query, reply) -> status.onConfig(now, reply.config()))
        .sends(GiveArgs.class, (now, give) -> status.sends(now, give.config(), give.shards(), true))
        .answers(
            FetchArgs.class,
            (now, fetch, reply) -> status.sends(now, fetch.config(), reply.shards(), false))
        .answers(GiveArgs.class, (now, give, reply) -> status.takes(now, give, reply.ok()))
        .answers(GetArgs.class, status::answers)
        .answers(PutArgs.class, status::answers)
        .answers(AppendArgs.class, status::answers)
        .describesRejections(status::context);
  }

  /** The group of a server, such as {@code g1}; the name itself for any other node. */
  private static String group(String node) {
    return node.startsWith("g") ? node.substring(0, node.length() - 1) : node;
  }

  private void reports(Config config) {
    if (highest == null || config.number() > highest.number()) {
      highest = config;
    }
  }

  private void onConfig(Moment now, Config config) {
    if (now.node().startsWith("g")) {
      received.merge(group(now.node()), config.number(), Math::max);
    }
  }

  private void sends(Moment now, int config, List<Shard> shards, boolean pushed) {
    for (Shard shard : shards) {
      HandOver one = new HandOver(shard.number(), config, group(now.node()), group(now.other()));
      if (sent.add(one)) {
        newest.merge(
            shard.number(),
            new Sent(one, pushed, now),
            (old, next) -> config >= old.handOver().config() ? next : old);
      }
    }
  }

  private void takes(Moment now, GiveArgs give, boolean ok) {
    for (Shard shard : ok ? give.shards() : List.<Shard>of()) {
      acknowledged.add(
          new HandOver(shard.number(), give.config(), group(now.other()), group(now.node())));
    }
  }

  private void answers(Moment now, Operation operation, StoreReply reply) {
    if (!reply.ok() && now.isPending()) {
      rejected.put(now.other(), new Rejected(Config.shardOf(operation.key()), now));
    }
  }

  private Optional<RejectionContext> context(String client) {
    return Optional.ofNullable(rejected.get(client))
        .filter(last -> last.moment().isPending())
        .map(last -> context(last.shard()));
  }

  private RejectionContext context(int shard) {
    List<String> sentences = new ArrayList<>();
    if (highest != null && shard < highest.owners().size()) {
      sentences.add(
          "Configuration %d, the highest in the replies to queries, assigns shard %d to g%d."
              .formatted(highest.number(), shard, highest.owners().get(shard)));
    }
    sentences.add(
        received.isEmpty()
            ? "No group has received a reply to a query."
            : received.entrySet().stream()
                .map(its -> its.getValue() + " by " + its.getKey())
                .collect(Collectors.joining(", ", "Highest configuration received: ", ".")));
    Sent last = newest.get(shard);
    sentences.add(
        last != null
            ? words(last)
            : "Shard %d began at g%d, and no hand-over of it was sent."
                .formatted(shard, Config.FIRST.owners().get(shard)));
    return new RejectionContext(
        String.join(" ", sentences), last == null ? List.of() : List.of(last.moment()));
  }

  private String words(Sent last) {
    HandOver its = last.handOver();
    String outcome = acknowledged.contains(its) ? " and acknowledged" : " but not acknowledged";
    return "Shard %d's highest-numbered hand-over, for configuration %d, was sent from %s to %s%s."
        .formatted(
            its.shard(),
            its.config(),
            its.from(),
            its.to().equals(its.from()) ? "itself" : its.to(),
            last.pushed() ? "," + outcome : "");
  }
}
