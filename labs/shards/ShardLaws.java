package shards;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import shards.api.AppendArgs;
import shards.api.ChangeReply;
import shards.api.Config;
import shards.api.FetchArgs;
import shards.api.GetArgs;
import shards.api.GiveArgs;
import shards.api.JoinArgs;
import shards.api.LeaveArgs;
import shards.api.MoveArgs;
import shards.api.Operation;
import shards.api.PutArgs;
import shards.api.QueryArgs;
import shards.api.Shard;
import shards.api.StoreReply;
import shards.api.SwapArgs;

/** Invariants on the group that hands over a shard, whether it is pushed or pulled. */
final class ShardLaws {
  /** An operation that a group has acknowledged, and the configuration that gave it the shard. */
  private record Answered(
      int shard, int since, Operation asked, String value, String text, Moment moment) {
    Moment step() {
      return moment.step("{p} answers %s", text);
    }
  }

  /** A configuration, and the moment at which a group's first server received it. */
  private record ReceivedConfig(Config config, Moment moment) {
    boolean gives(int shard, int group) {
      return shard < config.owners().size() && config.owners().get(shard) == group;
    }
  }

  /** The latest hand-over of a shard, and the server that gave it away. */
  private record HandOver(int config, int to, String giver, Moment moment) {}

  private static final Pattern LETTERS = Pattern.compile("\\D");

  private final Map<Integer, Answered> writes = new HashMap<>();
  private final Map<Integer, Integer> latest = new HashMap<>();
  private final Map<List<Integer>, Moment> first = new HashMap<>();

  /** By shard and group: the latest configuration with which the shard went there. */
  private final Map<List<Integer>, Integer> arrivals = new HashMap<>();

  private final Map<Integer, HandOver> owners = new HashMap<>();

  /** By group and the configuration's number. */
  private final Map<List<Integer>, ReceivedConfig> told = new HashMap<>();

  /** By key: the clients that have asked to put a value there. */
  private final Map<String, Set<Integer>> replacers = new HashMap<>();

  private final Set<String> swapped = new HashSet<>();

  List<Law> all() {
    return Stream.of(configuration(), table(), latestCopy(), formerOwner())
        .map(Law::declaresFacts)
        .toList();
  }

  private Law configuration() {
    return Law.of(
            "same-configuration", "A configuration never changes, whichever server reports it.")
        .from("handout, \"Suggested order\", step 2")
        .asks(
            "How can two configurations get the same number, at one server of the master or at two?")
        .answers(QueryArgs.class, (now, query, answer) -> told(now, answer.config()))
        .answers(JoinArgs.class, this::changed)
        .answers(LeaveArgs.class, this::changed)
        .answers(MoveArgs.class, this::changed);
  }

  private void changed(Moment now, Object change, ChangeReply answer) {
    if (answer.ok()) {
      told(now, answer.config());
    }
  }

  private static void told(Moment now, Config config) {
    now.mustStay(
        "configuration " + config.number(),
        config.owners(),
        "{p} reports that the shards' owners in configuration %d are {new}, but an earlier reply said {old}."
            .formatted(config.number()));
  }

  private Law table() {
    return leaving(
            Law.of("table-goes-along", "A shard is handed over with its duplicate table.")
                .from("handout, \"Suggested order\", step 4")
                .asks("How does the next owner learn which operations have been executed?"),
            true)
        .receives(GetArgs.class, this::received)
        .receives(PutArgs.class, this::received)
        .receives(AppendArgs.class, this::received)
        .receives(PutArgs.class, this::replaces)
        .receives(SwapArgs.class, (now, swap) -> swapped.addAll(List.of(swap.key(), swap.other())))
        .answers(PutArgs.class, (now, put, answer) -> wrote(now, put, "put", put.value(), answer))
        .answers(
            AppendArgs.class,
            (now, append, answer) -> wrote(now, append, "append", append.value(), answer));
  }

