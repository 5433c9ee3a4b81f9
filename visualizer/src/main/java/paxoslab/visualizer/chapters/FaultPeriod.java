package paxoslab.visualizer.chapters;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import paxoslab.topology.InjectedFault;
import paxoslab.visualizer.playback.Timeline;

/**
 * A fault that lasts, and when it holds.
 *
 * @param start the event that begins it
 * @param end the event that ends it; the number of events if none does
 */
record FaultPeriod(InjectedFault fault, int start, int end) {
  /** A run's faults, by their starts. A partition that a test states again is one period. */
  static List<FaultPeriod> allOf(Timeline run) {
    Stream<FaultPeriod> cuts =
        run.cuts().stream().map(cut -> new FaultPeriod(cut.fault(), cut.start(), cut.end()));
    Stream<FaultPeriod> others =
        run.faults().all(InjectedFault.class).stream()
            .filter(fault -> !(fault instanceof InjectedFault.CutLinks))
            .map(fault -> new FaultPeriod(fault, run.startOf(fault), run.endOf(fault)));
    return Stream.concat(cuts, others).sorted(Comparator.comparingInt(FaultPeriod::start)).toList();
  }

  /** True if it holds right after any of these events. */
  boolean overlaps(EventSpan span) {
    return start <= span.last() && end > span.first();
  }
}
