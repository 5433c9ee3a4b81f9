package paxoslab.junit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.host.CarrierPool;
import paxoslab.host.Conductor;
import paxoslab.host.Cue;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.host.NodeList;
import paxoslab.host.Stage;
import paxoslab.host.Stimulus;
import paxoslab.host.local.UnitTestHost;
import paxoslab.rules.HostRules;
import paxoslab.sim.DiskImage;
import paxoslab.solution.Solution;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;

/**
 * The surroundings of a {@link TestEnv}'s host: its clock, its disk and its calls. The stage and
 * the host run the tasks, as in a simulation; this class only supplies the stimuli.
 */
final class UnitTestNode implements Conductor, AutoCloseable {
  static final long MAX_WAIT_SECONDS = 30;

  private static final long MAX_WAIT_MICROS = TimeUnit.SECONDS.toMicros(MAX_WAIT_SECONDS);

  /** More turns than this without passing time are a loop of zero sleeps. */
  private static final int MAX_TURNS_AT_ONCE = 20_000;

  /** A turn in which only the tasks that are ready run. */
  private static final Stimulus NOTHING = new Stimulus.Ask(Stimulus.Scope.TURN);

  final List<String> peers;

  private final Solution.LoadedPeer classes;
  private final CarrierPool pool = new CarrierPool();
  private final Stage stage = new Stage(pool);
  private final DiskImage disk = new DiskImage();
  private final List<RecordedCall<?, ?>> calls = new ArrayList<>();

  /** The calls that may still be open, so that a long wait doesn't search all in each turn. */
  private final List<RecordedCall<?, ?>> recentCalls = new ArrayList<>();

  /** The timers, syncs and timeouts to come. */
  private final TreeMap<Due, Supplier<Stimulus>> agenda = new TreeMap<>();

  private UnitTestHost host;
  private long seed = 1;
  private long now;
  private long entries;
  private int turnsAtOnce;

  /** The time until which the methods that the test calls directly may wait. */
  private long testsDeadline = MAX_WAIT_MICROS;

  /** The request that the stage is working on; null while the test's thread runs. */
  private @Nullable Run run;

  /** The first error of the student's code, which has stopped it. */
  private @Nullable String failure;

  /** A time, and the order among the items with that time. */
  record Due(long micros, long order) implements Comparable<Due> {
    @Override
    public int compareTo(Due other) {
      return micros == other.micros
          ? Long.compare(order, other.order)
          : Long.compare(micros, other.micros);
    }
  }

  /** Delivers one stimulus, and then the agenda's until a time or a condition. */
  private static final class Run {
    final long untilMicros;
    final BooleanSupplier isDone;
    @Nullable Stimulus first;

    Run(Stimulus first, long untilMicros, BooleanSupplier isDone) {
      this.first = first;
      this.untilMicros = untilMicros;
      this.isDone = isDone;
    }
  }

  UnitTestNode(Solution.LoadedPeer classes, int peerCount) {
    this.classes = classes;
    peers = NodeList.peers(peerCount).names();
    pool.quiet(false);
    host = new UnitTestHost(stage, classes, peers, seed, Map.of(), this::awaitInTest);
    host.returnToTest();
  }

  UnitTestHost host() {
    return host;
  }

  /** The calls so far, oldest first. */
  List<RecordedCall<?, ?>> calls() {
    return Collections.unmodifiableList(calls);
  }

  List<RecordedCall<?, ?>> openCalls() {
    recentCalls.removeIf(call -> !call.isOpen());
    return Collections.unmodifiableList(recentCalls);
  }

  /** Runs the tasks that are ready, without passing time. */
  void runReadyTasks() {
    advance(0);
  }

  void advance(long micros) {
    run(new Run(NOTHING, Math.addExact(now, micros), () -> false));
  }

  /** Passes time until the condition holds; returns false after {@link #MAX_WAIT_SECONDS}. */
  boolean runUntil(BooleanSupplier condition) {
    run(new Run(NOTHING, now + MAX_WAIT_MICROS, condition));
    return condition.getAsBoolean();
  }

  /** The test has called a method that waits. */
  private void awaitInTest(BooleanSupplier isResumed) {
    execute(new Run(NOTHING, testsDeadline, isResumed));
    if (!isResumed.getAsBoolean()) {
      throw host.refuse(
          ("the test still waits after %d s; to answer a method's calls while it waits, run it"
                  + " with env.submit(() -> …)")
              .formatted(MAX_WAIT_SECONDS));
    }
  }