  private Law latestCopy() {
    return leaving(
        Law.of(
                "latest-copy",
                "A shard is handed over with its latest values, whichever server sends it.")
            .from("handout, \"Suggested order\", step 4")
            .asks(
                "Which of its group's writes has {p} applied when it hands over a shard, and can the"
                    + " group still acknowledge others?"),
        false);
  }

  /**
   * Checks each shard that leaves its group.
   *
   * @param kept true to check shards that may have the written values, false to check those that
   *     lack some
   */
  private Law leaving(Law law, boolean kept) {
    return law.receivesAnswer(
            QueryArgs.class,
            (now, query, answer) -> {
              if (now.node().startsWith("g")) { // Clients query the master, too.
                told.putIfAbsent(
                    List.of(groupOf(now), answer.config().number()),
                    new ReceivedConfig(answer.config(), now));
              }
            })
        .sends(
            GiveArgs.class,
            (now, give) ->
                give.shards().forEach(s -> leaves(now, give.config(), give.to(), s, kept)))
        .answers(
            FetchArgs.class,
            (now, fetch, answer) ->
                answer.shards().forEach(s -> leaves(now, fetch.config(), fetch.to(), s, kept)));
  }

  private void received(Moment now, Operation operation) {
    latest.merge(operation.clientId(), operation.opId(), Math::max);
    first.putIfAbsent(List.of(operation.clientId(), operation.opId()), now);
  }

  private void replaces(Moment now, PutArgs put) {
    replacers.computeIfAbsent(put.key(), any -> new HashSet<>()).add(put.clientId());
  }

  private void wrote(
      Moment now, Operation operation, String kind, String value, StoreReply answer) {
    if (answer.ok()) {
      String text = "%s's %s(%s, \"%s\")".formatted(now.other(), kind, operation.key(), value);
      int shard = Config.shardOf(operation.key());
      int since = arrivals.getOrDefault(List.of(shard, groupOf(now)), 0);
      writes.put(operation.clientId(), new Answered(shard, since, operation, value, text, now));
    }
  }

  /**
   * Checks only each client's latest operation, because a client retries no earlier one. A lagging
   * server may repeat a hand-over, which then lacks the next owner's writes.
   */
  private void leaves(Moment now, int config, int to, Shard shard, boolean kept) {
    arrivals.merge(List.of(shard.number(), to), config, Math::max);
    writes.forEach(
        (client, write) -> {
          if (write.shard() == shard.number()
              && write.since() < config
              && write.asked().opId() == requireNonNull(latest.get(client))
              && shard.finished().stream()
                  .noneMatch(f -> f.clientId() == client && f.opId() >= write.asked().opId())
              && kept == mayHave(shard, write)) {
            if (kept) {
              lacksRecord(now, to, write);
            } else {
              lacksWrite(now, config, to, write);
            }
          }
        });
  }

  /** True if the shard has what was written, or another operation may have replaced that. */
  private boolean mayHave(Shard shard, Answered write) {
    String key = write.asked().key();
    return write.value().isEmpty()
        || swapped.contains(key)
        || shard.entries().stream()
            .anyMatch(e -> e.key().equals(key) && e.value().contains(write.value()))
        || replacers.getOrDefault(key, Set.of()).stream()
            .anyMatch(client -> client != write.asked().clientId());
  }

  private static void lacksRecord(Moment now, int to, Answered write) {
    now.step("{p} hands over shard %d with no record of that operation", write.shard())
        .breaks(
            "g%d handed over shard %d with an incomplete duplicate table: the copy for g%d has no record of %s, which %s had acknowledged."
                .formatted(groupOf(now), write.shard(), to, write.text(), write.moment().node()),
            write.step());
  }

