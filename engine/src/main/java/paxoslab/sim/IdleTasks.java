package paxoslab.sim;

import static java.util.concurrent.TimeUnit.MICROSECONDS;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.host.Effect;
import paxoslab.host.NodeLimits;
import paxoslab.host.Stimulus;

/**
 * Speeds up a run by lengthening the sleeps of tasks that repeatedly wake and do nothing. Each
 * wake-up costs a thread switch, and a test may last a virtual hour.
 *
 * <p>A task that only polls its peer's fields can't notice, because it wakes on time again as soon
 * as anything else happens at its peer. A task that counts its wake-ups or reads the clock can
 * notice. So this applies only to runs that take {@link Shortcut#LONG_SLEEPS}, and a failure must
 * be confirmed by a run without it.
 *
 * <p>A <em>tick</em> is one sleep of a polling loop, of at least {@link
 * NodeLimits#MIN_TICK_MICROS}. If the run also takes {@link Shortcut#LATE_TICKS}, such a loop makes
 * up for all missed ticks when a lengthened sleep ends, so its count stays right.
 *
 * <p>A task <em>acts late</em> if it does more than sleep again after a lengthened sleep. Once any
 * task has, only ticks are lengthened, to at most half of the time that their peer has been idle.
 */
final class IdleTasks {
  /** Idle wake-ups in a run before sleeps are lengthened; fewer cost too little to matter. */
  private static final int MIN_IDLE_WAKES_PER_RUN = 300;

  /** Consecutive idle wake-ups of a task before its sleeps are lengthened. */
  private static final int MIN_IDLE_WAKES_PER_TASK = 10;

  /**
   * The shortest sleep that may be lengthened. Faster polling is a bug, which the run's event limit
   * reports.
   */
  private static final long MIN_SLEEP_MICROS = 1_000;

  /**
   * The longest lengthened sleep. It is short enough that a task that counts its wake-ups still
   * finishes in tests that wait minutes.
   */
  private static final long MAX_SLEEP_MICROS = 500_000;

  /** How many idle ticks are exempt from the limits on events: enough for five loops of 10 ms. */
  private static final int MAX_FREE_TICKS_PER_NODE_SECOND = 500;

  /** The most exempt ticks in a whole run, whose events must fit into memory. */
  private static final int MAX_FREE_TICKS = 4_000_000;

  /** A sleep that lasts longer than its task asked for. */
  private record LongSleep(
      Agenda.TimerRings ring, long startMicros, long requestedMicros, long actualMicros) {}

  private final World world;

  /** By peer and timer: the number of consecutive idle wake-ups of its task. */
  private final List<Map<Integer, Integer>> idleWakeCounts = new ArrayList<>();

  /** The lengthened sleeps, by peer and timer. */
  private final List<Map<Integer, LongSleep>> longSleeps = new ArrayList<>();

  /** By peer: the time of its latest turn that wasn't idle. */
  private final long[] idleSince;

  private int totalIdleWakes;
  private int freeTicks;

  /** True once the run has taken {@link Shortcut#LATE_TICKS}. */
  private boolean makesUpTicks;

  /** True once the run has taken {@link Shortcut#LONG_SLEEPS}. */
  private boolean mayLengthenSleeps;

  private boolean taskActedLate;

  IdleTasks(World world) {
    this.world = world;
    this.idleSince = new long[world.nodes()];
    for (int node = 0; node < world.nodes(); node++) {
      idleWakeCounts.add(new HashMap<>());
      longSleeps.add(new LinkedHashMap<>());
    }
  }

  /** True if a task acted after a lengthened sleep, so the delay may have changed the run. */
  boolean hasTaskActedLate() {
    return taskActedLate;
  }

  /** The number of idle ticks so far that are exempt from the limits on events. */
  int freeTicks() {
    return freeTicks;
  }

  /** The stimulus for a timer that runs out now. */
  Stimulus stimulusFor(Agenda.TimerRings ring) {
    LongSleep sleep = makesUpTicks ? longSleeps.get(ring.peer()).get(ring.timer()) : null;
    if (sleep != null && isTick(sleep.requestedMicros)) {
      return new Stimulus.LateTick(ring.timer(), sleep.actualMicros - sleep.requestedMicros);
    }
    return new Stimulus.TimerFired(ring.timer());
  }

  private static boolean isTick(long micros) {
    return micros >= NodeLimits.MIN_TICK_MICROS;
  }

