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
 * One point in a server's sequence of disk writes. {@link #each} repeats a short scenario, and each
 * round's crash keeps one more write, so the server restarts from every state of its disk.
 *
 * <p>Of the moments that leave the same disk, the crash takes a late one: during the sync of the
 * first lost write. By then the server has sent everything that doesn't wait for that sync.
 */
public final class CrashPoint {
  /** Ends the rounds for a server that never stops writing. */
  private static final int MOST_ROUNDS = 40;

  private final LessonNetwork network;
  private final int kept;
  private boolean lostWrites;

  private CrashPoint(LessonNetwork network, int kept) {
    this.network = network;
    this.kept = kept;
  }

  /**
   * Runs rounds until a crash has lost no write, but at most 40. All are part of one run.
   *
   * @param round prepares the same situation each time, such as in a new instance or term, calls
   *     {@link #crashDuring} once, and then makes the server show what it remembers
   */
  public static void each(LessonNetwork network, Consumer<CrashPoint> round) {
    for (int kept = 0; kept < MOST_ROUNDS; kept++) {
      CrashPoint point = new CrashPoint(network, kept);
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
    network.player.catchUp();
    long writes = world.writes(server) + kept;
    long began = world.now();
    start.run();
    if (world.now() != began) {
      throw new IllegalArgumentException(
          "the action of crashDuring let time pass; only start the work there, without run or await");
    }
    network.player.step(
        "crash/" + server,
        () -> world.crashAtWrite(server, writes, done, MICROSECONDS.convert(atMost)));
    lostWrites = world.writes(server) > writes;
    network.player.step("restart/" + server, () -> world.restart(server));
  }

  /**
   * Tries each crash point of one operation in any replicated service, first at the server that
   * sends the most requests, such as a leader, and then at another. The third server is down. After
   * the crash it replaces the survivor, so only the crashed server's disk has the latest
   * operations.
   *
   * @param numbered starts operation 1, 2 and so on. Its result must depend on the earlier ones, as
   *     that of an append does
   * @throws IllegalArgumentException unless the service has three servers
   */
  public static void eachOfOperation(Service<?> service, IntConsumer numbered) {
    if (service.servers() != 3) {
      throw new IllegalArgumentException(
          "eachOfOperation needs 3 servers, not %d; change @Servers".formatted(service.servers()));
    }
    Iterator<Integer> numbers = IntStream.iterate(1, number -> number + 1).iterator();
    Runnable operation = () -> numbered.accept(numbers.next());
    for (boolean atLeader : List.of(true, false)) {
      each(service, point -> point.interrupt(service, operation, atLeader));
    }
    operation.run();
    service.await();
  }

  private void interrupt(Service<?> service, Runnable operation, boolean atLeader) {
    int leader = busiestDuring(service, operation);
    int follower = (leader + 1) % 3;
    int absent = (leader + 2) % 3;
    int victim = atLeader ? leader : follower;
    int survivor = atLeader ? follower : leader;
    service.crash(absent);
    crashDuring(victim, Duration.ofSeconds(2), operation, new OpenOperations(service.clients));
    service.crash(survivor);
    service.restart(absent);
    operation.run();
    service.await();
    service.restart(survivor);
    service.run(
        Duration.ofMillis(200)); // Its catching up must not count as the next round's writes.
  }

  private static int busiestDuring(Service<?> service, Runnable operation) {
    int first = service.supervisor.events().size();
    operation.run();
    service.await();
    List<TraceEvent> events = service.supervisor.events();
    int[] requests = new int[service.world.nodes()];
    RunIndex.all(events.subList(first, events.size()), TraceEvent.Send.class)
        .forEach(send -> requests[send.from()]++);
    return IntStream.range(0, service.servers())
        .boxed()
        .max(Comparator.comparingInt(server -> requests[server]))
        .orElseThrow();
  }
}
