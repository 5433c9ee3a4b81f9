package paxoslab.scenario;

import java.util.List;
import paxoslab.sim.Shortcut;
import paxoslab.sim.World;

/**
 * Detects stalls during a run's waits: periods in which nodes are busy but make no progress towards
 * the awaited condition. With {@link Shortcut#EARLY_STOP} a long stall ends its wait. A period in
 * which the network makes random choices is not a stall, because chance may end it.
 */
final class Stalls {
  /** Within a second a lost message is noticed and sent again. */
  private static final long SHORTEST_MICROS = 1_000_000;

  private static final int EVENTS_PER_LOOK = 100;

  private final World world;
  private final long patience;
  private List<Number> progress = List.of();
  private int sinceEvent;
  private long sinceMicros;
  private int sinceChoices;
  private int nextLook;
  private int longest;
  private boolean over;
  private boolean stopped;

  Stalls(World world) {
    this.world = world;
    this.patience = world.choices().offered(Shortcut.EARLY_STOP);
  }

  /** A wait begins. */
  void begin(WaitCondition awaited) {
    progress = progress(awaited);
    over = false;
    restart();
  }

  /** True if the wait should end early; call it after each {@linkplain paxoslab.host.Host turn}. */
  boolean end(WaitCondition awaited) {
    if (!over && world.length() >= nextLook) {
      nextLook = world.length() + EVENTS_PER_LOOK;
      List<Number> now = progress(awaited);
      if (!now.equals(progress)) {
        progress = now;
        recovered();
      } else if (isRandom()) {
        restart();
      }
      over = patience > 0 && events() >= patience;
      stopped |= over;
    }
    return over;
  }

  /** Records that the awaited condition holds, or that there was progress towards it. */
  void recovered() {
    longest = Math.max(longest, events());
    restart();
  }

  /** The events of the longest stall that ended by itself. */
  int longest() {
    return longest;
  }

  /** True if a wait of this run has ended early. */
  boolean haveStopped() {
    return stopped;
  }

  private void restart() {
    sinceEvent = world.length();
    sinceMicros = world.now();
    sinceChoices = world.choices().made().size();
  }

  private boolean isRandom() {
    return world.choices().made().size() > sinceChoices;
  }

  private int events() {
    return world.now() - sinceMicros < SHORTEST_MICROS ? 0 : world.length() - sinceEvent;
  }

  private static List<Number> progress(WaitCondition awaited) {
    return awaited.getAsBoolean()
        ? List.of()
        : List.of(awaited.instance(), awaited.node(), awaited.since());
  }
}
