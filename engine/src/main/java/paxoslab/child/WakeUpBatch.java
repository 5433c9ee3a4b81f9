package paxoslab.child;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import paxoslab.host.Effect;
import paxoslab.host.WakeUpPlan;
import paxoslab.host.WakeUpPlan.WakeUp;

/** Follows a {@link WakeUpPlan} in the child, and orders timers as the simulator's agenda does. */
final class WakeUpBatch {
  private record Entry(WakeUp wakeUp, int order) implements Comparable<Entry> {
    @Override
    public int compareTo(Entry other) {
      int byTime = Long.compare(wakeUp.micros(), other.wakeUp.micros());
      return byTime != 0 ? byTime : Integer.compare(order, other.order);
    }
  }

  private final WakeUpPlan plan;
  private final PriorityQueue<Entry> pending = new PriorityQueue<>();
  private final List<Effect> sleeps = new ArrayList<>();
  private int nextOrder;

  WakeUpBatch(WakeUpPlan plan) {
    this.plan = plan;
    for (WakeUp wakeUp : plan.wakeUps()) {
      pending.add(new Entry(wakeUp, nextOrder++));
    }
  }

  /** The cause of the current turn. */
  WakeUp current() {
    return pending.element().wakeUp;
  }

  /** The only effect of each turn before the current one. */
  List<Effect> sleeps() {
    return sleeps;
  }

  /** Moves to the next turn; false if the one with these effects was the last. */
  boolean advance(List<Effect> effects) {
    if (!WakeUpPlan.onlySleeps(effects) || sleeps.size() + 1 >= plan.maxTurns()) {
      return false;
    }
    WakeUp ended = pending.remove().wakeUp;
    Effect.SetTimer sleep = (Effect.SetTimer) effects.getFirst();
    if (sleep.micros() < plan.endMicros() - ended.micros()) {
      WakeUp next = new WakeUp(ended.node(), sleep.timer(), ended.micros() + sleep.micros());
      pending.add(new Entry(next, nextOrder++));
    }
    if (pending.isEmpty() || current().micros() >= plan.endMicros()) {
      return false;
    }
    sleeps.add(sleep);
    return true;
  }
}
