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
 * A randomized test of the student's servers against scripted ones. The scripted servers follow the
 * protocol, but may send, fall silent or be delayed at any time. Each seed gives a different
 * schedule.
 */
public final class Storm {
  private static final int ROUNDS = 20;

  /** No scripted server is active, so the student's server may take over. */
  private static final int NOBODY = -1;

  /** Milliseconds for which a deaf server (one that receives nothing) sends; above any timeout. */
  private static final int DEAF_MILLIS = 2_200;

  /** Milliseconds after which the student's server notices that the others are silent. */
  private static final int TAKEOVER_MILLIS = 600;

  /** How often each scripted server acts at the end, so that the others catch up with it. */
  private static final int CATCH_UP_ACTIONS = 6;

  /** The time for the student's server to take over and serve all clients, and the attempts. */
  private static final long RECOVERY_MICROS = 8_000_000;

  private static final int RECOVERY_ATTEMPTS = 4;

  /** The student's server crashes right after one in this many actions of scripted servers. */
  private static final int CRASH_ONCE_IN = 10;

  private final LessonNetwork network;
  private final List<Integer> students;
  private final Map<Integer, HonestServer> others = new LinkedHashMap<>();
  private final Set<Integer> rivals = new HashSet<>();
  private final StormWorkload workload;
  private final Random random;

  /** The student's server; if there are several, the one that the current faults target. */
  private int student;

  private boolean hasClients = true;
  private boolean crashes;

  Storm(
      LessonNetwork network,
      List<Integer> students,
      IntFunction<HonestServer> honest,
      StormWorkload demand) {
    this.network = network;
    this.students = List.copyOf(students);
    this.workload = demand;
    this.random = network.random();
    for (int server : servers()) {
      if (!students.contains(server)) {
        HonestServer other = honest.apply(server);
        others.put(server, other);
        network.play(server, other::answer);
      }
    }
    if (students.isEmpty()
        || others.size() + students.size() != servers().size()
        || others.isEmpty()) {
      throw new IllegalArgumentException(
          "a randomized test needs student servers and scripted ones; %s must be some of %s"
              .formatted(students, servers()));
    }
    this.student = students.get(0);
    others.keySet().stream().filter(demand::isRival).forEach(rivals::add);
  }

  private List<Integer> servers() {
    return IntStream.range(0, network.world.peers()).boxed().toList();
  }

  /** Also crashes the student's server, and restarts it from its disk. */
  public Storm withCrashes() {
    crashes = true;
    return this;
  }

  /** Runs the test without client operations. */
  public Storm withoutClients() {
    hasClients = false;
    return this;
  }

  /** Runs the random faults, and then a reliable phase in which all operations must complete. */
  public void play() {
    network.player.randomized();
    int active = NOBODY;
    for (int round = 0; round < ROUNDS; round++) {
      if (random.nextInt(3) > 0) {
        network.channel(randomChannel());
      }
      ask();
      if (crashes && random.nextInt(4) == 0) {
        crash();
      }
      boolean change = random.nextInt(5) < 2;
      if (change) {
        active = active == NOBODY ? some(List.copyOf(others.keySet())) : NOBODY;
      }
      if (active != NOBODY) {
        if (random.nextInt(4) == 0) {
          actWhileDeaf(active);
        } else {
          act(active, 2 + random.nextInt(8), 60);
        }
      } else if (change) {
        network.run(Duration.ofMillis(TAKEOVER_MILLIS + random.nextInt(TAKEOVER_MILLIS)));
      } else {
        pause(300);
      }
    }
    network.channel(Channel.reliable().with(this::loseFromClients));
    ask();
    for (int time = 0; time < RECOVERY_ATTEMPTS && !workload.isMet(); time++) {
      // The student's server may lack what the others have, and can't take over without it.
      others.keySet().forEach(other -> act(other, CATCH_UP_ACTIONS, 20));
      network.player.step("run", () -> network.world.runUntil(workload::isMet, RECOVERY_MICROS));
    }
    workload.await();
  }

  private static boolean joins(Message m, int one, int other) {
    return (m.from() == one && m.to() == other) || (m.from() == other && m.to() == one);
  }

