package paxoslab.visualizer.drawing.layout;

import java.util.List;

/**
 * The columns of the logs on a page of steps. They don't depend on the step, so no cell moves.
 *
 * @param positions the positions that the steps speak of, at most {@link #MAX_POSITIONS}
 * @param length the length of the longest log at the end of the chapter
 */
public record LogColumns(List<Integer> positions, int length) {
  /** A slide has room for this many columns beside its lanes. */
  public static final int MAX_POSITIONS = 3;
}
