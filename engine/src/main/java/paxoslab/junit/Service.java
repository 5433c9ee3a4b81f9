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
import paxoslab.diagnose.resources.Spending;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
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
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

/**
 * The API through which a test controls the servers and clients of any lab. A test queues
 * operations at the {@linkplain #client clients}, injects faults, and {@linkplain #await() waits}
 * for the operations to complete. Operations make progress only while virtual time passes, in
 * {@link #run} and the await methods.
 *
 * <p>The simulator checks linearizability and the lab's invariants throughout, and a violation ends
 * the test immediately. The {@code expect} methods add checks, for example on the number of
 * messages. Most of them are skipped in a <em>partial</em> run, which replays a failure with some
 * of the test's steps omitted.
 *
 * <p>Nodes are numbered from 0, with the servers before the clients.
 *
 * @param <C> the interface of the clients that students write
 */
public sealed class Service<C> extends LessonNetwork permits Store {
  /** Implements the steps and checks that a service has in common with Paxos peers. */
  final Cluster cluster;

  /** The rule that is violated if an operation doesn't complete in time. */
  private final RuleEntry progressRule;

  private final Map<Class<?>, SentRecords<?>> sentByType = new HashMap<>();
  private final DiskRecords disks;
  private final ResourceChecks resources;
  final List<ServiceClient<C>> clients = new ArrayList<>();

  /** The lab and solution under test; null for a {@link Store}, which belongs to the Paxos lab. */
  final @Nullable SearchSpace searchSpace;

  /** Created on first use. */
  private @Nullable ScriptedServers labScriptedServers;

  /** The number of events when an operation last completed, or an expectation last held. */
  private int eventsAtLastSuccess;

  Service(Cluster cluster, SearchSpace searchSpace, Class<C> type) {
    this(cluster, LabRules.PROGRESS, searchSpace, node -> new ServiceClient<>(cluster, node, type));
  }

  /** Creates a service whose clients are made from their node numbers by {@code clientFactory}. */
  Service(
      Cluster cluster,
      RuleEntry progressRule,
      @Nullable SearchSpace searchSpace,
      IntFunction<ServiceClient<C>> clientFactory) {
    super(cluster);
    this.cluster = cluster;
    this.progressRule = progressRule;
    this.searchSpace = searchSpace;
    this.disks = new DiskRecords(supervisor.events());
    this.resources = cluster.resources();
    for (int node = world.peers(); node < world.nodes(); node++) {
      clients.add(clientFactory.apply(node));
    }
    world.onCompletion(this::onCompletion);
  }

  private void onCompletion(Completion completion) {
    recordSuccess();
    clients.get(completion.client() - world.peers()).onCompletion(completion);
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
    return searchSpace == null ? Store.OPERATIONS : searchSpace.operations();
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
   * @param scriptedServerFactory creates each of the other servers from its number
   */
  public Storm storm(
      int student, BiFunction<Service<C>, Integer, HonestServer> scriptedServerFactory) {
    return storm(List.of(student), scriptedServerFactory);
  }

  /** As {@link #storm(int, BiFunction)}, with several servers that run the student's code. */
  public Storm storm(
      List<Integer> students, BiFunction<Service<C>, Integer, HonestServer> scriptedServerFactory) {
    return new Storm(
        this,
        students,
        server -> scriptedServerFactory.apply(this, server),
        new ClientWorkload(this, students));
  }

  @Override
  ScriptedServers scriptedServers() {
    if (searchSpace == null) {
      return cluster.scriptedServers();
    } else if (labScriptedServers == null) {
      labScriptedServers = ScriptedServers.ofLab(world, this::name, searchSpace.lab());
    }
    return labScriptedServers;
  }

  /** Stops a server. It stays down unless the test restarts it. */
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
    return latest(type, _ -> true);
  }

  /** The latest request or reply of this type that matches a predicate. */
  public <M extends Record> Optional<M> latest(Class<M> type, Predicate<M> matches) {
    SentRecords<?> sent =
        sentByType.computeIfAbsent(type, _ -> new SentRecords<>(supervisor.events(), type));
    Optional<M> found = sent.latest(message -> matches.test(type.cast(message))).map(type::cast);
    // If the test's next expectation fails, the report shows the event that sent this message.
    supervisor
        .lastRead()
        .recordRead(event -> found.filter(message -> carries(event, message)).isPresent());
    return found;
  }

  /** Returns true if the event sends this message, as a request or as a reply. */
  private static boolean carries(TraceEvent event, Record message) {
    Value.Struct body = SentRecords.body(event);
    return body != null
        && body.type().equals(message.getClass().getName())
        && body.equals(Encoder.encode(message));
  }

  /** All records of one of the lab's types on a server's disk, including those nested in others. */
  public <R extends Record> List<R> onDisk(int server, Class<R> type) {
    // If the test's next expectation fails, the report shows the last change to these records.
    supervisor
        .lastRead()
        .recordRead(event ->
            event instanceof TraceEvent.Disk write
                && write.peer() == server
                && disks.lastChange(server, type).equals(Optional.of(write)));
    Decoder decoder = new Decoder(type.getClassLoader());
    return disks.recordsOnDisk(server, type).stream()
        .map(decoder::toRecord)
        .map(type::cast)
        .toList();
  }

  /** The number of requests so far, among servers and by clients, whether they arrived or not. */
  public long requests() {
    return supervisor.events().stream().filter(TraceEvent.Send.class::isInstance).count();
  }

