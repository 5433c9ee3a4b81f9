package paxoslab.host;

import java.util.List;

/**
 * The simulator's guarantee that only timers will fire, for as long as each woken task just sleeps
 * again. Nodes in another process can then take many turns in one round trip, in the same order and
 * at the same virtual times as they would one by one.
 *
 * @param wakeUps the timers that are set, in the order in which they fire; the first fires now
 * @param endMicros the virtual time from which something else may happen
 * @param maxTurns the most turns for which the guarantee holds
 */
public record WakeUpPlan(List<WakeUp> wakeUps, long endMicros, int maxTurns) {
  /** A node's timer, and the virtual time at which it fires. */
  public record WakeUp(int node, int timer, long micros) {}

  /** True for a turn after which a plan still holds. */
  public static boolean onlySleeps(List<Effect> turn) {
    return turn.size() == 1
        && turn.getFirst() instanceof Effect.SetTimer sleep
        && sleep.micros() > 0;
  }
}
