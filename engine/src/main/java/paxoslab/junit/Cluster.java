package paxoslab.junit;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import paxoslab.api.Fate;
import paxoslab.explore.Adversary;
import paxoslab.host.Stimulus;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.scenario.FirstUndecided;
import paxoslab.scenario.PendingProposal;
import paxoslab.scenario.ScriptPlayer;
import paxoslab.scenario.Supervisor;
import paxoslab.scenario.WaitCondition;
import paxoslab.sim.World;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent.MaxIs;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.PeerAnswer;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Brief;
import paxoslab.wire.Encoder;
import paxoslab.wire.Value;

/**
 * A lesson's peers and their network. Steps happen at once in virtual time; {@link #run} and the
 * await methods let time pass. A broken rule ends the lesson at the step during which it was
 * broken.
 */
public final class Cluster extends LessonNetwork {
  /** The time in which a peer must discard a forgotten instance (handout section 4.5). */
  public static final Duration CLEANUP_TIME = Duration.ofSeconds(30);

  private final List<String> names;
  private final ScriptedServers played;
  private final ResourceChecks resources;

  Cluster(World world, Supervisor supervisor, ScriptPlayer player) {
    super(world, supervisor, player);
    this.names = IntStream.range(0, world.peers()).mapToObj(supervisor::name).toList();
    this.played = ScriptedServers.ofPaxos(world, names::get);
    this.resources = new ResourceChecks(world, supervisor, player);
  }

  // ---- what the application and the network do ----

  /** Returns a peer, to call its API. */
  public Peer peer(int index) {
    return new Peer(Objects.checkIndex(index, size()));
  }

  /** The number of peers, including dead ones. */
  public int size() {
    return names.size();
  }

  /** One peer as its application sees it. */
  public final class Peer {
    private final int index;

    private Peer(int index) {
      this.index = index;
    }

    /** Proposes a value: a String, boxed primitive, enum, record, or a list of these. */
    public void start(int seq, Object value) {
      player.start(index, seq, value);
    }

    /** The application no longer needs instances up to this one. */
    public void done(int seq) {
      player.step("done/" + index + '/' + seq, () -> world.done(index, seq));
    }

    /**
     * Makes several calls before any of the peer's tasks runs, as a server on the peer can: {@code
     * inOneStep(calls -> calls.start(0, "a").start(1, "b"))}.
     */
    public void inOneStep(Consumer<PeerCalls> application) {
      PeerCalls calls = new PeerCalls(world(), player, index);
      application.accept(calls);
      calls.execute();
    }

    /** The peer stops for good. */
    public void kill() {
      player.step("kill/" + index, () -> world.kill(index));
    }

    /** The peer ends without notice: only what its disk has synced is left of it. */
    public void crash() {
      crash(0);
    }

    /**
     * As {@link #crash()}, but the disk keeps the first so many of the writes and deletions that it
     * had not synced.
     */
    public void crash(int kept) {
      player.step("crash/" + index, () -> world.crash(index, kept));
    }

    /** Constructs a peer that has crashed again, with what its disk has kept. */
    public void restart() {
      player.step("restart/" + index, () -> world.restart(index));
    }

    /** Makes the peer deaf to requests, or ends that; replies to its calls arrive. */
    public void deaf(boolean deaf) {
      player.step("deaf/" + index, () -> world.deaf(index, deaf));
    }

    /** Its answer to {@code status(seq)}. */
    public Fate fate(int seq) {
      player.runUnconditionally(() -> world.watch(seq));
      reads(StatusIs.class, result -> result.peer() == index && result.seq() == seq);
      return world().knowledge().fate(index, seq);
    }

    public int min() {
      reads(MinIs.class, result -> result.peer() == index);
      return world().knowledge().min(index);
    }

    public int max() {
      reads(MaxIs.class, result -> result.peer() == index);
      return world().knowledge().max(index);
    }
  }

  /** The peers' disks, to ask what they hold. */
  public PeerDisks disks() {
    return new PeerDisks(world(), supervisor, player);
  }

  /**
   * From now on the network looks for trouble, as in a search for schedules; the seed decides how.
   */
  public void adversary() {
    Adversary adversary = Adversary.latencyBased(world());
    channel(adversary.channel());
    for (int fault = 0; fault < Adversary.MAX_FAULTS; fault++) {
      int number = fault;
      player.step("fault", () -> adversary.scheduleFault(number));
    }
  }

