package paxoslab.cli.explore;

import java.util.Locale;
import paxoslab.cli.common.ExitStatus;
import paxoslab.explore.Coverage;
import paxoslab.util.Phrases;

/**
 * Counts the runs of a random search that found no violation, to say how reliable that verdict is.
 *
 * @param unchecked the number of runs that the simulator or the linearizability checker gave up on
 */
record CheckedRuns(long runs, long unchecked) {
  static CheckedRuns of(Coverage coverage) {
    return new CheckedRuns(coverage.runs(), coverage.abandoned());
  }

  /** A line to follow the verdict; empty if the verdict needs no reservation. */
  String caveat() {
    if (runs == 0) {
      return "incomplete: the budget allowed no run\n";
    } else if (unchecked == 0) {
      return "";
    }
    return String.format(
        Locale.ROOT,
        "incomplete: %,d of %s had too many events or concurrent operations to be checked to the end\n",
        unchecked,
        Phrases.count(runs, "run"));
  }

  /**
   * Returns the exit status, which is "undecided" if no run could be checked. A search of zero runs
   * passes, because a shard's share of the budget may be zero.
   */
  int status() {
    return runs > 0 && unchecked == runs ? ExitStatus.UNDECIDED : ExitStatus.PASSED;
  }
}
