package paxoslab.localize;

import java.util.List;
import paxoslab.localize.replay.ReplayableRun;
import paxoslab.sim.RecordedStimulus;
import paxoslab.trace.Trace;

/** A test with one node and one run, in which the node behaves as the implementer scripts it. */
interface ScriptedNode extends ReplayableTest, ReplayableRun {
  default List<RecordedStimulus> heard() {
    return List.of();
  }

  @Override
  default List<RecordedStimulus> record(int node) {
    return heard();
  }

  @Override
  default int peers() {
    return 1;
  }

  @Override
  default ReplayableRun recordedRun(Trace trace) {
    return this;
  }

  @Override
  default ReplayableRun seededRun() {
    return this;
  }

  @Override
  default Outcome runMutated(int step, int mostEvents) {
    throw new UnsupportedOperationException();
  }

  @Override
  default List<ReplayableTest> siblings() {
    return List.of();
  }
}
