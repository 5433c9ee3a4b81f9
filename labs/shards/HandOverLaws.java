package shards;

import static java.util.Objects.requireNonNull;
import static paxoslab.lab.ViolationMessage.headline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import shards.api.AppendArgs;
import shards.api.Config;
import shards.api.FetchArgs;
import shards.api.FetchReply;
import shards.api.GetArgs;
import shards.api.GiveArgs;
import shards.api.Operation;
import shards.api.PutArgs;
import shards.api.QueryArgs;
import shards.api.Shard;
import shards.api.StoreReply;
import shards.api.SwapArgs;

/**
 * The invariants on the group that gives a shard away: it must send the shard's latest values and
 * its duplicate table, and must then stop serving the shard.
 *
 * <p>A <i>hand-over</i> is a message that carries a shard to its next owner. It is either pushed in
 * a {@code GiveArgs} request, or pulled in the reply to a {@code FetchArgs}, and it names the
 * configuration that moves the shard. This class records each client's last acknowledged write, and
 * compares it with each hand-over. The invariants of one run share these records.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code a.follows(b)} means that b came before a or, if a is a reply,
 * before its request arrived.
 */
final class HandOverLaws {
  /** What a hand-over lacks of an acknowledged write. Each has its own invariant. */
  private enum Omission {
    /** The write's row in the duplicate table is missing, but its value may be there. */
    TABLE_ROW,
    /** Both the row and the written value are missing. */
    WHOLE_WRITE
  }

  /**
   * A put or append to which a server has replied ok.
   *
   * @param ownedSince the number of the configuration that gave the shard to that server's group
   * @param description the write for a report, such as {@code c0's put(a, "1")}
   * @param moment the reply
   */
  private record AcknowledgedWrite(
      int shard,
      int ownedSince,
      Operation request,
      String value,
      String description,
      Moment moment) {
    Moment step() {
      return moment.step("{p} answers %s", description);
    }
  }

  /** A configuration, and the moment at which a group's first server received it. */
  private record ReceivedConfig(Config config, Moment moment) {
    boolean assigns(int shard, int group) {
      return shard < config.owners().size() && config.owners().get(shard) == group;
    }
  }

  /**
   * A hand-over from the server {@code giver}, for the configuration with the number {@code
   * config}.
   */
  private record HandOver(int config, int toGroup, String giver, Moment moment) {}

  private record ShardAtGroup(int shard, int group) {}

  private record ConfigAtGroup(int config, int group) {}

  private static final Pattern NON_DIGITS = Pattern.compile("\\D");

  /** By client: the write that was acknowledged last. */
  private final Map<Integer, AcknowledgedWrite> lastWrites = new HashMap<>();

  /** By client: the highest opId of its gets, puts and appends that have reached a server. */
  private final Map<Integer, Integer> highestOpIds = new HashMap<>();

  private final Map<ShardOperationId, Moment> firstArrivals = new HashMap<>();

  /** The highest configuration number for which a shard has been sent to a group. */
  private final Map<ShardAtGroup, Integer> incomingConfigs = new HashMap<>();

  /** By shard: its latest hand-over. A pushed one counts only once it is acknowledged. */
  private final Map<Integer, HandOver> lastHandOvers = new HashMap<>();

  private final Map<ConfigAtGroup, ReceivedConfig> receivedConfigs = new HashMap<>();

  /** The clients that have asked to put a value at each key. */
  private final Map<String, Set<Integer>> putClientsByKey = new HashMap<>();

  /** The keys that a client has asked to swap. */
  private final Set<String> swappedKeys = new HashSet<>();

  List<Law> all() {
    return List.of(SameConfigurationLaw.law(), duplicateTable(), latestCopy(), formerOwner());
  }

  /** This invariant's handlers also record the clients' operations for the next two. */
  private Law duplicateTable() {
    Law law =
        Law.of("table-goes-along", "A shard is handed over with its duplicate table.")
            .from("handout, \"Suggested order\", step 4")
            .asks("How does the next owner learn which operations have been executed?");
    return addHandOverChecks(law, Omission.TABLE_ROW)
        .receives(GetArgs.class, this::recordArrival)
        .receives(PutArgs.class, this::recordArrival)
        .receives(AppendArgs.class, this::recordArrival)
        .receives(PutArgs.class, this::recordPut)
        .receives(
            SwapArgs.class, (_, swap) -> swappedKeys.addAll(List.of(swap.key(), swap.other())))
        .answers(
            PutArgs.class, (now, put, reply) -> recordWrite(now, put, "put", put.value(), reply))
        .answers(
            AppendArgs.class,
            (now, append, reply) -> recordWrite(now, append, "append", append.value(), reply));
  }

  private Law latestCopy() {
    Law law =
        Law.of(
                "latest-copy",
                "A shard is handed over with its latest values, whichever server sends it.")
            .from("handout, \"Suggested order\", step 4")
            .asks(
                "Which of its group's writes has {p} applied when it hands over a shard, and can the"
                    + " group still acknowledge others?");
    return addHandOverChecks(law, Omission.WHOLE_WRITE);
  }

