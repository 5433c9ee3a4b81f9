package paxoslab.junit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import paxoslab.sim.Channel;
import paxoslab.sim.Choices;
import paxoslab.sim.Latency;
import paxoslab.sim.Message;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;

/**
 * A randomized test that runs the student's servers against scripted ones. A scripted server is a
 * {@link HonestServer}: it follows the protocol, but has no timers, so this class decides when it
 * acts. Each seed gives a different schedule.
 *
 * <p>The test has two phases. The first consists of rounds with random network faults and
 * operations. In each round, either one scripted server is <em>active</em> and acts several times,
 * or all are silent, so that the student's server can take over as leader. In the second phase the
 * network is reliable, and all operations must complete.
 */
public final class Storm {
  private static final int ROUNDS = 20;

  /** No scripted server is active, so the student's server may take over. */
  private static final int NOBODY = -1;

  /** How long a deaf server (one that receives nothing) keeps sending; longer than any timeout. */
  private static final int DEAF_MILLIS = 2_200;

  /** Milliseconds after which the student's server notices that the others are silent. */
  private static final int TAKEOVER_MILLIS = 600;

  /** How often each scripted server acts at the end, so that the others catch up with it. */
  private static final int CATCH_UP_ACTIONS = 6;

  /** The time that the student's server has in each attempt to take over and serve all clients. */
  private static final long RECOVERY_MICROS = 8_000_000;

  private static final int RECOVERY_ATTEMPTS = 4;

  /** The student's server crashes right after one in this many actions of scripted servers. */
  private static final int CRASH_ONCE_IN = 10;

  private static final int MAX_ACTION_GAP_MILLIS = 60;
  private static final int MAX_SILENT_ROUND_MILLIS = 300;

  private final LessonNetwork network;
  private final List<Integer> studentServers;
  private final Map<Integer, HonestServer> scriptedServers = new LinkedHashMap<>();

  /** The <i>rivals</i>: scripted servers that a client could use instead of the student's. */
  private final Set<Integer> rivals = new HashSet<>();

  private final StormWorkload workload;
  private final Random random;

  /** The student's server; if there are several, the one that the current faults target. */
  private int targetServer;

  private boolean hasClients = true;
  private boolean hasCrashes;

  Storm(
      LessonNetwork network,
      List<Integer> studentServers,
      IntFunction<HonestServer> scriptedServerFactory,
      StormWorkload workload) {
    this.network = network;
    this.studentServers = List.copyOf(studentServers);
    this.workload = workload;
    this.random = network.random();
    for (int server : servers()) {
      if (!studentServers.contains(server)) {
        HonestServer scripted = scriptedServerFactory.apply(server);
        scriptedServers.put(server, scripted);
        network.play(server, scripted::answer); // Replaces the student's code at that server.
      }
    }
    if (studentServers.isEmpty()
        || scriptedServers.size() + studentServers.size() != servers().size()
        || scriptedServers.isEmpty()) {
      throw new IllegalArgumentException(
          "a randomized test needs student servers and scripted ones; %s must be some of %s"
              .formatted(studentServers, servers()));
    }
    this.targetServer = studentServers.getFirst();
    scriptedServers.keySet().stream().filter(workload::isRival).forEach(rivals::add);
  }

  private List<Integer> servers() {
    return IntStream.range(0, network.world.peers()).boxed().toList();
  }

  /** Also crashes the student's server, and restarts it from its disk. */
  public Storm withCrashes() {
    hasCrashes = true;
    return this;
  }

  /** Runs the test without client operations. */
  public Storm withoutClients() {
    hasClients = false;
    return this;
  }

  /** Runs the random faults, and then a reliable phase in which all operations must complete. */
  public void play() {
    network.player.markRandomized();
    injectFaults();
    recover();
  }

  private void injectFaults() {
    int active = NOBODY;
    for (int round = 0; round < ROUNDS; round++) {
      if (!onceIn(3)) {
        replaceNetworkFaults();
      }
      mayStartOperations();
      if (hasCrashes && onceIn(4)) {
        crashAfterMessages();
      }
      boolean activeChanges = random.nextInt(5) < 2;
      if (activeChanges) {
        active = active == NOBODY ? pickScriptedServer() : NOBODY;
      }
      if (active != NOBODY) {
        runActiveServer(active);
      } else if (activeChanges) {
        // The scripted servers have just fallen silent, so give the student's time to notice.
        network.run(Duration.ofMillis(TAKEOVER_MILLIS + random.nextInt(TAKEOVER_MILLIS)));
      } else {
        waitUpTo(MAX_SILENT_ROUND_MILLIS);
      }
    }
  }

  private void runActiveServer(int server) {
    if (onceIn(4)) {
      actWhileDeaf(server);
    } else {
      act(server, 2 + random.nextInt(8), MAX_ACTION_GAP_MILLIS);
    }
  }

  /** Ends the network faults, and requires the student's server to complete all operations. */
  private void recover() {
    network.channel(Channel.reliable().with(this::dropClientMessagesToRivals));
    mayStartOperations();
    for (int attempt = 0; attempt < RECOVERY_ATTEMPTS && !workload.isComplete(); attempt++) {
      // The student's server may lag behind the others, and can't take over until it catches up.
      for (int server : scriptedServers.keySet()) {
        act(server, CATCH_UP_ACTIONS, /* maxGapMillis= */ 20);
      }
      network.player.step(
          "run", () -> network.world.runUntil(workload::isComplete, RECOVERY_MICROS));
    }
    workload.await();
  }

  private static boolean isBetween(Message m, int first, int second) {
    return (m.from() == first && m.to() == second) || (m.from() == second && m.to() == first);
  }

