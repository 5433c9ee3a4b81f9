package paxoslab.explore;

import java.util.Comparator;
import paxoslab.trace.Choice;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/**
 * The result of shrinking a run.
 *
 * @param trace the shortest run found that violates the same rule
 * @param runs the number of runs tried
 * @param complete false if the budget was spent while more might be left out
 */
public record ShrinkResult(Trace trace, int runs, boolean complete) {
  private static final long LONGEST_MICROS = 1_000_000_000L;

  /** The run that is shorter for a reader comes first. */
  static final Comparator<Trace> ORDER =
      Comparator.comparingInt(ShrinkResult::stepsIn)
          .thenComparingInt(Trace::length)
          .thenComparingInt(run -> run.choices().size())
          .thenComparingLong(ShrinkResult::sum);

  /** Deliveries of requests and of replies, and calls of the application. */
  public int steps() {
    return stepsIn(trace);
  }

  private static int stepsIn(Trace run) {
    int steps = 0;
    for (TraceEvent event : run.events()) {
      if (event instanceof TraceEvent.Deliver
          || event instanceof TraceEvent.DeliverReply
          || event instanceof TraceEvent.Call) {
        steps++;
      }
    }
    return steps;
  }

  private static long sum(Trace run) {
    return run.choices().stream()
        .mapToLong(Choice::value)
        .map(value -> Math.min(LONGEST_MICROS, Math.abs(value)))
        .sum();
  }
}
