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
import shards.api.GiveReply;
import shards.api.Operation;
import shards.api.PutArgs;
import shards.api.QueryArgs;
import shards.api.Shard;
import shards.api.StoreReply;

/**
 * Describes where a shard is, for the report on an operation that servers keep rejecting. The
 * description says which group the latest configuration assigns the shard to, which configuration
 * each group has received, and whether the shard was handed over (sent to its next owner).
 */
final class ShardStatus {
  private record Rejected(int shard, Moment moment) {}

  /**
   * A shard's move between two groups. These are the groups of the actual sender and receiver,
   * because the group numbers inside the message may be wrong.
   */
  private record HandOver(int shard, int config, String from, String to) {}

  /** Whether a shard travels in a request, which is acknowledged, or in a reply, which isn't. */
  private enum Direction {
    PUSHED,
    PULLED
  }

  /** The first message of a hand-over. */
  private record Sent(HandOver handOver, Direction direction, Moment moment) {}

  /** The latest rejected operation of each client. */
  private final Map<String, Rejected> rejected = new HashMap<>();

  /** By group, the highest configuration that one of its servers has received. */
  private final Map<String, Integer> highestConfigByGroup = new TreeMap<>();

  /** By shard, the hand-over with the highest configuration. */
  private final Map<Integer, Sent> newestByShard = new HashMap<>();

  private final Set<HandOver> sent = new HashSet<>();
  private final Set<HandOver> acknowledged = new HashSet<>();

  /** The highest configuration in a reply to a query. */
  private @Nullable Config highestConfig;

  private ShardStatus() {}

  /** Adds handlers to an invariant that track the shards during the run. */
  static Law addTo(Law law) {
    ShardStatus status = new ShardStatus();
    return law.answers(
            QueryArgs.class, (_, _, reply) -> status.recordReportedConfig(reply.config()))
        .receivesAnswer(
            QueryArgs.class, (now, _, reply) -> status.recordReceivedConfig(now, reply.config()))
        .sends(
            GiveArgs.class,
            (now, give) ->
                status.recordHandOver(now, give.config(), give.shards(), Direction.PUSHED))
        .answers(
            FetchArgs.class,
            (now, fetch, reply) ->
                status.recordHandOver(
                    now, fetch.config(), HandOverLaws.handedOver(reply), Direction.PULLED))
        .answers(GiveArgs.class, status::recordAcknowledgement)
        .answers(GetArgs.class, status::recordRejection)
        .answers(PutArgs.class, status::recordRejection)
        .answers(AppendArgs.class, status::recordRejection)
        .describesRejections(status::describeRejection);
  }

  /** The group of a server, such as {@code g1}; the name itself for any other node. */
  private static String groupName(String node) {
    return HandOverLaws.isShardServer(node) ? node.substring(0, node.length() - 1) : node;
  }

  private void recordReportedConfig(Config config) {
    if (highestConfig == null || config.number() > highestConfig.number()) {
      highestConfig = config;
    }
  }

  private void recordReceivedConfig(Moment now, Config config) {
    if (HandOverLaws.isShardServer(now.node())) {
      highestConfigByGroup.merge(groupName(now.node()), config.number(), Math::max);
    }
  }

  private void recordHandOver(Moment now, int config, List<Shard> shards, Direction direction) {
    for (Shard shard : shards) {
      HandOver handOver =
          new HandOver(shard.number(), config, groupName(now.node()), groupName(now.other()));
      if (sent.add(handOver)) {
        newestByShard.merge(
            shard.number(),
            new Sent(handOver, direction, now),
            (old, next) -> config >= old.handOver().config() ? next : old);
      }
    }
  }

  private void recordAcknowledgement(Moment now, GiveArgs give, GiveReply reply) {
    if (!reply.ok()) {
      return;
    }
    for (Shard shard : give.shards()) {
      acknowledged.add(
          new HandOver(
              shard.number(), give.config(), groupName(now.other()), groupName(now.node())));
    }
  }

  private void recordRejection(Moment now, Operation operation, StoreReply reply) {
    if (!reply.ok() && now.isPending()) {
      rejected.put(now.other(), new Rejected(Config.shardOf(operation.key()), now));
    }
  }

  private Optional<RejectionContext> describeRejection(String client) {
    return Optional.ofNullable(rejected.get(client))
        .filter(last -> last.moment().isPending())
        .map(last -> describeShard(last.shard()));
  }

  private RejectionContext describeShard(int shard) {
    List<String> sentences = new ArrayList<>();
    if (highestConfig != null && shard < highestConfig.owners().size()) {
      sentences.add(
          "Configuration %d, the highest in the replies to queries, assigns shard %d to g%d."
              .formatted(highestConfig.number(), shard, highestConfig.owners().get(shard)));
    }
    sentences.add(
        highestConfigByGroup.isEmpty()
            ? "No group has received a reply to a query."
            : highestConfigByGroup.entrySet().stream()
                .map(entry -> entry.getValue() + " by " + entry.getKey())
                .collect(Collectors.joining(", ", "Highest configuration received: ", ".")));
    Sent last = newestByShard.get(shard);
    sentences.add(
        last != null
            ? describeHandOver(last)
            : "Shard %d began at g%d, and no hand-over of it was sent."
                .formatted(shard, Config.FIRST.owners().get(shard)));
    return new RejectionContext(
        String.join(" ", sentences), last == null ? List.of() : List.of(last.moment()));
  }

  private String describeHandOver(Sent last) {
    HandOver handOver = last.handOver();
    String outcome =
        acknowledged.contains(handOver) ? " and acknowledged" : " but not acknowledged";
    return "Shard %d's highest-numbered hand-over, for configuration %d, was sent from %s to %s%s."
        .formatted(
            handOver.shard(),
            handOver.config(),
            handOver.from(),
            handOver.to().equals(handOver.from()) ? "itself" : handOver.to(),
            last.direction() == Direction.PUSHED ? "," + outcome : "");
  }
}