  /**
   * Plays all peers but one as honest ones, which do what they may at any time.
   *
   * @param student the peer that runs the student's code
   * @param honest makes each of the others
   */
  public Storm storm(int student, IntFunction<HonestServer> honest) {
    return new Storm(this, List.of(student), honest, new ProposalWorkload(this, student));
  }

  @Override
  ScriptedServers scriptedServers() {
    return played;
  }

  // ---- what a lesson expects ----

  /** The number of peers that report the instance as chosen. */
  public int decidedCount(int seq) {
    player.runUnconditionally(() -> world.watch(seq));
    reads(StatusIs.class, result -> result.isChosen() && result.seq() == seq);
    return world().knowledge().chosenCount(seq);
  }

  /** Requests that peers sent to other peers so far. */
  public long remoteCalls() {
    return world().remoteCalls();
  }

  /** Waits until this many peers know the decision, within the lesson's bound. */
  public void awaitDecided(int seq, int peers) {
    awaitDecided(seq, peers, player.bounds().decide());
  }

  /** As {@link #awaitDecided(int, int)}, within a bound of virtual time. */
  public void awaitDecided(int seq, int peers, Duration bound) {
    awaitDecided(seq, seq + 1, peers, bound);
  }

  /** Waits until all of these instances, from 0 up, are decided at this many peers. */
  public void awaitAllDecided(int instances, int peers) {
    awaitDecided(0, instances, peers, player.bounds().decide());
  }

  /** As {@link #awaitAllDecided(int, int)}, within a bound of virtual time. */
  public void awaitAllDecided(int instances, int peers, Duration bound) {
    awaitDecided(0, instances, peers, bound);
  }

  /**
   * Waits until the instances from one up to another, exclusive, are decided at this many peers.
   */
  public void awaitRangeDecided(int from, int to, int peers) {
    awaitDecided(from, to, peers, player.bounds().decide());
  }

  private void awaitDecided(int from, int to, int peers, Duration bound) {
    for (int seq = from; seq < to && !player.isSkipping(); seq++) {
      world().watch(seq);
    }
    supervisor.check();
    FirstUndecided first = new FirstUndecided(world(), supervisor.events(), from, to, peers);
    player.await(first, bound, Rules.DECIDES_AFTER_HEAL);
  }

  /**
   * Waits until each live peer knows the decisions of the instances that it has started since its
   * last crash, except those that it is done with. Each may take the test's limit for decisions.
   */
  public void awaitProposals() {
    for (PendingProposal proposal : PendingProposal.all(world(), supervisor)) {
      player.runUnconditionally(() -> world.watch(proposal.instance()));
      if (!proposal.getAsBoolean()) {
        await(proposal, Rules.DECIDES_AFTER_HEAL);
      }
    }
  }

  /** The highest instance that the test has started at any peer, or -1. */
  public int highestStarted() {
    return RunIndex.eventsOfType(supervisor().events(), Start.class)
        .mapToInt(Start::seq)
        .max()
        .orElse(-1);
  }

  /** Waits until min has reached this number at each peer that is alive. */
  public void awaitMin(int min) {
    player.await(
        new MinReachedCondition(world(), min, names), player.bounds().min(), Rules.MIN_PROGRESS);
  }

  /** Waits for a condition, within the lesson's bound for decisions. */
  private void await(WaitCondition awaited, RuleEntry rule) {
    player.await(awaited, player.bounds().decide(), rule);
  }

  /**
   * Waits until this many peers have accepted a value in an instance, at whatever ballot. A
   * proposer that sends itself no message counts once the instance is decided or its accepts have
   * ended.
   */
  public void awaitAccepted(int seq, int peers) {
    await(
        new AcceptedCondition(supervisor().events(), seq, peers, majority()),
        Rules.DECIDES_AFTER_HEAL);
  }

  /** Expects that the decision of an instance is this value. */
  public void expectValue(int seq, Object expected) {
    Value decided = decision(seq).orElse(null);
    Value wanted = Encoder.encode(expected);
    if (!wanted.equals(decided)) {
      unexpected(
          "decided-value",
          "instance " + seq + " decided " + Brief.beside(decided, wanted),
          "but the test expects " + Brief.beside(wanted, decided));
    }
  }

