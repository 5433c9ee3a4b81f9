package paxoslab.localize.replay;

import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.sim.RecordedStimulus;

/** One run of a test, whose nodes can be replayed alone. */
public interface ReplayableRun {
  /** Executes the run, and returns the stimuli of one node. */
  List<RecordedStimulus> record(int node);

  /**
   * Replays a node alone, and returns its effects for each input. The environment supplies the
   * inputs, and may choose them from the effects so far; see {@link IsolatedPeer#replay}.
   */
  List<List<Effect>> replayAlone(
      int node, Function<List<List<Effect>>, Iterator<IsolatedPeer.Turn>> environment);

  /** Replays a node alone: the effects of each of its turns. */
  default List<List<Effect>> replayAlone(int node, List<IsolatedPeer.Turn> turns) {
    return replayAlone(node, _ -> turns.iterator());
  }
}
