package paxoslab.sim;

import java.util.ArrayList;
import java.util.List;
import paxoslab.host.Effect;
import paxoslab.host.WakeUpPlan;
import paxoslab.host.WakeUpPlan.WakeUp;

/** Offers a {@link WakeUpPlan} to hosts in another process while all nodes only poll. */
final class WakeUpPlanner {
  /** A round trip has a limit on CPU time, and more turns would save little. */
  private static final int MAX_TURNS = 200;

  private final World world;

  /** The consecutive turns so far in which a task only slept again. */
  private int idleTurns;

  WakeUpPlanner(World world) {
    this.world = world;
  }

  void onTurnEnded(List<Effect> effects) {
    idleTurns = WakeUpPlan.onlySleeps(effects) ? idleTurns + 1 : 0;
  }

  /**
   * Called just before a timer's turn.
   *
   * @param endMicros the test's step lasts at least until then, unless it has {@code maxEvents}
   */
  void onTimer(Agenda.TimerRings timer, long endMicros, int maxEvents) {
    // Planning reads the whole agenda, so it waits for enough idle turns to pay for that.
    if (idleTurns <= world.agenda.size() || !canRunAhead(timer)) {
      return;
    }
    int maxTurns = Math.min(Math.min(MAX_TURNS, maxEvents), world.polling.turnsUntilQuery());
    if (maxTurns > 1) {
      world.hosts.get(timer.peer()).offer(() -> plan(timer, endMicros, maxTurns));
    }
  }

  private WakeUpPlan plan(Agenda.TimerRings first, long endMicros, int maxTurns) {
    List<WakeUp> wakeUps = new ArrayList<>();
    wakeUps.add(new WakeUp(first.peer(), first.timer(), world.now()));
    for (Agenda.Due due : world.agenda.dueBefore(endMicros)) {
      if (!(due.item() instanceof Agenda.TimerRings timer) || !canRunAhead(timer)) {
        return new WakeUpPlan(wakeUps, due.time(), maxTurns);
      }
      wakeUps.add(new WakeUp(timer.peer(), timer.timer(), due.time()));
    }
    return new WakeUpPlan(wakeUps, endMicros, maxTurns);
  }

  private boolean canRunAhead(Agenda.TimerRings timer) {
    int node = timer.peer();
    return world.hosts.get(node).takesPlans()
        && world.picked == null
        && world.traffic.isLive(timer)
        && !world.pauses.isPaused(node)
        && world.clocks.now(node) == world.now();
  }
}