  /** Makes an invariant check each pushed or pulled shard for one kind of omission. */
  private Law addHandOverChecks(Law law, Omission sought) {
    return law.receivesAnswer(QueryArgs.class, (now, _, reply) -> recordConfig(now, reply.config()))
        .sends(
            GiveArgs.class,
            (now, give) -> {
              for (Shard shard : give.shards()) {
                checkHandOver(now, give.config(), give.to(), shard, sought);
              }
            })
        .answers(
            FetchArgs.class,
            (now, fetch, reply) -> {
              for (Shard shard : handedOver(reply)) {
                checkHandOver(now, fetch.config(), fetch.to(), shard, sought);
              }
            });
  }

  /** A rejection hands nothing over, whatever else it contains. */
  static List<Shard> handedOver(FetchReply reply) {
    return reply.ok() ? reply.shards() : List.of();
  }

  private void recordConfig(Moment now, Config config) {
    if (isShardServer(now.node())) { // Clients query the master, too.
      receivedConfigs.putIfAbsent(
          new ConfigAtGroup(config.number(), groupOf(now)), new ReceivedConfig(config, now));
    }
  }

  private void recordArrival(Moment now, Operation operation) {
    highestOpIds.merge(operation.clientId(), operation.opId(), Math::max);
    firstArrivals.putIfAbsent(ShardOperationId.of(operation), now);
  }

  private void recordPut(Moment now, PutArgs put) {
    putClientsByKey.computeIfAbsent(put.key(), _ -> new HashSet<>()).add(put.clientId());
  }

  private void recordWrite(
      Moment now, Operation operation, String kind, String value, StoreReply reply) {
    if (reply.ok()) {
      String description =
          "%s's %s(%s, \"%s\")".formatted(now.other(), kind, operation.key(), value);
      int shard = Config.shardOf(operation.key());
      int ownedSince = incomingConfig(shard, groupOf(now));
      lastWrites.put(
          operation.clientId(),
          new AcknowledgedWrite(shard, ownedSince, operation, value, description, now));
    }
  }

  /** The number of the latest configuration for which a shard was sent to a group; 0 if none. */
  private int incomingConfig(int shard, int group) {
    return incomingConfigs.getOrDefault(new ShardAtGroup(shard, group), 0);
  }

  private void checkHandOver(Moment now, int config, int toGroup, Shard shard, Omission sought) {
    incomingConfigs.merge(new ShardAtGroup(shard.number(), toGroup), config, Math::max);
    for (AcknowledgedWrite write : lastWrites.values()) {
      if (!belongsInHandOver(write, shard, config) || isInDuplicateTable(write.request(), shard)) {
        continue;
      }
      boolean valueMayBeThere = mayContain(shard, write);
      if (sought == Omission.TABLE_ROW && valueMayBeThere) {
        reportMissingTableRow(now, toGroup, write);
      } else if (sought == Omission.WHOLE_WRITE && !valueMayBeThere) {
        reportMissingWrite(now, config, toGroup, write);
      }
    }
  }

  /**
   * Whether a hand-over must record a write. Writes at later owners are exempt, because a lagging
   * server may repeat an old hand-over. So are all but a client's latest operation, because the
   * client retries no earlier one.
   */
  private boolean belongsInHandOver(AcknowledgedWrite write, Shard shard, int config) {
    Operation request = write.request();
    return write.shard() == shard.number()
        && write.ownedSince() < config
        && request.opId() == requireNonNull(highestOpIds.get(request.clientId()));
  }

  private static boolean isInDuplicateTable(Operation request, Shard shard) {
    return shard.finished().stream()
        .anyMatch(row -> row.clientId() == request.clientId() && row.opId() >= request.opId());
  }

  /**
   * Whether the shard has the written value, or a swap or another client's put may have replaced
   * it.
   */
  private boolean mayContain(Shard shard, AcknowledgedWrite write) {
    String key = write.request().key();
    return write.value().isEmpty()
        || swappedKeys.contains(key)
        || shard.entries().stream()
            .anyMatch(entry -> entry.key().equals(key) && entry.value().contains(write.value()))
        || putClientsByKey.getOrDefault(key, Set.of()).stream()
            .anyMatch(client -> client != write.request().clientId());
  }

  private static void reportMissingTableRow(Moment now, int toGroup, AcknowledgedWrite write) {
    now.step("{p} hands over shard %d with no record of that operation", write.shard())
        .breaks(
            headline(
                    "g%d handed over shard %d with an incomplete duplicate table",
                    groupOf(now), write.shard())
                .detail(
                    "the copy for g%d has no record of %s, which %s had acknowledged",
                    toGroup, write.description(), write.moment().node()),
            write.step());
  }