  /** The number of requests and replies so far, except those that a server sent to itself. */
  public long networkMessages() {
    return resources.networkMessages().count();
  }

  /**
   * The total size of the {@link #networkMessages}. A string counts its characters, and each other
   * part counts 1.
   */
  public long networkSize() {
    return resources.networkMessages().mapToLong(Spending.Resource.CHARACTERS::amount).sum();
  }

  /** The size of the values on a server's disk, in the units of {@link #networkSize}. */
  public long diskSize(int server) {
    return disks.values(server).stream().mapToLong(Value::letters).sum();
  }

  /** Limits on the counts above, whose reports show where the excess comes from. */
  public ServiceLimits limits() {
    return new ServiceLimits(this);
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
    return RunIndex.eventsOfType(supervisor.events(), TraceEvent.Send.class)
        .filter(send -> send.from() < servers() && send.to() < servers())
        .filter(send -> send.from() != send.to())
        .filter(send ->
            send.msg() instanceof LabRequest lab && lab.body().type().equals(type.getName()))
        .count();
  }

  /** Expects at most this many requests between servers since an earlier {@link #remoteCalls}. */
  public void expectRemoteCalls(long since, long atMost) {
    resources.expectCalls(since, atMost);
  }

  /** As {@link #expectRemoteCalls}, but only warns: for a limit that the handout doesn't set. */
  public void warnAboveRemoteCalls(long since, long atMost) {
    resources.warnOfCalls(since, atMost);
  }

  /**
   * Starts tracking these strings in the servers' memory, in place of earlier ones. Call this
   * before clients send them, and choose strings that have no other use in the run.
   */
  public void followValues(List<String> values) {
    resources.trackValues(values);
  }

  /**
   * Expects that no live server's fields, tasks or callbacks hold a string that equals a tracked
   * one. Its disk doesn't count. Mark the test as {@link Attested}.
   */
  public void expectValuesReleased() {
    resources.expectReleased();
  }

  /** As {@link #expectValuesReleased}, but only warns, and saves time by searching only fields. */
  public void warnUnlessValuesReleased() {
    resources.warnUnlessReleased();
  }

  /**
   * Expects that the servers' state machines can be saved and restored after each command so far.
   * The check replays the commands on separate instances of the state machine, so the run doesn't
   * change. Call this at the end of one short test that has each kind of command. It warns if it
   * can't check.
   *
   * @param names the servers to check, such as {@code s0}, or none to check all. Name every server
   *     of a replica group, because a single one may lag behind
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
    return resources.countTasks();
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
  public void await(List<? extends ServiceClient<C>> awaited) {
    await(awaited, Duration.ZERO);
  }

  /** As {@link #await(List)}, but adds {@code extra} to each operation's time limit. */
  void await(List<? extends ServiceClient<?>> awaited, Duration extra) {
    player.await(
        new ClientsIdleCondition(awaited), player.bounds().decide().plus(extra), progressRule);
  }

  /**
   * Expects that all requested operations are complete now. A failure's report quotes {@code
   * waited} as the time that they were given.
   */
  public void expectComplete(Duration waited) {
    ClientsIdleCondition allIdle = new ClientsIdleCondition(clients);
    if (!allIdle.getAsBoolean() && !player.isPartial()) {
      supervisor.missed(progressRule, waited, allIdle, /* began= */ 0, /* busy= */ false);
    }
  }

  /** Fails the test with this message unless the condition holds. */
  public void expect(boolean condition, String failureMessage) {
    if (condition) {
      recordSuccess();
    }
    if (requests() > 0) {
      // LESSON is the rule for a test's own expectations.
      cluster.expect(condition, Rules.LESSON.id(), failureMessage);
    } else {
      expectOfSilentSolution(condition, "no node has sent a message, so " + failureMessage);
    }
  }

  /** A solution that has sent nothing is reported as unfinished, unless it has no stubs left. */
  private void expectOfSilentSolution(boolean condition, String failureMessage) {
    if (!condition && searchSpace != null && !searchSpace.hasStubs()) {
      cluster.expect(/* condition= */ false, Rules.LESSON.id(), failureMessage);
    } else {
      cluster.expect(
          condition, HostRules.NOT_IMPLEMENTED.id(), "not implemented yet: " + failureMessage);
    }
  }

  /**
   * As {@link #expect(boolean, String)}, with a question that leads to the bug without giving the
   * answer away.
   */
  public void expect(boolean condition, String failureMessage, String question) {
    if (condition || requests() == 0) {
      expect(condition, failureMessage);
    } else if (!player.isPartial()) {
      supervisor.expectationFailed(failure(failureMessage, question));
    }
  }

  /** A failed expectation. Its question is also the key by which the report groups it. */
  Finding failure(String message, String question) {
    Finding failure = supervisor.finding(Rules.LESSON, message);
    return failure.by(Rules.LESSON.asks(question)).with(failure.facts().withKey(question));
  }

  void recordSuccess() {
    eventsAtLastSuccess = supervisor.events().size();
  }

  /**
   * Whether an operation completed, or an expectation held, after some node had received a reply.
   * Without this check, code that does nothing would pass a test that only forbids something.
   */
  boolean hasWorked() {
    return supervisor.events().stream()
        .limit(eventsAtLastSuccess)
        .anyMatch(TraceEvent.DeliverReply.class::isInstance);
  }
}
