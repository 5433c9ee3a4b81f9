package paxoslab.visualizer.drawing;

import java.util.Map;

/**
 * How a run is drawn where somebody chooses how it goes on: alone, or as one of two that have the
 * same columns until they part.
 *
 * @param middle the place in sight; the same for both
 * @param message the index of the event at which the message leaves whose end is chosen, or was; -1
 *     for none
 * @param open true if the run may still go on in several ways: then its future isn't drawn
 * @param ends those of the message from which somebody chooses, each with its words
 */
public record Strip(Axis axis, double middle, int message, boolean open, Map<End, String> ends) {
  /** How a message's way can end, and where in the free room that is drawn. */
  public enum End {
    ARRIVES(0.3),
    LOST(0.15),
    LATER(0.55),
    TWICE(0.8);

    final double share;

    End(double share) {
      this.share = share;
    }
  }
}
