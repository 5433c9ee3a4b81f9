package paxoslab.visualizer.drawing.layout;

/** Lengths that several parts of a diagram have to agree on, in pixels at scale 1. */
public final class DiagramSizes {
  /** The left margin of texts. */
  public static final double LEFT_MARGIN = 24;

  /** The room for labels above the lanes. */
  public static final double TOP_MARGIN = 48;

  /** The room for the times below the lanes. */
  public static final double RULER_HEIGHT = 30;

  /** The room for an object's values below the lanes. */
  public static final double VALUE_ROW_HEIGHT = 92;

  /** The radius of a numbered disc. */
  public static final double DISC_RADIUS = 14;

  /** The height of an operation's bar. */
  public static final double BAR_HEIGHT = 7;

  private DiagramSizes() {}
}