  boolean isPending(Due timeout) {
    return agenda.containsKey(timeout);
  }

  /** Ends a call with this stimulus instead of its timeout. */
  void endCall(Due timeout, Stimulus end) {
    agenda.remove(timeout);
    run(new Run(end, now, () -> false));
  }

  /** Ends all tasks, and begins a new life with the disk's synced and {@code kept} next writes. */
  void crash(int kept) {
    runReadyTasks();
    stage.stop(List.of(host));
    agenda.clear();
    disk.crash(kept);
    host = new UnitTestHost(stage, classes, peers, ++seed, disk.content(), this::awaitInTest);
    runReadyTasks(); // Sets the new host's clock.
  }

  /** Runs on the test's command, which shows that the test isn't stuck in a loop of waits. */
  private void run(Run request) {
    turnsAtOnce = 0;
    execute(request);
    testsDeadline = now + MAX_WAIT_MICROS;
  }

  private void execute(Run request) {
    if (run != null) {
      throw new IllegalStateException(
          "only the test itself can control its TestEnv, not a task or callback");
    }
    run = request;
    try {
      stage.run(this);
    } finally {
      run = null;
      host.returnToTest();
    }
    if (failure != null) {
      throw new AssertionError(failure); // With the test's present line.
    }
  }

  @Override
  public @Nullable Cue next() {
    Run request = Objects.requireNonNull(run, "the stage runs");
    Stimulus first = request.first;
    if (first != null) {
      request.first = null;
      return new Cue(host, now, first);
    } else if (failure != null || request.isDone.getAsBoolean()) {
      return null;
    } else if (!agenda.isEmpty() && agenda.firstKey().micros <= request.untilMicros) {
      Map.Entry<Due, Supplier<Stimulus>> item = agenda.pollFirstEntry();
      return cueAt(item.getKey().micros, item.getValue().get());
    }
    return now < request.untilMicros ? cueAt(request.untilMicros, NOTHING) : null;
  }

  private Cue cueAt(long micros, Stimulus stimulus) {
    turnsAtOnce = micros == now ? turnsAtOnce + 1 : 0;
    if (turnsAtOnce > MAX_TURNS_AT_ONCE) {
      failure = "a task continues forever while no time passes; sleep for longer than zero";
    }
    now = micros;
    return new Cue(host, now, stimulus);
  }

  @Override
  public void ended(Host ended, List<Effect> effects) {
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.SendRequest call -> {
          Due timeout =
              schedule(Header.RPC_TIMEOUT_MICROS, () -> new Stimulus.NoReply(call.call()));
          calls.add(new RecordedCall<>(this, call, host.decode(call), timeout));
          recentCalls.add(calls.getLast());
        }
        case Effect.SetTimer timer ->
            schedule(timer.micros(), () -> new Stimulus.TimerFired(timer.timer()));
        case Effect.DiskWrite write ->
            disk.write(new DiskImage.Write(TraceEvent.NONE, write.name(), write.value()));
        case Effect.DiskSync sync -> scheduleSync(sync);
        case Effect.Fault fault -> failure = describe(fault);
        default -> {} // Output has been printed, and the rest answers the simulator's questions.
      }
    }
  }

  private static String describe(Effect.Fault fault) {
    // The text for a stub's method has its line already.
    return fault.where() == null || fault.rule().equals(HostRules.NOT_IMPLEMENTED)
        ? fault.text()
        : "%s (%s)".formatted(fault.text(), fault.where().withoutMethod());
  }

  private void scheduleSync(Effect.DiskSync sync) {
    long writes = disk.writeCount();
    schedule(
        DiskImage.SYNC_MICROS,
        () -> {
          disk.syncUpTo(writes);
          return new Stimulus.TimerFired(sync.timer());
        });
  }

  private Due schedule(long afterMicros, Supplier<Stimulus> stimulus) {
    // A sleep may be as long as a Duration allows.
    Due due = new Due(now + Math.min(afterMicros, Long.MAX_VALUE - now), entries++);
    agenda.put(due, stimulus);
    return due;
  }

  @Override
  public void close() {
    stage.stop(List.of(host));
    pool.close();
  }
}
