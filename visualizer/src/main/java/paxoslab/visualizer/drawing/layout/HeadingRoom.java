package paxoslab.visualizer.drawing.layout;

/**
 * The room above the first lane that the table of state needs for its headings, and for the line
 * above them that names the state's source. All lengths are pixels at scale 1.
 *
 * @param margin the free room above the lanes
 */
public record HeadingRoom(double margin, double laneHeight, int lanes) {
  /** The distance from the middle of the first lane up to the headings' baseline. */
  public static final double BASELINE = 24;

  public static final double LINE_HEIGHT = 19;
  private static final double HEADINGS_HEIGHT = BASELINE + 13;

  /** Lower lanes need their height for the servers' state, so they give none to its source. */
  private static final double MIN_LANE_HEIGHT_FOR_SOURCE = 58;

  /** The headings are left out rather than make a lane too low for its name. */
  private static final double MIN_LANE_HEIGHT = 17;

  /** How far the top of the lanes must move down. */
  public double shortfall(Content content) {
    boolean wantsSource =
        content instanceof Content.Run && laneHeight >= MIN_LANE_HEIGHT_FOR_SOURCE;
    double missing = HEADINGS_HEIGHT + (wantsSource ? LINE_HEIGHT : 0) - margin - laneHeight / 2;
    // Lowering the top also makes the first lane thinner.
    double shift = Math.ceil(missing / (1 - 0.5 / Math.max(1, lanes)));
    return laneHeight - shift / lanes >= MIN_LANE_HEIGHT ? Math.max(0, shift) : 0;
  }

  public boolean fitsHeadings() {
    return margin + laneHeight / 2 >= HEADINGS_HEIGHT;
  }

  public boolean fitsSource() {
    return margin + laneHeight / 2 >= HEADINGS_HEIGHT + LINE_HEIGHT;
  }
}