  private void reportMissingWrite(Moment now, int config, int toGroup, AcknowledgedWrite write) {
    ReceivedConfig received = receivedConfigs.get(new ConfigAtGroup(config, groupOf(now)));
    List<Moment> proof = new ArrayList<>(List.of(write.step()));
    String timingText = "";
    // If the group already knew of the move when the write arrived, the report says so.
    if (received != null
        && received.assigns(write.shard(), toGroup)
        && write.moment().follows(received.moment())) {
      proof.add(
          received
              .moment()
              .step("{p} hears that configuration %d gives the shard to g%d", config, toGroup));
      timingText =
          followsInLog(write, received)
              ? " although it follows configuration %d in the group's log, and that gives the shard to g%d"
                  .formatted(config, toGroup)
              : " after configuration %d had assigned the shard to g%d".formatted(config, toGroup);
    }
    now.step("{p} hands over shard %d without that write", write.shard())
        .breaks(
            headline(
                    "%s handed over shard %d without %s",
                    now.node(), write.shard(), write.description())
                .detail("%s had acknowledged that write%s", write.moment().node(), timingText)
                .sentence("%s", describeEarlierHandOver(config, write.shard())),
            proof);
  }

  /**
   * Whether the write is known to come after the configuration in the group's log. Time alone
   * doesn't show that, because a server may still be finishing earlier writes.
   */
  private static boolean followsInLog(AcknowledgedWrite write, ReceivedConfig received) {
    Moment reply = write.moment();
    OptionalInt configPosition = reply.chosenAt(received.config());
    OptionalInt writePosition = reply.chosenAt((Record) write.request());
    return configPosition.isPresent()
        && writePosition.isPresent()
        && configPosition.getAsInt() < writePosition.getAsInt();
  }

  /**
   * A sentence to append to the report if the shard was already handed over for this configuration.
   */
  private String describeEarlierHandOver(int config, int shard) {
    HandOver previous = lastHandOvers.get(shard);
    return previous == null || previous.config() != config
        ? ""
        : previous.giver() + " had handed over that shard before";
  }

  private Law formerOwner() {
    return Law.of(
            "former-owner",
            "Once a shard has been handed over, only the receiving group serves it.")
        .from("handout, \"Suggested order\", step 4")
        .asks(
            "When may {p} hand over a shard, and how does it know whether it may still serve one?")
        .answers(
            GiveArgs.class,
            (now, give, reply) -> {
              if (reply.ok()) {
                for (Shard shard : give.shards()) {
                  recordHandOver(now, give.config(), give.to(), now.other(), shard.number());
                }
              }
            })
        .answers(
            FetchArgs.class,
            (now, fetch, reply) -> {
              for (Shard shard : handedOver(reply)) {
                recordHandOver(now, fetch.config(), fetch.to(), now.node(), shard.number());
              }
            })
        .answers(GetArgs.class, this::checkServedByOwner)
        .answers(PutArgs.class, this::checkServedByOwner)
        .answers(AppendArgs.class, this::checkServedByOwner);
  }

  private void recordHandOver(Moment now, int config, int group, String giver, int shard) {
    HandOver previous = lastHandOvers.get(shard);
    if (previous == null || config > previous.config()) {
      Moment step =
          giver.equals(now.node())
              ? now.step("{p} hands shard %d over to g%d", shard, group)
              : now.step("{p} acknowledges shard %d from {other}", shard);
      lastHandOvers.put(shard, new HandOver(config, group, giver, step));
    }
  }

  private void checkServedByOwner(Moment now, Operation operation, StoreReply reply) {
    int shard = Config.shardOf(operation.key());
    HandOver handOver = lastHandOvers.get(shard);
    if (!reply.ok() || handOver == null || handOver.toGroup() == groupOf(now)) {
      return;
    }
    // If the shard moves back, one server may serve it before another has acknowledged its arrival.
    boolean isMovingBack = incomingConfig(shard, groupOf(now)) > handOver.config();
    // A group may return a stored result for an operation that arrived while it owned the shard.
    Moment firstArrival = firstArrivals.get(ShardOperationId.of(operation));
    boolean arrivedAfterHandOver = firstArrival != null && firstArrival.follows(handOver.moment());
    if (arrivedAfterHandOver && !isMovingBack) {
      now.step("{p} serves that shard to {other}")
          .breaks(
              headline("%s served shard %d", now.node(), shard)
                  .clause(
                      "although %s had handed it over to g%d",
                      handOver.giver(), handOver.toGroup()),
              handOver.moment());
    }
  }

  /** Describes a key of a shard for a report, such as {@code with a = "1"} or {@code without a}. */
  static String describeKey(Shard shard, String key) {
    return shard.entries().stream()
        .filter(entry -> entry.key().equals(key))
        .map(entry -> "with %s = \"%s\"".formatted(key, entry.value()))
        .findFirst()
        .orElse("without " + key);
  }

  /** Whether a node is a server of a group, such as {@code g2a}, and not a master or a client. */
  static boolean isShardServer(String node) {
    return node.startsWith("g");
  }

  /** The group of the server at which an event happens: 2 for {@code g2a}. */
  static int groupOf(Moment now) {
    return Integer.parseInt(NON_DIGITS.matcher(now.node()).replaceAll(""));
  }
}
