package paxoslab.visualizer.overview;

import paxoslab.visualizer.drawing.canvas.Box;

/**
 * A part of the overview that a click replays.
 *
 * @param instance the Paxos instance to replay; -1 to continue from the event
 * @param index the part's first event
 * @param description the text for a tooltip or a screen reader
 */
public record OverviewTarget(Box box, Kind kind, int instance, int index, String description) {
  public enum Kind {
    INSTANCE,
    CHAPTER,
    /** A bar or a symbol, whose event must be shown. */
    ITEM,
    /** The background, which leads to the next step. */
    MOMENT
  }

  static OverviewTarget item(Box box, int index, String description) {
    return new OverviewTarget(box, Kind.ITEM, -1, index, description);
  }
}
