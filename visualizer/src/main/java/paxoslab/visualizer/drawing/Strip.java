package paxoslab.visualizer.drawing;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * How a run is drawn where somebody chooses how it goes on: alone, or as one of two that have the
 * same columns until they part.
 *
 * @param middle the place in sight; the same for both
 * @param message the index of the event at which the message leaves whose end is chosen, or was; -1
 *     for none
 * @param open true if the run may still go on in several ways: then its future isn't drawn
 * @param ends those of the message from which somebody chooses
 * @param parting where words beside it tell how it parts from another run, the index of the first
 *     event that differs, or 0 if none does; else -1
 * @param steps there, those that the words tell
 */
public record Strip(
    Axis axis, double middle, int message, boolean open, List<End> ends, int parting, Steps steps) {
  /**
   * By the indexes of their events: the signs of the steps, those that have a part in a mistake,
   * and the words that a run can't find itself.
   */
  public record Steps(Map<Integer, String> signs, Set<Integer> wrong, Map<Integer, String> words) {
    static final Steps NONE = new Steps(Map.of(), Set.of(), Map.of());
  }

  /** One without words beside it. */
  public Strip(Axis axis, double middle, int message, boolean open, List<End> ends) {
    this(axis, middle, message, open, ends, -1, Steps.NONE);
  }

  /** How a message's way can end. */
  public enum End {
    ARRIVES,
    LOST,
    LATE,
    TWICE
  }
}