  /** Expects that no peer knows a decision. */
  public void expectUndecided(int seq) {
    int decided = decidedCount(seq);
    if (decided != 0) {
      unexpected(
          "undecided",
          "instance " + seq + " is decided at " + decided + " peers",
          "although no majority could communicate");
    }
  }

  private void unexpected(String key, String fact, String clause) {
    if (!player.isPartial()) {
      supervisor().expectationFailed(supervisor().unexpected(key, fact, clause));
    }
  }

  /** Expects at most this many requests to other peers since an earlier count. */
  public void expectRemoteCalls(long since, long atMost) {
    expectRemoteCalls(since, atMost, "");
  }

  /** The same, with a sentence for the report on where the limit comes from. */
  public void expectRemoteCalls(long since, long atMost, String reason) {
    resources().expectPeerCalls(since, atMost, /* units= */ 0, Set.of(), reason);
  }

  /**
   * Expects no more requests to other peers so far than the lesson allows for this many instances.
   */
  public void expectCallsFor(int instances) {
    long atMost = (long) instances * player.bounds().calls();
    resources().expectPeerCalls(0, atMost, instances, Set.of(), "");
  }

  /**
   * Lets everything under way end, or some more time pass if it never does. A handler that still
   * waits when nothing is under way will wait forever, which breaks a rule.
   */
  public void settle(Duration atMost) {
    run(atMost);
    supervisor().settled();
  }

  /** The number of tasks that the live peers have: running, ready or waiting. */
  public int tasksAlive() {
    return resources().countTasks();
  }

  /** Expects that the number of tasks has not grown with the instances since an earlier count. */
  public void expectNoTaskLeak(int before, int instances) {
    expectNoTaskLeak(before, instances, "instances");
  }

  void expectNoTaskLeak(int before, int count, String unit) {
    int more = supervisor().tasksAlive() - before;
    if (2 * more >= count) {
      resources.reportTaskLeak(
          before,
          "During the last %d %s, the number of tasks grew by %d".formatted(count, unit, more));
    }
  }

  /** Expects no more live tasks than in an earlier count, give or take one a peer. */
  void expectNobodyWaits(int before) {
    int more = supervisor().tasksAlive() - before;
    if (more >= names.size()) {
      resources.reportTaskLeak(
          before, more + " more tasks are alive than before the clients' operations");
    }
  }

  /** From now on follows the values given to peers, for {@link #expectValuesReleased}. */
  public void followValues() {
    player.runUnconditionally(() -> world.tellAll(new Stimulus.AuditValues(true)));
  }

  /**
   * Expects that no live peer still holds a value of an instance below its min. It first waits
   * until {@link #CLEANUP_TIME} has passed since the latest start, and since any min changed.
   */
  public void expectValuesReleased() {
    resources().awaitCleanup();
    resources().expectForgottenReleased();
  }

  /**
   * Warns if a peer's fields grow with the instances that these steps decide and forget. Let the
   * peers forget as many instances beforehand, so that caches and arrays have their final size.
   */
  public void warnIfMemoryGrows(int instances, Runnable steps) {
    resources().warnIfMemoryGrows(instances, "forgotten instances", steps);
  }

  /**
   * Fails the lesson with a rule and a sentence unless the condition holds. A law that the lesson
   * is not about is only noted.
   */
  public void expect(boolean condition, String rule, String otherwise) {
    if (!condition && !player.isPartial()) {
      supervisor().expectationFailed(rule, otherwise);
    }
  }

  /** The value that the peers agree on, if any of them reports it as chosen. */
  public Optional<Value> decision(int seq) {
    reads(StatusIs.class, result -> result.isChosen() && result.seq() == seq);
    return IntStream.range(0, names.size())
        .mapToObj(peer -> world().knowledge().value(peer, seq))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private <R extends PeerAnswer> void reads(Class<R> type, Predicate<R> which) {
    supervisor()
        .lastRead()
        .recordRead(event -> type.isInstance(event) && which.test(type.cast(event)));
  }

  /** Makes the calls of {@code start} that still wait. */
  void catchUp() {
    player.runDeferredStarts();
  }

  ResourceChecks resources() {
    catchUp();
    return resources;
  }

  private World world() {
    catchUp();
    return world;
  }

  private Supervisor supervisor() {
    catchUp();
    return supervisor;
  }
}
