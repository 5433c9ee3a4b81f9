package paxoslab.host.local;

import paxoslab.host.Effect;
import paxoslab.host.NodeLimits;
import paxoslab.host.Stimulus;

/**
 * Lets a polling loop catch up after the simulator has delayed its timer to save work. A
 * <i>tick</i> is one wake-up of that loop. The missed ticks all run in one {@linkplain
 * paxoslab.host.Host turn}, until one does more than sleep again. That avoids a thread switch, an
 * event or a message to the grader for each, which cost far more than a tick's own code.
 */
final class MissedTicks {
  private final NodeExecutor node;

  /** The time of the current turn. */
  private long turnTime;

  /** The time of the previous turn; the node's clock must not fall below it. */
  private long previousTurnTime;

  /** When the latest tick was due; equal to {@link #turnTime} if none is missing. */
  private long tickTime;

  MissedTicks(NodeExecutor node) {
    this.node = node;
  }

  void beginTurn(long nowMicros) {
    previousTurnTime = turnTime;
    turnTime = nowMicros;
    tickTime = nowMicros;
  }

  void fireFirst(Stimulus.LateTick tick) {
    tickTime = turnTime - tick.lateMicros();
    fire(tick.timer());
  }

  /** Fires the next tick if it is due and the loop has only slept again; otherwise false. */
  boolean fireNext() {
    if (tickTime < turnTime
        && !node.isHalted()
        && node.effects.onlyEffect() instanceof Effect.SetTimer next
        && next.micros() >= NodeLimits.MIN_TICK_MICROS
        && next.micros() <= turnTime - tickTime) {
      node.withdrawTimer(next);
      tickTime += next.micros();
      fire(next.timer());
      return true;
    }
    return false;
  }

  private void fire(int timer) {
    node.now = Math.max(previousTurnTime, tickTime);
    node.fireTimer(timer);
  }
}
