package paxoslab.visualizer.drawing.canvas;

/**
 * How a run is to be drawn.
 *
 * @param scale of texts and marks: 1 at a desk, up to 2 for a room
 * @param zoom how wide steps are: 1 as they can be read, less to see more of a run
 * @param pan the pixels by which the view is moved towards later events; negative for earlier ones
 */
public record DrawingOptions(
    double width, double height, Theme theme, double scale, double zoom, double pan) {

  /** Below this there is no room for a diagram beside its table. */
  public static final int MIN_WIDTH = 640;

  /** Below this there is no room for lanes. */
  public static final int MIN_HEIGHT = 360;

  /** The scale for a room: larger texts, readable from the back row. */
  public static final double PRESENT = 2;

  /** The scale of a slide on a screen of 1920 by 1080. */
  public static final double SLIDE = 2.25;

  /** A picture of this height has the texts of a desk. */
  private static final double DESK = 900;

  public DrawingOptions {
    width = Math.max(1, width);
    height = Math.max(1, height);
  }

  public DrawingOptions(double width, double height, Theme theme, double scale) {
    this(width, height, theme, scale, 1, 0);
  }

  /** A frame whose texts grow with the picture. */
  public static DrawingOptions of(double width, double height, Theme theme) {
    return new DrawingOptions(width, height, theme, Math.clamp(height / DESK, 1, 1.3));
  }

  public DrawingOptions withHeight(double other) {
    return new DrawingOptions(width, other, theme, scale, zoom, pan);
  }

  public DrawingOptions zoomed(double other) {
    return new DrawingOptions(width, height, theme, scale, other, pan);
  }

  public DrawingOptions scaled(double by) {
    return new DrawingOptions(width, height, theme, scale * by, zoom, pan);
  }
}
