package paxoslab.junit.swarm;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import paxoslab.sim.Channel;
import paxoslab.sim.Latency;
import paxoslab.sim.Message;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;
import paxoslab.sim.World;
import paxoslab.trace.TraceEvent;

/** The random faults of a swarm: each seed uses a subset of the kinds. Times are microseconds. */
final class SwarmFaults {
  private enum Kind {
    ISOLATE_BUSIEST,
    ISOLATE_ANY,
    LOSE,
    DELAY,
    DUPLICATE,
    DISCONNECT_CLIENT,
    CRASH_ONE,
    CRASH_GROUP,
    CRASH_AFTER_MESSAGES,
    CRASH_AFTER_WRITES;

    boolean crashes() {
      return compareTo(CRASH_ONE) >= 0;
    }
  }

  /** The servers that stay away while the others must make progress. */
  private enum Minority {
    ANY,
    /** It keeps running and takes requests, while the others must take over. */
    BUSIEST,
    /** Those that reply to the busiest one crash, so it needs the ones that lag behind. */
    HELPERS
  }

  private static final List<Minority> MINORITIES =
      List.of(Minority.ANY, Minority.BUSIEST, Minority.BUSIEST, Minority.HELPERS, Minority.HELPERS);

  /** A reply that is this late still arrives before its call times out. */
  static final long SHORT_DELAY = 480_000;

  private static final long LONG_DELAY = 3_000_000;
  private static final long LONGEST_DOWNTIME = 300_000;
  private static final double CRASH_RATE = 0.1;

  /** The crashes that earlier messages and writes have triggered happen within this time. */
  private static final long CRASHES_DUE = 10_000;

  /** The number of replies, for each group, that tell which servers are active. */
  private static final int RECENT_REPLIES = 12;

  private final SwarmNetwork network;
  private final World world;
  private final List<Integer> servers;

  /** The sets of servers that each need only a majority. */
  private final List<List<Integer>> groups;

  /** Each fault aims at one of these: a group, or the servers that are in none. */
  private final List<List<Integer>> targets;

  private final List<Integer> clients;
  private final List<Integer> crashing;
  private final List<Kind> kinds;
  private final Channel background;

  /** Clients that lose their connection when the next reply is sent to them. */
  private final Set<Integer> doomed = new TreeSet<>();

  /** Those of them that have lost it. They may retry long after their operation took effect. */
  private final Set<Integer> disconnected = new TreeSet<>();

  SwarmFaults(
      SwarmNetwork network,
      List<List<Integer>> groups,
      List<Integer> clients,
      List<Integer> crashing,
      SwarmRandom random) {
    this.network = network;
    this.world = network.world();
    this.servers = network.servers();
    this.groups = groups;
    List<Integer> rest = new ArrayList<>(servers);
    groups.forEach(rest::removeAll);
    this.targets =
        Stream.concat(groups.stream(), Stream.of(rest)).filter(some -> !some.isEmpty()).toList();
    this.clients = clients;
    this.crashing = crashing;
    this.kinds = random.subset(Stream.of(Kind.values()).filter(this::isPossible).toList());
    this.background =
        switch (random.from(1, 6)) {
          case 1 -> Channel.swarm(world.choices());
          case 2 -> new Channel(Latency.uniform(500, 30_000), List.of());
          default -> Channel.reliable();
        };
  }

  private boolean isPossible(Kind kind) {
    return kind == Kind.DISCONNECT_CLIENT
        ? clients.size() > 1
        : !kind.crashes() || !crashing.isEmpty();
  }

  /** Starts the noise that this seed has under all its faults. */
  void begin() {
    network.channel(background);
  }

