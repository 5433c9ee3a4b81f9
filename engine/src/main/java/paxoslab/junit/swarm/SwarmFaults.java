package paxoslab.junit.swarm;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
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

/**
 * Injects and ends the faults of a swarm test: partitions, lost, delayed and duplicated messages,
 * disconnected clients, and crashes.
 *
 * <p>Each seed enables a random subset of the kinds of fault, from which {@link #inject} picks one.
 * Faults accumulate until {@link #healAll} or {@link #healMajorities} ends them. The test doesn't
 * know the protocol, so it treats the {@linkplain #busiest busiest} server as the leader.
 *
 * <p>Servers and clients are identified by their node numbers. Times are in microseconds. A {@link
 * Rule} is a network fault that decides the fate of each message.
 */
final class SwarmFaults {
  /** The kinds of fault, with the crashes last. */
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

    boolean isCrash() {
      return compareTo(CRASH_ONE) >= 0;
    }
  }

  /** How {@link #healMajorities} picks the minority of a group that stays isolated. */
  private enum Minority {
    /** Random servers, which also crash in half of the cases. */
    ANY,
    /** Includes the leader, which keeps running while the others must take over. */
    BUSIEST,
    /** The servers that replied most often. They crash, so the leader needs those that lag. */
    ACTIVE_FOLLOWERS
  }

  private static final List<Minority> WEIGHTED_MINORITIES =
      List.of(
          Minority.ANY,
          Minority.BUSIEST,
          Minority.BUSIEST,
          Minority.ACTIVE_FOLLOWERS,
          Minority.ACTIVE_FOLLOWERS);

  /** A reply that is this late still arrives before its call times out. */
  static final long SHORT_DELAY = 480_000;

  private static final long LONG_DELAY = 3_000_000;
  private static final long MAX_DOWNTIME = 300_000;
  private static final double CRASH_RATE = 0.1;

  /** The crashes that earlier messages and writes have triggered happen within this time. */
  private static final long PENDING_CRASH_TIME = 10_000;

  /** How many of the latest replies per target are counted to find the active servers. */
  private static final int RECENT_REPLIES = 12;

  private final SwarmNetwork network;
  private final World world;
  private final List<Integer> servers;

  /** The sets of servers that each need only a majority. */
  private final List<List<Integer>> groups;

  /** Each fault aims at one of these: a group, or the servers that are in none. */
  private final List<List<Integer>> targets;

  private final List<Integer> clients;

  /** The servers that may crash. Attempts to crash or restart any other server do nothing. */
  private final List<Integer> crashable;

  /** The kinds of fault that this seed enables. */
  private final List<Kind> kinds;

  /** This seed's latency and random message faults, to which the injected faults are added. */
  private final Channel background;

  /** Clients that lose their connection when the next reply is sent to them. */
  private final Set<Integer> clientsToDisconnect = new TreeSet<>();

  /**
   * Clients that have lost their connection. They may retry long after their operation took effect.
   */
  private final Set<Integer> disconnectedClients = new TreeSet<>();

  SwarmFaults(
      SwarmNetwork network,
      List<List<Integer>> groups,
      List<Integer> clients,
      List<Integer> crashable,
      SwarmRandom random) {
    this.network = network;
    this.world = network.world();
    this.servers = network.servers();
    this.groups = groups;
    List<Integer> ungrouped = new ArrayList<>(servers);
    groups.forEach(ungrouped::removeAll);
    this.targets =
        Stream.concat(groups.stream(), Stream.of(ungrouped))
            .filter(target -> !target.isEmpty())
            .toList();
    this.clients = clients;
    this.crashable = crashable;
    this.kinds = random.subset(Stream.of(Kind.values()).filter(this::isPossible).toList());
    this.background =
        switch (random.between(1, 6)) {
          case 1 -> Channel.swarm(world.choices());
          case 2 ->
              new Channel(
                  Latency.uniform(/* lowMicros= */ 500, /* highMicros= */ 30_000), List.of());
          default -> Channel.reliable();
        };
  }

  private boolean isPossible(Kind kind) {
    if (kind == Kind.DISCONNECT_CLIENT) {
      return clients.size() > 1;
    }
    return !kind.isCrash() || !crashable.isEmpty();
  }

  void useBackgroundChannel() {
    network.setChannel(background);
  }

  /** Adds one random fault. Earlier faults continue, except that a partition replaces another. */
  void inject(SwarmWorkload workload, SwarmRandom random) {
    List<Integer> group = pickTarget(random);
    Predicate<Message> affected = randomMessageFilter(random);
    double probability = random.onceIn(2) ? 1 : 0.5;
    long delay = random.onceIn(2) ? SHORT_DELAY : LONG_DELAY;
    Rule lose =
        (m, choices) -> choices.happens("drop", m, probability) ? Verdict.DROP : Verdict.PASS;
    switch (random.pick(kinds)) {
      case ISOLATE_BUSIEST -> isolate(busiest(group), group, random);
      case ISOLATE_ANY -> isolate(random.pick(group), group, random);
      case LOSE -> addRule(affected, lose);
      case DELAY -> addRule(affected, Rule.delay(probability, /* lowMicros= */ 1_000, delay));
      case DUPLICATE -> addRule(affected, Rule.duplicate(probability, delay));
      case DISCONNECT_CLIENT -> disconnect(random.pick(clients), workload, random);
      case CRASH_ONE -> crash(random.onceIn(2) ? busiest(group) : random.pick(group));
      case CRASH_GROUP -> crashAndRestart(group);
      case CRASH_AFTER_MESSAGES ->
          addRule(
              affected.and(m -> group.contains(m.from()) && crashable.contains(m.from())),
              Rule.crash(CRASH_RATE, MAX_DOWNTIME));
      case CRASH_AFTER_WRITES -> crashAfterWrites(group);
    }
  }

  private void crashAfterWrites(List<Integer> group) {
    IntPredicate mayCrash = node -> group.contains(node) && crashable.contains(node);
    network.player().step("rule", () -> world.crashAfterWrites(mayCrash, CRASH_RATE, MAX_DOWNTIME));
  }

  List<List<Integer>> groups() {
    return groups;
  }

  /** Picks the set of servers at which a fault aims. */
  List<Integer> pickTarget(SwarmRandom random) {
    return random.pick(targets);
  }

  /**
   * Returns a filter that matches a random third of the message types, of the links, or of the
   * pairs of both. It hashes the message, so it gives the same answer each time.
   */
  private static Predicate<Message> randomMessageFilter(SwarmRandom random) {
    long salt = random.source().nextLong();
    ToIntFunction<Message> key =
        switch (random.between(1, 3)) {
          case 1 -> m -> m.type().hashCode();
          case 2 -> m -> Objects.hash(m.from(), m.to());
          default -> m -> Objects.hash(m.type(), m.from(), m.to());
        };
    // Multiplying by the golden-ratio constant turns similar hashes into very different seeds.
    return m -> new SwarmRandom(salt ^ (key.applyAsInt(m) * 0x9E3779B97F4A7C15L)).onceIn(3);
  }

  private void addRule(Predicate<Message> applies, Rule rule) {
    network.addRule((m, choices) -> applies.test(m) ? rule.judge(m, choices) : Verdict.PASS);
  }

  /** The server that received the most replies lately: the leader, if the protocol has one. */
  int busiest(List<Integer> group) {
    return Collections.max(group, byRecentReplies(TraceEvent.DeliverReply::to));
  }

  /**
   * Orders servers by how many of the latest replies between servers they sent or received.
   *
   * @param endpoint selects a reply's sender or its receiver
   */
  private Comparator<Integer> byRecentReplies(ToIntFunction<TraceEvent.DeliverReply> endpoint) {
    List<TraceEvent> events = network.events();
    int[] replies = new int[world.peers()];
    int remaining = RECENT_REPLIES * targets.size();
    for (int i = events.size() - 1; i >= 0 && remaining > 0; i--) {
      if (events.get(i) instanceof TraceEvent.DeliverReply reply
          && Math.max(reply.from(), reply.to()) < world.peers()
          && reply.from() != reply.to()) {
        replies[endpoint.applyAsInt(reply)]++;
        remaining--;
      }
    }
    return Comparator.comparingInt(server -> replies[server]);
  }

  /** Cuts off a server with up to half of its group. Some clients may reach only that side. */
  void isolate(int server, List<Integer> group, SwarmRandom random) {
    List<Integer> others = allExcept(server, group);
    List<Integer> side = new ArrayList<>(List.of(server));
    int sideSize = random.between(1, Math.max(1, group.size() / 2));
    side.addAll(random.sample(others, sideSize - 1));
    List<Integer> rest = new ArrayList<>(servers);
    rest.removeAll(side);
    if (!clients.isEmpty() && random.onceIn(2)) {
      side.addAll(random.sample(clients, random.between(0, clients.size() - 1)));
    }
    network.partition(List.of(side, rest));
  }

  /** Cuts off one server from all others, in place of earlier cuts. */
  void isolateAlone(int server) {
    network.partition(List.of(List.of(server), allExcept(server, servers)));
  }

  static List<Integer> allExcept(int server, List<Integer> group) {
    return group.stream().filter(other -> other != server).toList();
  }

  /** Picks another server of the group, or returns this one if it is the only member. */
  static int pickOther(int server, List<Integer> group, SwarmRandom random) {
    List<Integer> others = allExcept(server, group);
    return others.isEmpty() ? server : random.pick(others);
  }

  /**
   * Ends the faults for the smallest majority of each group and for all servers outside the groups,
   * and notes and returns these servers. The others are isolated, though clients still reach them
   * if there is only one group. No running server is restarted, because that could hide that it is
   * stuck.
   */
  List<Integer> healMajorities(SwarmRandom random) {
    List<Integer> isolated = new ArrayList<>();
    List<Integer> toCrash = new ArrayList<>();
    for (List<Integer> group : groups) {
      List<Integer> order = random.sample(group, group.size());
      // This is a view, so reordering the servers below changes who is in the minority.
      List<Integer> minority = order.subList(0, (group.size() - 1) / 2);
      switch (random.pick(WEIGHTED_MINORITIES)) {
        case ANY -> toCrash.addAll(random.onceIn(2) ? minority : List.of());
        case BUSIEST -> Collections.swap(order, 0, order.indexOf(busiest(group)));
        case ACTIVE_FOLLOWERS -> {
          order.sort(byRecentReplies(TraceEvent.DeliverReply::from).reversed());
          toCrash.addAll(minority);
        }
      }
      isolated.addAll(minority);
    }
    List<Integer> healed = servers.stream().filter(server -> !isolated.contains(server)).toList();
    network.setChannel(Channel.reliable());
    clearRulesAndRestart(healed);
    if (isolated.isEmpty()) {
      network.heal();
    } else {
      // With several groups, clients must not reach an isolated replica, because they could mistake
      // its stale rejection for the answer of its whole group.
      List<Integer> side = new ArrayList<>(healed);
      side.addAll(groups.size() > 1 ? clients : List.of());
      network.partition(Stream.concat(Stream.of(side), isolated.stream().map(List::of)).toList());
    }
    toCrash.forEach(this::crash);
    network.noteHealed(healed);
    return healed;
  }

  /** Ends all faults except those of disconnected clients. */
  void healAll() {
    clearRulesAndRestart(servers);
    network.heal();
  }

  void crashAndRestart(List<Integer> nodes) {
    nodes.forEach(this::crash);
    restart(nodes);
  }

  void crash(int server) {
    crash(server, /* keptWrites= */ 0);
  }

  /** Crashes a server, whose disk keeps this many of its unsynced writes. */
  void crash(int server, int keptWrites) {
    if (crashable.contains(server)) {
      network.player().step("crash/" + server, () -> world.crash(server, keptWrites));
    }
  }

  void restart(List<Integer> nodes) {
    for (int server : nodes) {
      if (crashable.contains(server)) {
        network.player().step("restart/" + server, () -> world.restart(server));
      }
    }
  }

  /**
   * Starts an operation at a client, and cuts the client off just before it gets a reply. Does
   * nothing if the client is already cut off, or is the last connected one.
   */
  void disconnect(int client, SwarmWorkload workload, SwarmRandom random) {
    if (clientsToDisconnect.size() + 1 < clients.size() && clientsToDisconnect.add(client)) {
      network.addRule((m, _) -> dropIfDisconnected(m));
      workload.request(client, random);
    }
  }

  /**
   * Drops the messages of disconnected clients. The first reply to a client in {@link
   * #clientsToDisconnect} disconnects it.
   */
  private Verdict dropIfDisconnected(Message m) {
    if (clientsToDisconnect.contains(m.to())) {
      disconnectedClients.add(m.to());
    }
    boolean lost = disconnectedClients.contains(m.to()) || disconnectedClients.contains(m.from());
    return lost ? Verdict.DROP : Verdict.PASS;
  }

  void reconnectClients() {
    clientsToDisconnect.clear();
    disconnectedClients.clear();
  }

  List<Integer> connectedClients() {
    return clients.stream().filter(client -> !clientsToDisconnect.contains(client)).toList();
  }

  /** Ends the faults of messages and disks, and waits for the crashes that they have triggered. */
  void endRules() {
    clearRules();
    network.run(PENDING_CRASH_TIME);
  }

  private void clearRules() {
    network.clearRules();
    if (!clientsToDisconnect.isEmpty()) {
      network.addRule((m, _) -> dropIfDisconnected(m));
    }
  }

  /** Ends all faults except partitions and disconnected clients, and restarts these servers. */
  private void clearRulesAndRestart(List<Integer> restarted) {
    clearRules();
    if (kinds.stream().anyMatch(Kind::isCrash)) {
      network.run(PENDING_CRASH_TIME);
    }
    restart(restarted);
  }
}
