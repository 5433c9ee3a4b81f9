package paxoslab.visualizer.drawing;

import paxoslab.visualizer.drawing.layout.Content;

/**
 * Reserves room above the first lane for the headings of the table of state, and for the line above
 * them that names the state's source. Constants are pixels at scale 1.
 */
final class HeadingRoom {
  /** The distance from the middle of the first lane up to the headings' baseline. */
  static final double BASELINE = 27;

  static final double LINE_HEIGHT = 19;
  private static final double HEADINGS_HEIGHT = BASELINE + 14;

  /** Every diagram has at least this much free room above its lanes. */
  private static final double MARGIN = DiagramSizes.TOP_MARGIN / 4;

  /** Lower lanes need their height for the servers' state, so they give none to its source. */
  private static final double MIN_LANE_HEIGHT_FOR_SOURCE = 58;

  private HeadingRoom() {}

  static Viewport reserve(Viewport view, Content content) {
    boolean wantsSource =
        !(content instanceof Content.Lecture || content instanceof Content.WhatIf)
            && view.laneHeight() >= MIN_LANE_HEIGHT_FOR_SOURCE * view.scale();
    double missing =
        (HEADINGS_HEIGHT + (wantsSource ? LINE_HEIGHT : 0)) * view.scale() - available(view);
    // Lowering the top also makes the first lane thinner.
    double shift = missing / (1 - 0.5 / Math.max(1, view.lanes().size()));
    return missing <= 0 ? view : view.lowered(Math.min(shift, view.area().height() / 2));
  }

  private static double available(Viewport view) {
    return MARGIN * view.scale() + view.laneHeight() / 2;
  }

  /** True if the source's line stays within the room that {@link #reserve} leaves. */
  static boolean fitsSource(Viewport view) {
    return available(view) + view.headroom() + 0.5
        >= (HEADINGS_HEIGHT + LINE_HEIGHT) * view.scale();
  }
}
