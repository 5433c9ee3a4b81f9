package paxoslab.debug;

import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import paxoslab.child.Placement;
import paxoslab.diagnose.Hints;
import paxoslab.host.CarrierPool;
import paxoslab.host.HostFactory;
import paxoslab.sim.RecordedStimulus;
import paxoslab.solution.Solution;
import paxoslab.solution.Sources;
import paxoslab.trace.Trace;

/**
 * A recorded run, and the code to replay it with.
 *
 * @param sources the code whose lines and variables may be shown; all other classes stay hidden
 * @param changed true if the run was made with other sources
 * @param placement where the code runs
 * @param builder compiles the solution, including any hidden code that it depends on
 * @param hints how much the course lets reports say about a failure
 */
public record Debuggee(
    Trace trace,
    Sources sources,
    boolean changed,
    Placement placement,
    Hints hints,
    Supplier<Solution> builder,
    Scenario scenario) {

  /** The test, search or manual run that produced the trace. */
  public interface Scenario {
    /**
     * Replays the run. The listener gets each stimulus, with the id of the next event at that time.
     */
    Trace replay(
        Solution solution,
        CarrierPool pool,
        HostFactory hosts,
        ObjIntConsumer<RecordedStimulus> listener)
        throws DebugException;
  }
}
