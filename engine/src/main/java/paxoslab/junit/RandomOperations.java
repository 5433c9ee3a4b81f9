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
 * The tests that {@code ./lab explore} runs in any lab. It searches with {@link #swarm} and {@link
 * #swarmWithCrashes}. The older {@link #play} and {@link #playWithCrashes} are kept to replay their
 * traces. {@link LessonInvocation} finds all four by name.
 */
final class RandomOperations {
  private static final int OPERATIONS_PER_CLIENT = 6;

  /** The probability that a server crashes after a message or disk write. */
  private static final double CRASH_PROBABILITY = 0.05;

  private static final long MAX_DOWNTIME_MICROS = 1_000_000;

  private static final int SECONDS_OF_FAULTS = 10;

  /** The smallest group that survives the permanent loss of one server. */
  private static final int MIN_FAULT_TOLERANT_SIZE = 3;

  private static final int MAX_KILL_DELAY_MILLIS = 1_000;

  void swarm(Service<?> service) {
    Swarm.of(service).play();
  }

  void swarmWithCrashes(Service<?> service) {
    // A recorded choice, because a replay doesn't know which servers the lab's tests restart.
    IntPredicate crashes =
        server -> {
          long allowed = searchSpaceOf(service).mayCrash(server) ? 1 : 0;
          return service.world.choices().drawn("swarm/crashes/" + server, unit -> allowed) != 0;
        };
    List<Integer> crashable =
        IntStream.range(0, service.servers()).filter(crashes).boxed().toList();
    Swarm.of(service).withCrashesOf(crashable).play();
  }

  void play(Service<?> service) {
    queueOperationsOnLossyNetwork(service);
    for (Header.Group group : service.supervisor.header().groups()) {
      List<Integer> nodes = group.nodes();
      if (nodes.size() >= MIN_FAULT_TOLERANT_SIZE && service.random().nextBoolean()) {
        service.run(Duration.ofMillis(service.random().nextInt(MAX_KILL_DELAY_MILLIS)));
        service.kill(nodes.get(service.random().nextInt(nodes.size())));
      }
    }
    awaitCompletion(service);
  }

  void playWithCrashes(Service<?> service) {
    Rule crash = Rule.crash(CRASH_PROBABILITY, MAX_DOWNTIME_MICROS);
    IntPredicate mayCrash = searchSpaceOf(service)::mayCrash;
    service.rule((m, choices) -> mayCrash.test(m.from()) ? crash.judge(m, choices) : Verdict.PASS);
    service.world.crashAfterWrites(mayCrash, CRASH_PROBABILITY, MAX_DOWNTIME_MICROS);
    queueOperationsOnLossyNetwork(service);
    awaitCompletion(service);
  }

  /**
   * Waits until all operations are complete, and eventually stops the faults, because servers that
   * keep crashing or lose most of their messages need not make progress.
   */
  private static void awaitCompletion(Service<?> service) {
    ClientsIdleCondition allIdle = new ClientsIdleCondition(service.clients);
    for (int second = 0; second < SECONDS_OF_FAULTS && !allIdle.getAsBoolean(); second++) {
      service.run(Duration.ofSeconds(1));
    }
    service.clearRules();
    service.channel(Channel.reliable());
    service.await();
  }

  private static SearchSpace searchSpaceOf(Service<?> service) {
    return Objects.requireNonNull(service.searchSpace, "only a lab is explored in this way");
  }

  private static void queueOperationsOnLossyNetwork(Service<?> service) {
    service.swarm();
    List<Method> operations = searchSpaceOf(service).operations();
    Random random = service.random();
    for (int round = 0; round < OPERATIONS_PER_CLIENT; round++) {
      for (int client = 0; client < service.clients(); client++) {
        service.client(client).queueRandom(operations, random);
      }
    }
  }
}