  /** Adds a fault to those that are in force. */
  void inject(SwarmWorkload workload, SwarmRandom random) {
    List<Integer> group = target(random);
    Predicate<Message> picked = someMessages(random);
    double share = random.onceIn(2) ? 1 : 0.5;
    long delay = random.onceIn(2) ? SHORT_DELAY : LONG_DELAY;
    Rule lose = (m, choices) -> choices.happens("drop", m, share) ? Verdict.DROP : Verdict.PASS;
    switch (random.one(kinds)) {
      case ISOLATE_BUSIEST -> isolate(busiest(group), group, random);
      case ISOLATE_ANY -> isolate(random.one(group), group, random);
      case LOSE -> add(picked, lose);
      case DELAY -> add(picked, Rule.delay(share, 1_000, delay));
      case DUPLICATE -> add(picked, Rule.duplicate(share, delay));
      case DISCONNECT_CLIENT -> disconnect(random.one(clients), workload, random);
      case CRASH_ONE -> crash(random.onceIn(2) ? busiest(group) : random.one(group));
      case CRASH_GROUP -> crashAndRestart(group);
      case CRASH_AFTER_MESSAGES ->
          add(
              picked.and(m -> group.contains(m.from()) && crashing.contains(m.from())),
              Rule.crash(CRASH_RATE, LONGEST_DOWNTIME));
      case CRASH_AFTER_WRITES ->
          network
              .player()
              .step(
                  "rule",
                  () ->
                      world.crashAfterWrites(
                          node -> group.contains(node) && crashing.contains(node),
                          CRASH_RATE,
                          LONGEST_DOWNTIME));
    }
  }

  List<List<Integer>> groups() {
    return groups;
  }

  /** The servers at which a fault aims. */
  List<Integer> target(SwarmRandom random) {
    return random.one(targets);
  }

  /** A third of all message types, of all links, or of all pairs of a type and a link. */
  private static Predicate<Message> someMessages(SwarmRandom random) {
    long salt = random.source().nextLong();
    ToIntFunction<Message> key =
        switch (random.from(1, 3)) {
          case 1 -> m -> m.type().hashCode();
          case 2 -> m -> Objects.hash(m.from(), m.to());
          default -> m -> Objects.hash(m.type(), m.from(), m.to());
        };
    return m -> new SwarmRandom(salt ^ (key.applyAsInt(m) * 0x9E3779B97F4A7C15L)).onceIn(3);
  }

  private void add(Predicate<Message> applies, Rule rule) {
    network.rule((m, choices) -> applies.test(m) ? rule.judge(m, choices) : Verdict.PASS);
  }

  /** The server that received the most replies lately: the leader, if the protocol has one. */
  int busiest(List<Integer> group) {
    return Collections.max(group, byRecentReplies(TraceEvent.DeliverReply::to));
  }

  /** Orders servers by how often they were at this end of the latest replies between servers. */
  private Comparator<Integer> byRecentReplies(ToIntFunction<TraceEvent.DeliverReply> end) {
    List<TraceEvent> events = network.events();
    int[] replies = new int[world.peers()];
    for (int i = events.size() - 1, seen = 0;
        i >= 0 && seen < RECENT_REPLIES * targets.size();
        i--) {
      if (events.get(i) instanceof TraceEvent.DeliverReply reply
          && Math.max(reply.from(), reply.to()) < world.peers()
          && reply.from() != reply.to()) {
        replies[end.applyAsInt(reply)]++;
        seen++;
      }
    }
    return Comparator.comparingInt(server -> replies[server]);
  }

  /** Cuts off a server with up to half of its group. Some clients may reach only that side. */
  void isolate(int server, List<Integer> group, SwarmRandom random) {
    List<Integer> others = others(server, group);
    List<Integer> side = new ArrayList<>(List.of(server));
    side.addAll(random.some(others, random.from(1, Math.max(1, group.size() / 2)) - 1));
    List<Integer> rest = new ArrayList<>(servers);
    rest.removeAll(side);
    if (!clients.isEmpty() && random.onceIn(2)) {
      side.addAll(random.some(clients, random.from(0, clients.size() - 1)));
    }
    network.partition(List.of(side, rest));
  }

  /** Cuts off one server from all others, in place of earlier cuts. */
  void isolateAlone(int server) {
    network.partition(List.of(List.of(server), others(server, servers)));
  }

