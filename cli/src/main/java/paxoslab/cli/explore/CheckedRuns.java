package paxoslab.cli.explore;

import java.util.Locale;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Numbers;
import paxoslab.explore.Coverage;

/**
 * The runs of a random search that found no violation.
 *
 * @param unchecked how many of them the simulator or the linearizability checker gave up on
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
        Numbers.counted(runs, "run"));
  }

  /** A shard whose share of the budget is empty passes, so that its result can be merged. */
  int status() {
    return runs > 0 && unchecked == runs ? ExitStatus.UNDECIDED : ExitStatus.PASSED;
  }
}