  /** Drops clients' messages to scripted rivals, so that the student's server must serve them. */
  private Verdict dropClientMessagesToRivals(Message message, Choices choices) {
    boolean lost = message.from() >= network.world.peers() && rivals.contains(message.to());
    return lost ? Verdict.DROP : Verdict.PASS;
  }

  /** Lets a scripted server act repeatedly. A crash or new operations may follow each action. */
  private void act(int server, int times, int maxGapMillis) {
    for (int i = 0; i < times; i++) {
      // Each action has its own generator, so a replay can omit it without changing the others.
      Random actionRandom = new Random(random.nextLong());
      network.player.step(
          "act/" + server,
          () -> Objects.requireNonNull(scriptedServers.get(server)).act(actionRandom));
      waitUpTo(maxGapMillis);
      if (hasCrashes && onceIn(CRASH_ONCE_IN)) {
        crashAndRestart(targetServer);
      }
      if (onceIn(4)) {
        mayStartOperations();
      }
    }
  }

  /** Crashes a server, which loses all its unsynced writes, and restarts it immediately. */
  private void crashAndRestart(int server) {
    network.player.step(
        "crash/" + server,
        () -> {
          network.world.crash(server, /* kept= */ 0);
          network.world.restart(server);
        });
  }

  /**
   * Lets a server keep sending while it receives nothing, as a deposed leader may. Its stale
   * messages must not keep the student's server from taking over.
   */
  private void actWhileDeaf(int server) {
    network.channel(channelWithDeafServer(server));
    List<Integer> rest =
        scriptedServers.keySet().stream().filter(other -> other != server).toList();
    if (!rest.isEmpty()) {
      act(pick(rest), /* times= */ 2, /* maxGapMillis= */ 5);
    }
    int intervalMillis = 30 + random.nextInt(150);
    for (int i = 0; i < DEAF_MILLIS / intervalMillis; i++) {
      act(server, /* times= */ 1, /* maxGapMillis= */ 2);
      network.run(Duration.ofMillis(intervalMillis));
    }
  }

  /**
   * Crashes the student's server right after some of its messages. A server that missed them then
   * sends it requests, which shows whether it had persisted what it sent.
   */
  private void crashAfterMessages() {
    int uninformed = pickScriptedServer();
    Rule crash = Rule.crash(/* probability= */ 0.05, /* withinMicros= */ 20_000);
    network.channel(
        channelWithDeafServer(uninformed)
            .with(
                (m, choices) -> m.from() == targetServer ? crash.judge(m, choices) : Verdict.PASS));
    network.run(Duration.ofMillis(random.nextInt(2 * TAKEOVER_MILLIS)));
    act(uninformed, 1 + random.nextInt(6), MAX_ACTION_GAP_MILLIS);
    replaceNetworkFaults();
  }

  /** A reliable channel, except that it drops all messages to this server. */
  private static Channel channelWithDeafServer(int server) {
    return Channel.reliable().with((m, _) -> m.to() == server ? Verdict.DROP : Verdict.PASS);
  }

  private boolean onceIn(int times) {
    return random.nextInt(times) == 0;
  }

  private int pickScriptedServer() {
    return pick(List.copyOf(scriptedServers.keySet()));
  }

  private <T> T pick(List<T> candidates) {
    return candidates.get(random.nextInt(candidates.size()));
  }

  /** Waits for a random time up to this limit, with a log-uniform distribution. */
  private void waitUpTo(int maxMillis) {
    double micros = StrictMath.exp(random.nextDouble() * StrictMath.log(maxMillis)) * 1_000;
    network.run(Duration.ofNanos((long) micros * 1_000));
  }

  private void mayStartOperations() {
    if (hasClients) {
      workload.mayStartRequests();
    }
  }

  /**
   * Picks a new {@link #targetServer}, and replaces the network's faults by random ones that aim at
   * it.
   */
  private void replaceNetworkFaults() {
    if (studentServers.size() > 1) {
      targetServer = pick(studentServers);
    }
    network.channel(randomChannel());
  }

  /**
   * Returns a channel with random faults on some of the target's links. It may also duplicate
   * requests, keep clients from the rivals, and vary the latency.
   */
  private Channel randomChannel() {
    List<Integer> others = new ArrayList<>(servers());
    others.remove((Integer) targetServer);
    Collections.shuffle(others, random);
    // The number of healthy links varies, so that the target is often one short of a majority.
    int healthyLinks = onceIn(3) ? others.size() : random.nextInt(others.size() + 1);
    List<Rule> rules = new ArrayList<>();
    for (int other : others.subList(healthyLinks, others.size())) {
      rules.add(randomLinkFault(other));
    }
    if (onceIn(3)) {
      rules.add(Rule.duplicate(/* probability= */ 0.2, /* withinMicros= */ 1_500_000));
    }
    if (onceIn(3)) {
      rules.add(this::dropClientMessagesToRivals);
    }
    Latency latency =
        onceIn(4) ? Latency.uniform(/* lowMicros= */ 500, /* highMicros= */ 30_000) : Latency.FIXED;
    return new Channel(latency, rules);
  }

  /** Cuts or slows the link between the target and another server, or makes that server deaf. */
  private Rule randomLinkFault(int other) {
    return switch (random.nextInt(6)) {
      case 0 -> Rule.cut(targetServer, other);
      case 1 -> Rule.cut(other, targetServer);
      case 2 -> (m, _) -> m.to() == other ? Verdict.DROP : Verdict.PASS;
      case 3 ->
          Rule.on(
              other,
              targetServer,
              Rule.delay(
                  /* probability= */ 0.7, /* lowMicros= */ 1_000, /* highMicros= */ 490_000));
      default -> (m, _) -> isBetween(m, targetServer, other) ? Verdict.DROP : Verdict.PASS;
    };
  }
}