  /**
   * Inspects a peer's effects for one stimulus. If a task only woke and slept again, this may
   * lengthen that sleep.
   *
   * @param cause the id of the event that caused the stimulus
   * @return true if the only effect is a timer, and this method has scheduled it
   */
  boolean lengthenSleepIfIdle(int peer, Stimulus stimulus, List<Effect> effects, int cause) {
    if (stimulus instanceof Stimulus.TimerFired fired) {
      return onWakeUp(peer, fired.timer(), effects, cause);
    } else if (stimulus instanceof Stimulus.LateTick tick) {
      return onWakeUp(peer, tick.timer(), effects, cause);
    }
    // Any other stimulus may change what tasks poll, unless the simulator only queried the state.
    boolean isQueryWithoutEffects = stimulus instanceof Stimulus.Ask && effects.isEmpty();
    if (!isQueryWithoutEffects) {
      wakeOnTime(peer);
    }
    return false;
  }

  private boolean onWakeUp(int peer, int timer, List<Effect> effects, int cause) {
    Integer earlierWakes = idleWakeCounts.get(peer).remove(timer);
    boolean wokeLate = longSleeps.get(peer).remove(timer) != null;
    if (effects.size() == 1
        && effects.get(0) instanceof Effect.SetTimer next
        && next.micros() >= MIN_SLEEP_MICROS) {
      if (isTick(next.micros()) && freeTicks < allowedFreeTicks()) {
        freeTicks++;
      }
      return tryLengthenSleep(peer, next, earlierWakes == null ? 1 : earlierWakes + 1, cause);
    }
    taskActedLate |= wokeLate;
    wakeOnTime(peer);
    return false;
  }

  private long allowedFreeTicks() {
    long seconds = MICROSECONDS.toSeconds(world.now());
    return Math.min(MAX_FREE_TICKS, seconds * world.nodes() * MAX_FREE_TICKS_PER_NODE_SECOND);
  }

  private boolean tryLengthenSleep(
      int peer, Effect.SetTimer timer, int consecutiveWakes, int cause) {
    idleWakeCounts.get(peer).put(timer.timer(), consecutiveWakes);
    if (++totalIdleWakes == MIN_IDLE_WAKES_PER_RUN) {
      mayLengthenSleeps = world.choices.take(Shortcut.LONG_SLEEPS);
    }
    long requestedMicros = timer.micros();
    if (!mayLengthenSleeps || consecutiveWakes < MIN_IDLE_WAKES_PER_TASK) {
      return false;
    }
    if (!makesUpTicks && isTick(requestedMicros)) {
      makesUpTicks = world.choices.take(Shortcut.LATE_TICKS);
    }
    // Round down to a multiple of the requested sleep, so that the task keeps its rhythm.
    long actualMicros = maxSleepMicros(peer, requestedMicros) / requestedMicros * requestedMicros;
    if (actualMicros <= requestedMicros) {
      return false;
    }
    var ring =
        new Agenda.TimerRings(peer, timer.timer(), cause, world.lifetimes.latestRestart(peer));
    longSleeps
        .get(peer)
        .put(timer.timer(), new LongSleep(ring, world.now(), requestedMicros, actualMicros));
    world.traffic.schedule(actualMicros, ring);
    return true;
  }

  private long maxSleepMicros(int peer, long requestedMicros) {
    if (!taskActedLate) {
      return MAX_SLEEP_MICROS;
    } else if (makesUpTicks && isTick(requestedMicros)) {
      return Math.min(MAX_SLEEP_MICROS, (world.now() - idleSince[peer]) / 2);
    }
    return requestedMicros;
  }

  /** Reschedules the peer's lengthened sleeps to each task's next regular wake-up. */
  private void wakeOnTime(int peer) {
    idleSince[peer] = world.now();
    Map<Integer, LongSleep> peerSleeps = longSleeps.get(peer);
    if (peerSleeps.isEmpty()) {
      return;
    }
    world.agenda.removeIf(
        item ->
            item instanceof Agenda.TimerRings ring
                && peerSleeps.containsKey(ring.timer())
                && peerSleeps.get(ring.timer()).ring == ring);
    for (LongSleep sleep : peerSleeps.values()) {
      world.traffic.schedule(
          sleep.requestedMicros - (world.now() - sleep.startMicros) % sleep.requestedMicros,
          sleep.ring);
    }
    peerSleeps.clear();
  }
}
