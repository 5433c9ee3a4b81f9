package paxoslab.sim;

import static java.util.concurrent.TimeUnit.MICROSECONDS;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.host.Effect;
import paxoslab.host.Limits;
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
 * <p>With {@link Shortcut#LATE_TICKS}, a polling loop makes up for its missed ticks at the end of a
 * lengthened sleep, so it acts late by at most that sleep. Once a task has acted late, only such
 * loops sleep longer, and for at most half of the time that their peer has been idle.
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
  private static final long SHORTEST_MICROS = 1_000;

  /**
   * The longest lengthened sleep. It is short enough that a task that counts its wake-ups still
   * finishes in tests that wait minutes.
   */
  private static final long LONGEST_MICROS = 500_000;

  /** The idle ticks that don't count against the limits on events: five loops of 10 ms. */
  private static final int MAX_FREE_TICKS_PER_NODE_SECOND = 500;

  /** The same for a whole run, whose events must fit into memory. */
  private static final int MAX_FREE_TICKS = 4_000_000;

  /** A sleep that lasts longer than its task asked for. */
  private record LongSleep(Agenda.TimerRings ring, long since, long asked, long length) {}

  private final World world;

  /** By peer and timer: the number of consecutive idle wake-ups of its task. */
  private final List<Map<Integer, Integer>> wakes = new ArrayList<>();

  /** The lengthened sleeps, by peer and timer. */
  private final List<Map<Integer, LongSleep>> sleeps = new ArrayList<>();

  /** By peer: the time of its latest turn that wasn't idle. */
  private final long[] idleSince;

  private int wakesOfRun;
  private int freeTicks;
  private boolean makesUpTicks;
  private boolean allowed;
  private boolean noticed;

  IdleTasks(World world) {
    this.world = world;
    this.idleSince = new long[world.nodes()];
    for (int node = 0; node < world.nodes(); node++) {
      wakes.add(new HashMap<>());
      sleeps.add(new LinkedHashMap<>());
    }
  }

  /** True if a task acted after a lengthened sleep, so the delay may have changed the run. */
  boolean wasNoticed() {
    return noticed;
  }

  /** See {@link World#freeTicks}. */
  int freeTicks() {
    return freeTicks;
  }

  /** The stimulus for a timer that runs out now. */
  Stimulus stimulusFor(Agenda.TimerRings ring) {
    LongSleep sleep = makesUpTicks ? sleeps.get(ring.peer()).get(ring.timer()) : null;
    if (sleep != null && isTick(sleep.asked)) {
      return new Stimulus.LateTick(ring.timer(), sleep.length - sleep.asked);
    }
    return new Stimulus.TimerFired(ring.timer());
  }

  private static boolean isTick(long micros) {
    return micros >= Limits.MIN_TICK_MICROS;
  }

  /**
   * Inspects a peer's effects for one stimulus. If a task only woke and slept again, this may
   * lengthen that sleep.
   *
   * @return true if the only effect is a timer, and this method has scheduled it
   */
  boolean setsTimer(int peer, Stimulus stimulus, List<Effect> effects, int cause) {
    if (stimulus instanceof Stimulus.TimerFired fired) {
      return onWakeUp(peer, fired.timer(), effects, cause);
    } else if (stimulus instanceof Stimulus.LateTick tick) {
      return onWakeUp(peer, tick.timer(), effects, cause);
    } else if (!(stimulus instanceof Stimulus.Ask && effects.isEmpty())) {
      wakeOnTime(peer);
    }
    return false;
  }

  private boolean onWakeUp(int peer, int timer, List<Effect> effects, int cause) {
    Integer before = wakes.get(peer).remove(timer);
    boolean late = sleeps.get(peer).remove(timer) != null;
    if (effects.size() == 1
        && effects.get(0) instanceof Effect.SetTimer next
        && next.micros() >= SHORTEST_MICROS) {
      if (isTick(next.micros()) && freeTicks < allowedFreeTicks()) {
        freeTicks++;
      }
      return sleepsLonger(peer, next, before == null ? 1 : before + 1, cause);
    }
    noticed |= late;
    wakeOnTime(peer);
    return false;
  }

  private long allowedFreeTicks() {
    long seconds = MICROSECONDS.toSeconds(world.now());
    return Math.min(MAX_FREE_TICKS, seconds * world.nodes() * MAX_FREE_TICKS_PER_NODE_SECOND);
  }

  private boolean sleepsLonger(int peer, Effect.SetTimer timer, int inARow, int cause) {
    wakes.get(peer).put(timer.timer(), inARow);
    if (++wakesOfRun == MIN_IDLE_WAKES_PER_RUN) {
      allowed = world.choices.take(Shortcut.LONG_SLEEPS);
    }
    long asked = timer.micros();
    if (!allowed || inARow < MIN_IDLE_WAKES_PER_TASK) {
      return false;
    }
    if (!makesUpTicks && isTick(asked)) {
      makesUpTicks = world.choices.take(Shortcut.LATE_TICKS);
    }
    long length = maxLength(peer, asked) / asked * asked;
    if (length <= asked) {
      return false;
    }
    var ring = new Agenda.TimerRings(peer, timer.timer(), cause, world.lifetimes.born(peer));
    sleeps.get(peer).put(timer.timer(), new LongSleep(ring, world.now(), asked, length));
    world.traffic.schedule(length, ring);
    return true;
  }

  private long maxLength(int peer, long asked) {
    if (!noticed) {
      return LONGEST_MICROS;
    } else if (makesUpTicks && isTick(asked)) {
      return Math.min(LONGEST_MICROS, (world.now() - idleSince[peer]) / 2);
    }
    return asked;
  }

  /** Reschedules the peer's lengthened sleeps to each task's next regular wake-up. */
  private void wakeOnTime(int peer) {
    idleSince[peer] = world.now();
    Map<Integer, LongSleep> its = sleeps.get(peer);
    if (its.isEmpty()) {
      return;
    }
    world.agenda.removeIf(
        item ->
            item instanceof Agenda.TimerRings ring
                && its.containsKey(ring.timer())
                && its.get(ring.timer()).ring == ring);
    for (LongSleep sleep : its.values()) {
      world.traffic.schedule(sleep.asked - (world.now() - sleep.since) % sleep.asked, sleep.ring);
    }
    its.clear();
  }
}
