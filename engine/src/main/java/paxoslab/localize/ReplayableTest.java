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

  /** The run with the choices of a trace. */
  ReplayableRun recorded(Trace trace);

  /** The run with the choices that the seed gives. */
  ReplayableRun seeded();

  /**
   * Runs the test with one mutation of the solution.
   *
   * @param step as in {@link Stimulus.Change}
   * @param mostEvents the run is abandoned when it has more
   */
  Outcome mutated(int step, int mostEvents);

  /** The other tests of its class, under the same seed. */
  List<ReplayableTest> siblings();
}
