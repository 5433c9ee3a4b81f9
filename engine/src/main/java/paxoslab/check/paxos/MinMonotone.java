package paxoslab.check.paxos;

import org.jspecify.annotations.Nullable;
import paxoslab.rules.Rules;
import paxoslab.trace.TraceEvent.MinIs;

/** min() never falls. */
final class MinMonotone extends Monitor {
  private final @Nullable MinIs[] before;

  MinMonotone(Run run) {
    super(Rules.MIN_MONOTONE, run);
    before = new MinIs[book.nodes()];
  }

  void restarted(int peer) {
    before[peer] = null;
  }

  void answered(MinIs min) {
    MinIs last = before[min.peer()];
    if (last != null && min.number() < last.number()) {
      String text =
          "%s returns min() = %d after it had returned %d."
              .formatted(name(min.peer()), min.number(), last.number());
      report(
          0,
          min,
          text,
          step(last, "returned min() = %d", last.number()),
          step(min, "then returned min() = %d", min.number()));
    }
    before[min.peer()] = min;
  }
}
