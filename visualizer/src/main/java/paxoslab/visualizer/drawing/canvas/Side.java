package paxoslab.visualizer.drawing.canvas;

/**
 * The preferred position of a point's label, as (right, down) directions in order of preference.
 */
public enum Side {
  /** For the start of something, because arrows leave to the right. */
  LEFT(new int[][] {{-1, -1}, {-1, 1}, {0, -1}, {0, 1}, {1, 1}, {1, -1}}),
  MIDDLE(new int[][] {{0, -1}, {0, 1}, {1, 0}, {-1, 0}, {1, -1}, {-1, -1}, {1, 1}, {-1, 1}}),
  BELOW(new int[][] {{0, 1}, {1, 1}, {-1, 1}, {0, -1}, {1, 0}, {-1, 0}, {1, -1}, {-1, -1}}),
  /** For a symbol on an arrow, with nothing to its right yet. */
  AFTER(new int[][] {{1, 0}, {-1, 0}, {1, 1}, {1, -1}, {-1, -1}, {-1, 1}, {0, -1}, {0, 1}}),
  /** For the end of something that lies to the left. */
  RIGHT(new int[][] {{1, -1}, {1, 1}});

  final int[][] sides;

  Side(int[][] sides) {
    this.sides = sides;
  }
}
