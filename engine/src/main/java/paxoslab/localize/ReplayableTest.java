package paxoslab.localize;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.ReplayableRun;
import paxoslab.trace.Trace;

/** A test under one seed, which fault localisation may run again. */
public interface ReplayableTest {
  /**
   * The outcome of a run.
   *
   * @param violated the id of the rule that failed it; null if it passed or was abandoned
   */
  record Outcome(@Nullable String violated, int events) {}

  /** The number of its peers or servers. */
  int peers();

  /** Prepares a run that repeats the random choices recorded in a trace. */
  ReplayableRun recordedRun(Trace trace);

  /** Prepares a run whose random choices come from the test's seed. */
  ReplayableRun seededRun();

  /**
   * Runs the test with one mutation of the solution.
   *
   * @param step the number of the point in the code to mutate; see {@link Stimulus.Change}
   * @param maxEvents the number of events after which the run is abandoned
   */
  Outcome runMutated(int step, int maxEvents);

  /** The other tests of its class, under the same seed. */
  List<ReplayableTest> siblings();
}
