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
  private static final long MAX_COUNTED_VALUE = 1_000_000_000L;

  /**
   * Orders runs by their steps, events, number of choices and size of choices, the simplest first.
   */
  static final Comparator<Trace> SIMPLEST_FIRST =
      Comparator.comparingInt(ShrinkResult::stepsIn)
          .thenComparingInt(Trace::length)
          .thenComparingInt(run -> run.choices().size())
          .thenComparingLong(ShrinkResult::sumOfChoices);

  /** The number of delivered requests and replies, plus the number of calls by the application. */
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

  private static long sumOfChoices(Trace run) {
    return run.choices().stream()
        .mapToLong(Choice::value)
        .map(value -> Math.min(MAX_COUNTED_VALUE, Math.abs(value)))
        .sum();
  }
}
