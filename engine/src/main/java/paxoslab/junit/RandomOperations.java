package paxoslab.junit;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import paxoslab.sim.Channel;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;
import paxoslab.trace.Header;

/**
 * The scenarios of {@code ./lab explore} for any lab. It searches with the two swarm tests; {@link
 * #play} and {@link #playWithCrashes} only replay traces that name them.
 */
final class RandomOperations {
  private static final int EACH = 6;

  /** The probability of a crash after a server's message or write, and its longest downtime. */
  private static final double CRASHES = 0.05;

  private static final long DOWN_MICROS = 1_000_000;

  private static final int SECONDS_OF_FAULTS = 10;

  /** The smallest group that survives the permanent loss of one server. */
  private static final int SAFE = 3;

  private static final int LATEST_DEATH_MILLIS = 1_000;

  void swarm(Service<?> service) {
    Swarm.of(service).play();
  }

  void swarmWithCrashes(Service<?> service) {
    // A recorded choice, because a replay doesn't know which servers the lab's tests restart.
    IntPredicate crashes =
        server -> {
          long may = explored(service).mayCrash(server) ? 1 : 0;
          return service.world.choices().drawn("swarm/crashes/" + server, unit -> may) != 0;
        };
    List<Integer> crashing = IntStream.range(0, service.servers()).filter(crashes).boxed().toList();
    Swarm.of(service).withCrashesOf(crashing).play();
  }

  void play(Service<?> service) {
    ask(service);
    for (Header.Group group : service.supervisor.header().groups()) {
      List<Integer> nodes = group.nodes();
      if (nodes.size() >= SAFE && service.random().nextBoolean()) {
        service.run(Duration.ofMillis(service.random().nextInt(LATEST_DEATH_MILLIS)));
        service.kill(nodes.get(service.random().nextInt(nodes.size())));
      }
    }
    settle(service);
  }

  void playWithCrashes(Service<?> service) {
    Rule crash = Rule.crash(CRASHES, DOWN_MICROS);
    IntPredicate mayCrash = explored(service)::mayCrash;
    service.rule((m, choices) -> mayCrash.test(m.from()) ? crash.judge(m, choices) : Verdict.PASS);
    service.world.crashAfterWrites(mayCrash, CRASHES, DOWN_MICROS);
    ask(service);
    settle(service);
  }

  /**
   * Waits until all operations are complete, and eventually stops the faults, because servers that
   * keep crashing or lose most of their messages need not make progress.
   */
  private static void settle(Service<?> service) {
    OpenOperations open = new OpenOperations(service.clients);
    for (int time = 0; time < SECONDS_OF_FAULTS && !open.getAsBoolean(); time++) {
      service.run(Duration.ofSeconds(1));
    }
    service.clearRules();
    service.channel(Channel.reliable());
    service.await();
  }

  private static SearchSpace explored(Service<?> service) {
    return Objects.requireNonNull(service.explored, "only a lab is explored in this way");
  }

  private static void ask(Service<?> service) {
    service.swarm();
    List<Method> operations = explored(service).operations();
    Random random = service.random();
    for (int round = 0; round < EACH; round++) {
      for (int client = 0; client < service.clients(); client++) {
        service.client(client).askRandom(operations, random);
      }
    }
  }
}
