package paxoslab.junit;

import static java.util.concurrent.TimeUnit.MICROSECONDS;

import java.time.Duration;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import paxoslab.sim.World;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;

/**
 * A point in a server's sequence of disk writes at which a test crashes the server. {@link #each}
 * repeats a short scenario in rounds. The crash keeps none of the scenario's writes in the first
 * round, one in the second, and so on. The server thus restarts from every intermediate state of
 * its disk.
 *
 * <p>The crash happens as late as possible, during the sync of the first write that is lost. By
 * then the server has sent every message that doesn't wait for that sync.
 */
public final class CrashPoint {
  /** Ends the rounds for a server that never stops writing. */
  private static final int MAX_ROUNDS = 40;

  private enum Victim {
    LEADER,
    FOLLOWER
  }

  private final LessonNetwork network;

  /** How many of the round's writes survive the crash. */
  private final int keptWrites;

  /** Whether the server wrote more than that, so that another round is needed. */
  private boolean lostWrites;

  private CrashPoint(LessonNetwork network, int keptWrites) {
    this.network = network;
    this.keptWrites = keptWrites;
  }

  /**
   * Runs rounds until a crash has lost no write, but at most 40. All are part of one run.
   *
   * @param round prepares the same situation each time, such as in a new instance or term, calls
   *     {@link #crashDuring} once, and then makes the server show what it remembers
   */
  public static void each(LessonNetwork network, Consumer<CrashPoint> round) {
    for (int keptWrites = 0; keptWrites < MAX_ROUNDS; keptWrites++) {
      CrashPoint point = new CrashPoint(network, keptWrites);
      round.accept(point);
      if (!point.lostWrites) {
        return;
      }
    }
  }

  /**
   * Starts some work, crashes a server at this point of it, and restarts the server.
   *
   * @param atMost the virtual time within which the server's writes count
   * @param start sends a request or starts an operation
   * @throws IllegalArgumentException if {@code start} lets time pass
   */
  public void crashDuring(int server, Duration atMost, Runnable start) {
    crashDuring(server, atMost, start, () -> false);
  }

  private void crashDuring(int server, Duration atMost, Runnable start, BooleanSupplier done) {
    World world = network.world;
    network.player.runDeferredStarts();
    long writeLimit = world.writes(server) + keptWrites;
    long startTime = world.now();
    start.run();
    if (world.now() != startTime) {
      throw new IllegalArgumentException(
          "the action of crashDuring let time pass; only start the work there, without run or await");
    }
    network.player.step(
        "crash/" + server,
        () -> world.crashAtWrite(server, writeLimit, done, MICROSECONDS.convert(atMost)));
    lostWrites = world.writes(server) > writeLimit;
    network.player.step("restart/" + server, () -> world.restart(server));
  }

  /**
   * Tries each crash point of one operation in any replicated service, first at the server that
   * sends the most requests, such as a leader, and then at another. The third server is down. After
   * the crash it replaces the survivor, so only the crashed server's disk has the latest
   * operations.
   *
   * @param numberedOperation starts operation 1, 2 and so on. Its result must depend on the earlier
   *     ones, as that of an append does
   * @throws IllegalArgumentException unless the service has three servers
   */
  public static void eachOfOperation(Service<?> service, IntConsumer numberedOperation) {
    if (service.servers() != 3) {
      throw new IllegalArgumentException(
          "eachOfOperation needs 3 servers, not %d; change @Servers".formatted(service.servers()));
    }
    Iterator<Integer> numbers = IntStream.iterate(1, number -> number + 1).iterator();
    Runnable operation = () -> numberedOperation.accept(numbers.next());
    for (Victim victim : Victim.values()) {
      each(service, point -> point.crashDuringOperation(service, operation, victim));
    }
    operation.run();
    service.await();
  }

  private void crashDuringOperation(Service<?> service, Runnable operation, Victim role) {
    int leader = busiestDuring(service, operation);
    int follower = (leader + 1) % 3;
    int absent = (leader + 2) % 3;
    int victim = role == Victim.LEADER ? leader : follower;
    int survivor = role == Victim.LEADER ? follower : leader;
    service.crash(absent);
    crashDuring(
        victim, Duration.ofSeconds(2), operation, new ClientsIdleCondition(service.clients));
    service.crash(survivor);
    service.restart(absent);
    operation.run();
    service.await();
    service.restart(survivor);
    // Let the survivor catch up now, so that its writes don't count in the next round.
    service.run(Duration.ofMillis(200));
  }

  /** Runs an operation, and returns the server that sent the most requests meanwhile. */
  private static int busiestDuring(Service<?> service, Runnable operation) {
    int firstEvent = service.supervisor.events().size();
    operation.run();
    service.await();
    List<TraceEvent> events = service.supervisor.events();
    int[] requests = new int[service.world.nodes()];
    RunIndex.eventsOfType(events.subList(firstEvent, events.size()), TraceEvent.Send.class)
        .forEach(send -> requests[send.from()]++);
    return IntStream.range(0, service.servers())
        .boxed()
        .max(Comparator.comparingInt(server -> requests[server]))
        .orElseThrow();
  }
}
