package paxoslab.junit;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.Rules;
import paxoslab.scenario.Measurement;
import paxoslab.scenario.TwinCheck;
import paxoslab.sim.Completion;
import paxoslab.trace.DiskRecords;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.SentRecords;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Decoder;
import paxoslab.wire.Encoder;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * The servers, clients and network of a test, in any lab. Clients' operations run while time
 * passes: in {@link #run} and the await methods. A violation ends the test at the step during which
 * it happened.
 *
 * @param <C> the interface of the clients that students write
 */
public sealed class Service<C> extends LessonNetwork permits Store {
  final Cluster cluster;
  private final String progress;

  private final Map<Class<?>, SentRecords<?>> messages = new HashMap<>();
  private final DiskRecords disks;
  private final ResourceChecks costs;
  final List<ServiceClient<C>> clients = new ArrayList<>();

  /** Null for part B's store. */
  final @Nullable SearchSpace explored;

  private @Nullable ScriptedServers played;

  /** The number of events when an operation last completed, or an expectation last held. */
  private int served;

  Service(Cluster cluster, SearchSpace explored, Class<C> type) {
    this(
        cluster,
        LabRules.PROGRESS.id(),
        explored,
        node -> new ServiceClient<>(cluster, node, type));
  }

  /**
   * Creates a service with a custom type of client.
   *
   * @param progress the id of the rule that operations complete in time
   */
  Service(
      Cluster cluster,
      String progress,
      @Nullable SearchSpace explored,
      IntFunction<ServiceClient<C>> client) {
    super(cluster);
    this.cluster = cluster;
    this.progress = progress;
    this.explored = explored;
    this.disks = new DiskRecords(supervisor.events());
    this.costs = new ResourceChecks(world, supervisor, player);
    for (int node = world.peers(); node < world.nodes(); node++) {
      clients.add(client.apply(node));
    }
    world.onCompletion(this::completed);
  }

  private void completed(Completion completion) {
    served = supervisor.events().size();
    clients.get(completion.client() - world.peers()).completed(completion);
  }

  /** Returns a client, to request operations. */
  public ServiceClient<C> client(int index) {
    return clients.get(index);
  }

  /** The number of clients. */
  public int clients() {
    return clients.size();
  }

  /** The operations that a randomized test may issue. */
  List<Method> operations() {
    return explored == null ? Store.OPERATIONS : explored.operations();
  }

  /** The number of servers, including dead ones. */
  public int servers() {
    return world.peers();
  }

  /**
   * Creates a randomized test in which all servers but one are scripted. They follow the protocol,
   * but may act at any time.
   *
   * @param student the server that runs the student's code
   * @param honest creates each of the other servers
   */
  public Storm storm(int student, BiFunction<Service<C>, Integer, HonestServer> honest) {
    return storm(List.of(student), honest);
  }

  /** As {@link #storm(int, BiFunction)}, with several servers that run the student's code. */
  public Storm storm(List<Integer> students, BiFunction<Service<C>, Integer, HonestServer> honest) {
    return new Storm(
        this, students, server -> honest.apply(this, server), new ClientWorkload(this, students));
  }

  @Override
  ScriptedServers played() {
    if (explored == null) {
      return cluster.played();
    } else if (played == null) {
      played = ScriptedServers.ofLab(world, this::name, explored.lab());
    }
    return played;
  }

  /** Stops a server permanently. */
  public void kill(int server) {
    cluster.peer(server).kill();
  }

  /** Crashes a server, which may restart later. It keeps only what its disk has synced. */
  public void crash(int server) {
    cluster.peer(server).crash();
  }

  /** As {@link #crash(int)}, but the disk also keeps this many of the earliest unsynced writes. */
  public void crash(int server, int kept) {
    cluster.peer(server).crash(kept);
  }

  /** Restarts a crashed server by constructing it again, with its disk. */
  public void restart(int server) {
    cluster.peer(server).restart();
  }

  /** The name of a node, such as {@code s0}. */
  public String name(int node) {
    return supervisor.name(node);
  }

  /**
   * The latest request or reply of this type that anybody sent; empty if there was none.
   *
   * @param type such as {@code AddReply.class}
   */
  public <M extends Record> Optional<M> latest(Class<M> type) {
    return latest(type, any -> true);
  }

  /** The latest request or reply of this type that matches a predicate. */
  public <M extends Record> Optional<M> latest(Class<M> type, Predicate<M> test) {
    SentRecords<?> all =
        messages.computeIfAbsent(type, any -> new SentRecords<>(supervisor.events(), type));
    Optional<M> found = all.latest(message -> test.test(type.cast(message))).map(type::cast);
    supervisor.lastRead().is(event -> found.filter(message -> sends(event, message)).isPresent());
    return found;
  }

  private static boolean sends(TraceEvent event, Record message) {
    Value.Struct body = null;
    if (event instanceof TraceEvent.Send send && send.msg() instanceof LabRequest request) {
      body = request.body();
    } else if (event instanceof TraceEvent.Reply reply && reply.msg() instanceof LabReply answer) {
      body = answer.body();
    }
    return body != null
        && body.type().equals(message.getClass().getName())
        && body.equals(Encoder.encode(message));
  }

  /** All records of one of the lab's types on a server's disk, including those nested in others. */
  public <R extends Record> List<R> onDisk(int server, Class<R> type) {
    supervisor
        .lastRead()
        .is(
            event ->
                event instanceof TraceEvent.Disk write
                    && write.peer() == server
                    && disks.lastChange(server, type).equals(Optional.of(write)));
    Decoder decoder = new Decoder(type.getClassLoader());
    return disks.of(server, type).stream().map(decoder::record).map(type::cast).toList();
  }

  /** The number of requests so far, among servers and by clients, whether they arrived or not. */
  public long requests() {
    return supervisor.events().stream().filter(TraceEvent.Send.class::isInstance).count();
  }

  /** The requests and replies so far, of all nodes, except those of a server to itself. */
  public long networkMessages() {
    return costs.onNetwork().count();
  }

  /** The size of those messages: the characters of their strings, and 1 for each other part. */
  public long networkSize() {
    return costs.onNetwork().mapToLong(Messages::letters).sum();
  }

  /** The size of the values on a server's disk, in the units of {@link #networkSize}. */
  public long diskSize(int server) {
    return disks.values(server).stream().mapToLong(Value::letters).sum();
  }

  /**
   * Adds a cost to the table at the end of the report, which shows its mean over the seeds.
   *
   * @param name such as {@code Latency of an operation, in ms}
   * @param reference that mean for the reference solution, which students can't run
   */
  public void measure(String name, double value, double reference) {
    if (!Double.isFinite(value) || !Double.isFinite(reference)) {
      throw new IllegalArgumentException(
          "%s: %s and %s must be finite".formatted(name, value, reference));
    }
    supervisor.measurements().add(new Measurement(name, value, reference));
  }

  /** The number of requests that servers have sent to other servers so far. */
  public long remoteCalls() {
    return world.remoteCalls();
  }

  /** As {@link #remoteCalls()}, for one of the lab's request types. */
  public long remoteCalls(Class<? extends Record> type) {
    return RunIndex.all(supervisor.events(), TraceEvent.Send.class)
        .filter(send -> send.from() < servers() && send.to() < servers())
        .filter(send -> send.from() != send.to())
        .filter(
            send ->
                send.msg() instanceof LabRequest lab && lab.body().type().equals(type.getName()))
        .count();
  }

  /** Expects at most this many requests between servers since an earlier {@link #remoteCalls}. */
  public void expectRemoteCalls(long since, long atMost) {
    costs.expectCalls(since, atMost);
  }

  /** As {@link #expectRemoteCalls}, but only warns: for a limit that the handout doesn't set. */
  public void warnAboveRemoteCalls(long since, long atMost) {
    costs.warnOfCalls(since, atMost);
  }

  /**
   * Starts tracking these strings in the servers' memory, in place of earlier ones. Call this
   * before clients send them, and choose strings that have no other use in the run.
   */
  public void followValues(List<String> values) {
    costs.follow(values);
  }

  /**
   * Expects that no live server's fields, tasks or callbacks hold a string that equals a tracked
   * one. Its disk doesn't count. Mark the test as {@link Attested}.
   */
  public void expectValuesReleased() {
    costs.expectReleased();
  }

  /** As {@link #expectValuesReleased}, but only warns, and saves time by searching only fields. */
  public void warnUnlessValuesReleased() {
    costs.warnUnlessReleased();
  }

  /**
   * Expects that the servers' state machines can be saved and restored after each command so far.
   * Twins replay the commands, so the run doesn't change. Call this at the end of one short test
   * that has each kind of command. It warns if it can't check.
   *
   * @param names the servers, such as {@code s0}, or none for all. Name all of a group, because one
   *     may lag
   */
  public void expectSnapshotsRestore(String... names) {
    List<Integer> checked =
        names.length == 0
            ? IntStream.range(0, servers()).boxed().toList()
            : Stream.of(names).map(this::node).toList();
    new TwinCheck(world, supervisor).violation(checked).ifPresent(supervisor::fail);
  }

  /** The number of tasks that the live servers and clients have. */
  public int tasksAlive() {
    return supervisor.tasksAlive();
  }

  /** Expects that the number of tasks has not grown with the operations since an earlier count. */
  public void expectNoTaskLeak(int before, int operations) {
    cluster.expectNoTaskLeak(before, operations, "operations");
  }

  /** Waits until all requested operations are complete, within the test's time limit. */
  public void await() {
    await(clients);
  }

  /** As {@link #await()}, for some clients. */
  public void await(List<? extends ServiceClient<C>> some) {
    await(some, Duration.ZERO);
  }

  /** Allows each operation this much more time than the test's bound. */
  void await(List<? extends ServiceClient<?>> some, Duration extra) {
    player.await(new OpenOperations(some), player.bounds().decide().plus(extra), progress);
  }

  /** Expects that all requested operations are complete, this long after the last one began. */
  public void expectComplete(Duration waited) {
    OpenOperations open = new OpenOperations(clients);
    if (!open.getAsBoolean() && !player.isPartial()) {
      supervisor.missed(progress, waited, open, 0, false);
    }
  }

  /** Fails the test with this message unless the condition holds. */
  public void expect(boolean condition, String otherwise) {
    served = condition ? supervisor.events().size() : served;
    if (requests() > 0) {
      cluster.expect(condition, Rules.LESSON.id(), otherwise);
      return;
    }
    String silent = "no node has sent a message, so " + otherwise;
    if (!condition && explored != null && !explored.hasStubs()) {
      cluster.expect(false, Rules.LESSON.id(), silent);
    } else {
      cluster.expect(condition, HostRules.NOT_IMPLEMENTED.id(), "not implemented yet: " + silent);
    }
  }

  /**
   * As {@link #expect(boolean, String)}, with a question that leads to the bug without giving the
   * answer away.
   */
  public void expect(boolean condition, String otherwise, String question) {
    if (condition || requests() == 0) {
      expect(condition, otherwise);
    } else if (!player.isPartial()) {
      Finding failed = supervisor.finding(Rules.LESSON.id(), otherwise);
      supervisor.expectationFailed(
          failed.by(Rules.LESSON.asks(question)).with(failed.facts().withKey(question)));
    }
  }

  /**
   * Whether an operation completed, or an expectation held, after some node had received a reply.
   * Without this check, code that does nothing would pass a test that only forbids something.
   */
  boolean hasWorked() {
    return supervisor.events().stream()
        .limit(served)
        .anyMatch(TraceEvent.DeliverReply.class::isInstance);
  }
}
