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
 * @param held there, the index of the event after which it shows the logs
 * @param wrong there, the indexes of the numbered events that have a part in a mistake
 * @param shared there, the words of those that only the other run knows to be wrong
 */
public record Strip(
    Axis axis,
    double middle,
    int message,
    boolean open,
    List<End> ends,
    int parting,
    int held,
    Set<Integer> wrong,
    Map<Integer, String> shared) {
  /** One without words beside it. */
  public Strip(Axis axis, double middle, int message, boolean open, List<End> ends) {
    this(axis, middle, message, open, ends, -1, -1, Set.of(), Map.of());
  }

  /** How a message's way can end, and where in the free room that is drawn. */
  public enum End {
    ARRIVES("arrives", 0.17),
    LOST("lost", 0.41),
    LATER("late", 0.63),
    TWICE("twice", 0.87);

    final String word;
    final double share;

    End(String word, double share) {
      this.word = word;
      this.share = share;
    }
  }
}
