package paxoslab.visualizer.branch;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The choices at one moment of a run.
 *
 * @param waiting the messages under way of which somebody can decide, in the order of their send
 * @param all by hand, delivers those that aren't late, one after the other; else null
 * @param fixed what can't be chosen, and why, a sentence each
 */
public record Moment(List<InFlight> waiting, @Nullable Change all, List<String> fixed) {
  public static final Moment NOTHING = new Moment(List.of(), null, List.of());
}
