package paxoslab.check.store;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.history.ClientOperation;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;

/**
 * How far a client's operation has come on its way through the Paxos log.
 *
 * @param decisions the first report of each instance that chose it, the lowest first
 * @param lastStart the last call of start that proposed it, or null
 */
public record OperationProgress(
    ClientOperation operation, Stage stage, List<StatusIs> decisions, @Nullable Start lastStart) {
  /** The furthest stage that the run proves. */
  public enum Stage {
    /** No request has reached a server. */
    UNDELIVERED,
    /** A request has arrived, but the servers' values may encode it beyond recognition. */
    UNKNOWN,
    UNPROPOSED,
    /** It was proposed, but each of those instances is undecided or chose something else. */
    UNCHOSEN,
    /** A majority may have accepted it, but no peer has reported the decision. */
    UNLEARNED,
    CHOSEN
  }

  /** True if the run proves that no instance has chosen the operation. */
  public boolean isNeverChosen() {
    return stage == Stage.UNDELIVERED || stage == Stage.UNPROPOSED || stage == Stage.UNCHOSEN;
  }
}
