package paxoslab.sim;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.WaitingTask;
import paxoslab.wire.Location;

/**
 * Counts <em>idle wake-ups</em>, in which a task only sleeps again, and finds a loop that polls too
 * often. It only observes, so every sleep lasts as long as its task asked for.
 */
public final class PollingMeter {
  /** Shorter sleeps count against the limits on events, which stop runaway code. */
  private static final long MIN_EXEMPT_SLEEP_MICROS = 1_000;

  /** The most exempt wake-ups in a run, whose events must fit into memory. */
  private static final int MAX_EXEMPT_WAKE_UPS = 4_000_000;

  /**
   * The most wake-ups in a run that neither count against those limits nor shorten a long wait.
   * Five nodes that poll every 10 ms need 1,800,000 for an hour. More wouldn't fit into the
   * smallest heap that the grader accepts.
   */
  private static final int MAX_FREE_WAKE_UPS = 2_200_000;

  /** A loop with shorter sleeps makes the tests several times slower. */
  private static final long MIN_CHEAP_SLEEP_MICROS = 5_000;

  /** The consecutive idle wake-ups after which such a loop is reported. */
  public static final int MIN_REPORTED_WAKE_UPS = 1_000;

  /**
   * A loop that polls too often.
   *
   * @param event one of its wake-ups
   * @param line where it sleeps; null if it consists of callbacks, or the line is hidden
   */
  public record FastLoop(int node, int event, long sleepMicros, @Nullable Location line) {}

  private record Timer(int node, int number) {}

  private final World world;

  /** By the timer of a short sleep: the consecutive idle wake-ups of its task. */
  private final Map<Timer, Integer> streaks = new HashMap<>();

  /** The events of the wake-ups that don't count against the limits. */
  private final BitSet exemptEvents = new BitSet();

  private int longestStreak;
  private int exemptWakeUps;
  private int freeWakeUps;
  private int slowWakeUps;
  private boolean inLongWait;
  private @Nullable FastLoop fastLoop;

  PollingMeter(World world) {
    this.world = world;
  }

  /** The idle wake-ups so far that don't count against the limits on events. */
  public int exemptWakeUps() {
    return exemptWakeUps + freeWakeUps;
  }

  /** True for the timer event of such a wake-up. */
  public boolean isExempt(int event) {
    return exemptEvents.get(event);
  }

  /** Those of them that happened in a test's long waits, in loops that poll slowly. */
  public int freeWakeUps() {
    return freeWakeUps;
  }

  /** The idle wake-ups so far of loops that poll slowly, whatever the test did meanwhile. */
  public int slowWakeUps() {
    return slowWakeUps;
  }

  /** Sets whether the test is in a long wait. */
  public void setLongWait(boolean isWaiting) {
    inLongWait = isWaiting;
  }

  /** The run's first loop that polled too often. */
  public Optional<FastLoop> fastLoop() {
    return Optional.ofNullable(fastLoop);
  }

  /** The fewest turns after which this may ask a host for its tasks. */
  int turnsUntilQuery() {
    return fastLoop == null ? MIN_REPORTED_WAKE_UPS - longestStreak : Integer.MAX_VALUE;
  }

  /** Records a turn that a timer caused. */
  void onWakeUp(int node, int timer, int event, List<Effect> turn) {
    Integer streak = streaks.isEmpty() ? null : streaks.remove(new Timer(node, timer));
    List<Effect> effects = Effect.withoutOutput(turn);
    if (effects.size() != 1 || !(effects.getFirst() instanceof Effect.SetTimer sleep)) {
      return;
    }
    boolean isSlow = sleep.micros() >= MIN_CHEAP_SLEEP_MICROS;
    slowWakeUps += isSlow ? 1 : 0;
    if (inLongWait && isSlow && freeWakeUps < MAX_FREE_WAKE_UPS) {
      freeWakeUps++;
      exemptEvents.set(event);
    } else if (sleep.micros() >= MIN_EXEMPT_SLEEP_MICROS && exemptWakeUps < MAX_EXEMPT_WAKE_UPS) {
      exemptWakeUps++;
      exemptEvents.set(event);
    }
    if (fastLoop == null && !isSlow) {
      int wakeUps = streak == null ? 1 : streak + 1;
      streaks.put(new Timer(node, sleep.timer()), wakeUps);
      longestStreak = Math.max(longestStreak, wakeUps);
      if (wakeUps == MIN_REPORTED_WAKE_UPS) {
        fastLoop = new FastLoop(node, event, sleep.micros(), lineOfNewWait(node));
        streaks.clear();
      }
    }
  }

  private @Nullable Location lineOfNewWait(int node) {
    List<WaitingTask> waiting = world.hosts.get(node).waiting();
    if (waiting.isEmpty()) {
      return null;
    }
    WaitingTask newest = waiting.getLast();
    return newest.sinceMicros() == world.clocks.now(node) ? newest.at() : null;
  }
}
