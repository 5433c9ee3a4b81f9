package paxoslab.visualizer.playback.protocol;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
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
   * @param decided true if the node knows it to be chosen or committed
   */
  public record Cell(String text, int epoch, boolean decided) {
    public static final Cell FORGOTTEN = new Cell("forgotten", -1, true);

    /** The text of a Paxos value's cell. A plain string needs no quotes there. */
    public static String textOf(@Nullable Object value, Timeline run) {
      return ValueLabel.format(value, Wording.LABEL_VALUE, run).replaceFirst("^\"(.+)\"$", "$1");
    }

    /** True if the node has nothing at this position. */
    public boolean isEmpty() {
      return text.isEmpty() && epoch < 0 && !decided;
    }

    public String label() {
      return text.isEmpty() ? "no-op" : text;
    }
  }
}