  /** Drops clients' messages to scripted rivals, so that the student's server must serve them. */
  private Verdict loseFromClients(Message message, Choices choices) {
    boolean lost = message.from() >= network.world.peers() && rivals.contains(message.to());
    return lost ? Verdict.DROP : Verdict.PASS;
  }

  private void act(int server, int times, int pause) {
    for (int time = 0; time < times; time++) {
      // A separate generator, so that omitting a step doesn't change the others.
      Random its = new Random(random.nextLong());
      network.player.step(
          "act/" + server, () -> Objects.requireNonNull(others.get(server)).act(its));
      pause(pause);
      if (crashes && random.nextInt(CRASH_ONCE_IN) == 0) {
        int crashing = student;
        network.player.step(
            "crash/" + crashing,
            () -> {
              network.world.crash(crashing, 0);
              network.world.restart(crashing);
            });
      }
      if (random.nextInt(4) == 0) {
        ask();
      }
    }
  }

  /** Lets a server that receives nothing keep sending. That must not suppress the other servers. */
  private void actWhileDeaf(int server) {
    network.channel(deaf(server));
    List<Integer> rest = others.keySet().stream().filter(other -> other != server).toList();
    if (!rest.isEmpty()) {
      act(some(rest), 2, 5);
    }
    int pause = 30 + random.nextInt(150);
    for (int time = 0; time < DEAF_MILLIS / pause; time++) {
      act(server, 1, 2);
      network.run(Duration.ofMillis(pause));
    }
  }

  /**
   * Crashes the student's server right after some of its messages. A server that missed them then
   * sends it requests, which shows whether it had persisted what it sent.
   */
  private void crash() {
    int late = some(List.copyOf(others.keySet()));
    Rule crash = Rule.crash(0.05, 20_000);
    network.channel(
        deaf(late)
            .with((m, choices) -> m.from() == student ? crash.judge(m, choices) : Verdict.PASS));
    network.run(Duration.ofMillis(random.nextInt(2 * TAKEOVER_MILLIS)));
    act(late, 1 + random.nextInt(6), 60);
    network.channel(randomChannel());
  }

  /** A reliable channel, except that it drops all messages to this server. */
  private static Channel deaf(int server) {
    return Channel.reliable().with((m, choices) -> m.to() == server ? Verdict.DROP : Verdict.PASS);
  }

  private <T> T some(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** Waits for a random time up to this limit, with a log-uniform distribution. */
  private void pause(int mostMillis) {
    double micros = StrictMath.exp(random.nextDouble() * StrictMath.log(mostMillis)) * 1_000;
    network.run(Duration.ofNanos((long) micros * 1_000));
  }

  private void ask() {
    if (hasClients) {
      workload.ask();
    }
  }

  /** Draws a channel with random cut links, deaf servers, delays and duplicates. */
  private Channel randomChannel() {
    List<Rule> rules = new ArrayList<>();
    student = students.size() == 1 ? student : some(students);
    List<Integer> all = new ArrayList<>(servers());
    all.remove((Integer) student);
    Collections.shuffle(all, random);
    // The number of healthy links varies, so that often one is missing for a majority.
    int healthy = random.nextInt(3) == 0 ? all.size() : random.nextInt(all.size() + 1);
    for (int other : all.subList(healthy, all.size())) {
      rules.add(
          switch (random.nextInt(6)) {
            case 0 -> Rule.cut(student, other);
            case 1 -> Rule.cut(other, student);
            case 2 -> (m, choices) -> m.to() == other ? Verdict.DROP : Verdict.PASS;
            case 3 -> Rule.on(other, student, Rule.delay(0.7, 1_000, 490_000));
            default -> (m, choices) -> joins(m, student, other) ? Verdict.DROP : Verdict.PASS;
          });
    }
    if (random.nextInt(3) == 0) {
      rules.add(Rule.duplicate(0.2, 1_500_000));
    }
    if (random.nextInt(3) == 0) {
      rules.add(this::loseFromClients);
    }
    return new Channel(
        random.nextInt(4) == 0 ? Latency.uniform(500, 30_000) : Latency.FIXED, rules);
  }
}
