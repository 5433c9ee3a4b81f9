package paxoslab.debug;

import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;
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
 * @param sandboxed true if the code is untrusted, so that it compiles and runs only in a child JVM
 * @param hints how much the course lets reports say about a failure
 */
public record Debuggee(
    Trace trace,
    Sources sources,
    boolean changed,
    boolean sandboxed,
    Hints hints,
    Builder builder,
    Scenario scenario) {
  /** Builds the solution, including any hidden code that it depends on. */
  public interface Builder {
    /**
     * Compiles the solution.
     *
     * @param compiler compiles untrusted sources in the sandbox; null if there is none
     * @throws paxoslab.solution.SolutionException if it doesn't compile
     */
    Solution build(@Nullable Function<Sources, Solution> compiler);
  }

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
