package paxoslab.visualizer.playback.protocol;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.RequestedOperation;
import paxoslab.visualizer.playback.state.StateTable;
import paxoslab.visualizer.playback.state.ValueLabel;

/**
 * The state of a node at one moment, as the visualizer's cluster view shows it.
 *
 * @param state a text about its term, view or promise, such as {@code term 3}; may be empty
 * @param role a text about its activity, such as {@code voted for s1} or a client's pending
 *     operation; may be empty
 * @param epoch its term, view or ballot; -1 for none
 * @param leads true if it believes that it is the leader
 * @param down true if it has crashed and not restarted
 */
public record NodeState(
    String state, String role, int epoch, boolean leads, boolean down, List<Cell> log) {
  /**
   * A log entry.
   *
   * @param text empty for a hole
   * @param epoch its term or ballot; -1 if unknown
   * @param request its client and the client's number for it, such as {@code c0 op 2}; "" unless it
   *     is known to be an operation
   */
  public record Cell(String text, int epoch, Status status, String request) {
    public static final int NO_EPOCH = -1;
    public static final Cell EMPTY = new Cell("", NO_EPOCH, Status.TENTATIVE, "");
    public static final Cell FORGOTTEN = new Cell("", NO_EPOCH, Status.FORGOTTEN, "");

    /** A restarted peer may have a vote on its disk that no reply has shown. */
    public static final Cell UNKNOWN = new Cell(StateTable.UNKNOWN, NO_EPOCH, Status.TENTATIVE, "");

    /** What the node knows of the entry. A decided one is chosen or committed. */
    public enum Status {
      TENTATIVE,
      DECIDED,
      SNAPSHOT,
      FORGOTTEN
    }

    public boolean decided() {
      return status != Status.TENTATIVE;
    }

    /** The text of a Paxos value's cell, in which strings need no quotes. */
    public static String textOf(@Nullable Object value, Timeline run) {
      List<RequestedOperation> batch = Operations.of(run).encodedIn(value);
      if (batch.isEmpty()) {
        return ValueLabel.of(value, run).replaceFirst("^\"(.+)\"$", "$1");
      }
      String text = ValueLabel.brief(batch.getFirst().asProposedIn(value));
      return batch.size() == 1 ? text : text + " +" + (batch.size() - 1);
    }

    static String requestOf(RequestedOperation requested, Timeline run) {
      return run.laneName(requested.operation().client()) + " op " + requested.id().opId();
    }

    /** True if the node has nothing at this position. */
    public boolean isEmpty() {
      return text.isEmpty() && epoch < 0 && !decided();
    }

    public String labelWithRequest() {
      return request.isEmpty() ? label() : request + ": " + label();
    }

    public String label() {
      return text.isEmpty() ? "no-op" : text;
    }
  }
}
