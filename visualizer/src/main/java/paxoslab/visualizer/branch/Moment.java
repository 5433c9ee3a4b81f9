package paxoslab.visualizer.branch;

import java.util.List;

/**
 * What the user can change at one point of a run.
 *
 * @param waiting the in-flight messages whose fate the user can choose, in send order
 * @param fixed sentences that explain why some messages can't arrive now
 */
public record Moment(List<InFlight> waiting, List<String> fixed) {
  public static final Moment NOTHING = new Moment(List.of(), List.of());
}
