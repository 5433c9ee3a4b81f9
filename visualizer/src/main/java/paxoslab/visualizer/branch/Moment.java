package paxoslab.visualizer.branch;

import java.util.List;

/**
 * The choices at one moment of a run.
 *
 * @param waiting the in-flight messages whose fate the user can choose, in send order
 * @param fixed one sentence for each unavailable choice, with the reason
 */
public record Moment(List<InFlight> waiting, List<String> fixed) {
  public static final Moment NOTHING = new Moment(List.of(), List.of());
}
