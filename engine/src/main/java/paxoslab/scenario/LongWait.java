package paxoslab.scenario;

import java.util.Locale;
import java.util.function.IntSupplier;
import paxoslab.rules.HostRules;
import paxoslab.sim.World;
import paxoslab.trace.VirtualTime;

/**
 * Lets minutes or hours pass. The wait ends early, with a warning, if the nodes are so busy that
 * they might otherwise reach the simulator's limits. Slow polling doesn't make a node busy, because
 * an idle loop must not hide a bug that needs time.
 */
final class LongWait {
  private final World world;
  private final Supervisor supervisor;
  private final int maxEvents;
  private final long startMicros;
  private final long endMicros;
  private final int lengthAtStart;
  private final int freeWakeUpsAtStart;

  /**
   * Begins a wait now.
   *
   * @param maxEvents the events after which the nodes count as busy
   */
  LongWait(World world, Supervisor supervisor, long micros, int maxEvents) {
    this.world = world;
    this.supervisor = supervisor;
    this.maxEvents = maxEvents;
    startMicros = world.now();
    endMicros = Math.addExact(startMicros, micros);
    lengthAtStart = world.length();
    freeWakeUpsAtStart = world.polling.freeWakeUps();
  }

  /**
   * Runs as far as the wait went in earlier releases, in which every event counted.
   *
   * @return true if time remains
   */
  boolean runCountingAllEvents(long minMicros) {
    return run(minMicros, this::eventsLeft) && world.now() < endMicros;
  }

  /** Runs the rest of the wait, in which slow polling doesn't count. */
  void finish() {
    IntSupplier countedEventsLeft =
        () -> eventsLeft() + world.polling.freeWakeUps() - freeWakeUpsAtStart;
    if (countedEventsLeft.getAsInt() >= 0) {
      run(/* minMicros= */ 0, countedEventsLeft);
    }
    if (world.now() < endMicros && countedEventsLeft.getAsInt() < 0) {
      warn();
    }
  }

  /** Runs the rest of the wait, however busy the nodes are. */
  void finishWithoutLimit() {
    world.run(endMicros - world.now());
  }

  private int eventsLeft() {
    return maxEvents - (world.length() - lengthAtStart);
  }

  private boolean run(long minMicros, IntSupplier eventsLeft) {
    world.polling.setLongWait(true);
    try {
      return world.runBetween(minMicros, endMicros - world.now(), eventsLeft);
    } finally {
      world.polling.setLongWait(false);
    }
  }

  private void warn() {
    String text =
        String.format(
            Locale.ROOT,
            "The test's wait of %s ended after %s, because the nodes had caused %,d events in it."
                + " A bug that needs more time would go unnoticed.",
            VirtualTime.format(endMicros - startMicros),
            VirtualTime.format(world.now() - startMicros),
            world.length() - lengthAtStart);
    supervisor.findings().add(supervisor.finding(HostRules.SHORTENED_WAIT.id(), text));
  }
}
