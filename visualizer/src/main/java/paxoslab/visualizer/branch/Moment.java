package paxoslab.visualizer.branch;

import java.util.List;

/**
 * The choices at one moment of a run.
 *
 * @param waiting the messages under way of which somebody can decide, in the order of their send
 * @param fixed what can't be chosen, and why, a sentence each
 */
public record Moment(List<InFlight> waiting, List<String> fixed) {
  public static final Moment NOTHING = new Moment(List.of(), List.of());
}