  private void lacksWrite(Moment now, int config, int to, Answered write) {
    ReceivedConfig news = told.get(List.of(groupOf(now), config));
    List<Moment> proof = new ArrayList<>(List.of(write.step()));
    String when = "";
    if (news != null && news.gives(write.shard(), to) && write.moment().follows(news.moment())) {
      proof.add(
          news.moment().step("{p} hears that configuration %d gives the shard to g%d", config, to));
      when =
          isAfter(write, news)
              ? " although it follows configuration %d in the group's log, and that gives the shard to g%d"
                  .formatted(config, to)
              : " after configuration %d had assigned the shard to g%d".formatted(config, to);
    }
    now.step("{p} hands over shard %d without that write", write.shard())
        .breaks(
            "%s handed over shard %d without an acknowledged write: it lacks %s, which %s had acknowledged%s.%s"
                .formatted(
                    now.node(),
                    write.shard(),
                    write.text(),
                    write.moment().node(),
                    when,
                    latest(config, write.shard())),
            proof);
  }

  /** Compares log positions, because a server may finish writes that precede the configuration. */
  private static boolean isAfter(Answered write, ReceivedConfig news) {
    Moment answer = write.moment();
    OptionalInt moved = answer.chosenAt(news.config());
    OptionalInt written = answer.chosenAt((Record) write.asked());
    return moved.isPresent() && written.isPresent() && moved.getAsInt() < written.getAsInt();
  }

  /** Another server of the group may have handed over the same shard already. */
  private String latest(int config, int shard) {
    HandOver before = owners.get(shard);
    return before == null || before.config() != config
        ? ""
        : " %s had handed over that shard before.".formatted(before.giver());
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
            (now, give, answer) -> {
              if (answer.ok()) {
                give.shards()
                    .forEach(s -> owns(now, give.config(), give.to(), now.other(), s.number()));
              }
            })
        .answers(
            FetchArgs.class,
            (now, fetch, answer) ->
                answer
                    .shards()
                    .forEach(s -> owns(now, fetch.config(), fetch.to(), now.node(), s.number())))
        .answers(GetArgs.class, this::answered)
        .answers(PutArgs.class, this::answered)
        .answers(AppendArgs.class, this::answered);
  }

  private void owns(Moment now, int config, int group, String giver, int shard) {
    HandOver before = owners.get(shard);
    if (before == null || config > before.config()) {
      Moment step =
          giver.equals(now.node())
              ? now.step("{p} hands shard %d over to g%d", shard, group)
              : now.step("{p} acknowledges shard %d from {other}", shard);
      owners.put(shard, new HandOver(config, group, giver, step));
    }
  }

  /**
   * A group may return a stored result for an operation that arrived while it owned the shard. And
   * if the shard moves back, one server may serve it before another has acknowledged its arrival.
   */
  private void answered(Moment now, Operation operation, StoreReply answer) {
    int shard = Config.shardOf(operation.key());
    HandOver handOver = owners.get(shard);
    Moment asked = first.get(List.of(operation.clientId(), operation.opId()));
    if (answer.ok()
        && handOver != null
        && handOver.to() != groupOf(now)
        && arrivals.getOrDefault(List.of(shard, groupOf(now)), 0) <= handOver.config()
        && asked != null
        && asked.follows(handOver.moment())) {
      now.step("{p} serves that shard to {other}")
          .breaks(
              "%s served shard %d, although %s had handed it over to g%d."
                  .formatted(now.node(), shard, handOver.giver(), handOver.to()),
              handOver.moment());
    }
  }

  /** What a hand-over says of a key, such as {@code with a = "1"} or {@code without a}. */
  static String with(Shard shard, String key) {
    return shard.entries().stream()
        .filter(entry -> entry.key().equals(key))
        .map(entry -> "with %s = \"%s\"".formatted(key, entry.value()))
        .findFirst()
        .orElse("without " + key);
  }

  static int groupOf(Moment now) {
    return Integer.parseInt(LETTERS.matcher(now.node()).replaceAll(""));
  }
}