  static List<Integer> others(int server, List<Integer> group) {
    return group.stream().filter(other -> other != server).toList();
  }

  /** Another server of the group, unless it has only this one. */
  static int other(int server, List<Integer> group, SwarmRandom random) {
    List<Integer> others = others(server, group);
    return others.isEmpty() ? server : random.one(others);
  }

  /**
   * Ends the faults for a bare majority of each group and for all servers outside the groups, and
   * returns these. The others are isolated, though clients still reach them if there is only one
   * group. No running server is restarted, because that could free one that is stuck.
   */
  List<Integer> healMajorities(SwarmRandom random) {
    List<Integer> away = new ArrayList<>();
    List<Integer> down = new ArrayList<>();
    for (List<Integer> group : groups) {
      List<Integer> order = random.some(group, group.size());
      List<Integer> minority = order.subList(0, (group.size() - 1) / 2);
      switch (random.one(MINORITIES)) {
        case ANY -> down.addAll(random.onceIn(2) ? minority : List.of());
        case BUSIEST -> Collections.swap(order, 0, order.indexOf(busiest(group)));
        case HELPERS -> {
          order.sort(byRecentReplies(TraceEvent.DeliverReply::from).reversed());
          down.addAll(minority);
        }
      }
      away.addAll(minority);
    }
    List<Integer> healed = servers.stream().filter(server -> !away.contains(server)).toList();
    network.channel(Channel.reliable());
    repair(healed);
    if (away.isEmpty()) {
      network.heal();
    } else {
      // Among several groups, a client may take an isolated replica's rejection for its group's.
      List<Integer> side = new ArrayList<>(healed);
      side.addAll(groups.size() > 1 ? clients : List.of());
      network.partition(Stream.concat(Stream.of(side), away.stream().map(List::of)).toList());
    }
    down.forEach(this::crash);
    return healed;
  }

  /** Ends all faults except those of disconnected clients. */
  void healAll() {
    repair(servers);
    network.heal();
  }

  void crashAndRestart(List<Integer> some) {
    some.forEach(this::crash);
    restart(some);
  }

  void crash(int server) {
    crash(server, 0);
  }

  /** The disk keeps this many of the server's unsynced writes. */
  void crash(int server, int kept) {
    if (crashing.contains(server)) {
      network.player().step("crash/" + server, () -> world.crash(server, kept));
    }
  }

  void restart(List<Integer> some) {
    for (int server : some) {
      if (crashing.contains(server)) {
        network.player().step("restart/" + server, () -> world.restart(server));
      }
    }
  }

  void disconnect(int client, SwarmWorkload workload, SwarmRandom random) {
    if (doomed.size() + 1 < clients.size() && doomed.add(client)) {
      network.rule((m, choices) -> judgeConnection(m));
      workload.request(client, random);
    }
  }

  private Verdict judgeConnection(Message m) {
    if (doomed.contains(m.to())) {
      disconnected.add(m.to());
    }
    boolean lost = disconnected.contains(m.to()) || disconnected.contains(m.from());
    return lost ? Verdict.DROP : Verdict.PASS;
  }

  void reconnectClients() {
    doomed.clear();
    disconnected.clear();
  }

  List<Integer> connectedClients() {
    return clients.stream().filter(client -> !doomed.contains(client)).toList();
  }

  /** Ends the faults of messages and disks, and waits for the crashes that they have triggered. */
  void endRules() {
    clearRules();
    network.run(CRASHES_DUE);
  }

  private void clearRules() {
    network.clearRules();
    if (!doomed.isEmpty()) {
      network.rule((m, choices) -> judgeConnection(m));
    }
  }

  /** Ends all faults except partitions and disconnected clients, and restarts these servers. */
  private void repair(List<Integer> restarted) {
    clearRules();
    if (kinds.stream().anyMatch(Kind::crashes)) {
      network.run(CRASHES_DUE);
    }
    restart(restarted);
  }
}
