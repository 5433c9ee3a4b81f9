package paxoslab.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;

/**
 * Speeds up a run by lengthening the sleeps of tasks that repeatedly wake and do nothing. Each
 * wake-up costs a thread switch, and a test may last a virtual hour.
 *
 * <p>A task that only polls its peer's fields can't notice, because it wakes on time again as soon
 * as anything else happens at its peer. A task that counts its wake-ups or reads the clock can
 * notice. So this applies only to runs that take {@link Shortcut#LONG_SLEEPS}, and a failure must
 * be confirmed by a run without it.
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

  /** A sleep that ends later than its task requested. */
  private record LongSleep(Agenda.TimerRings ring, long since, long asked) {}

  private final World world;

  /** By peer and timer: the number of consecutive idle wake-ups of its task. */
  private final List<Map<Integer, Integer>> wakes = new ArrayList<>();

  /** The lengthened sleeps, by peer and timer. */
  private final List<Map<Integer, LongSleep>> sleeps = new ArrayList<>();

  private int wakesOfRun;
  private boolean allowed;
  private boolean noticed;

  IdleTasks(World world) {
    this.world = world;
    for (int node = 0; node < world.nodes(); node++) {
      wakes.add(new HashMap<>());
      sleeps.add(new LinkedHashMap<>());
    }
  }

  /** True if a task acted after a lengthened sleep, so the delay may have changed the run. */
  boolean wasNoticed() {
    return noticed;
  }

  /**
   * Inspects a peer's effects for one stimulus. If a task only woke and slept again, this may
   * lengthen that sleep.
   *
   * @return true if the only effect is a timer, and this method has scheduled it
   */
  boolean setsTimer(int peer, Stimulus stimulus, List<Effect> effects, int cause) {
    if (stimulus instanceof Stimulus.TimerFired fired) {
      Integer before = wakes.get(peer).remove(fired.timer());
      boolean late = sleeps.get(peer).remove(fired.timer()) != null;
      if (effects.size() == 1
          && effects.get(0) instanceof Effect.SetTimer next
          && next.micros() >= SHORTEST_MICROS) {
        return sleepsLonger(peer, next, before == null ? 1 : before + 1, cause);
      }
      noticed |= late;
    } else if (stimulus instanceof Stimulus.Ask && effects.isEmpty()) {
      return false;
    }
    wakeOnTime(peer);
    return false;
  }

  private boolean sleepsLonger(int peer, Effect.SetTimer timer, int inARow, int cause) {
    wakes.get(peer).put(timer.timer(), inARow);
    if (++wakesOfRun == MIN_IDLE_WAKES_PER_RUN) {
      allowed = world.choices.take(Shortcut.LONG_SLEEPS);
    }
    long asked = timer.micros();
    if (!allowed || noticed || inARow < MIN_IDLE_WAKES_PER_TASK || 2 * asked > LONGEST_MICROS) {
      return false;
    }
    var ring = new Agenda.TimerRings(peer, timer.timer(), cause, world.lifetimes.born(peer));
    sleeps.get(peer).put(timer.timer(), new LongSleep(ring, world.now(), asked));
    world.traffic.schedule(LONGEST_MICROS / asked * asked, ring);
    return true;
  }

  /** Reschedules the peer's lengthened sleeps to each task's next regular wake-up. */
  private void wakeOnTime(int peer) {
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
