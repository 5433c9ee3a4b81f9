package paxoslab.visualizer.drawing.canvas;

import static paxoslab.visualizer.drawing.canvas.LabelSide.Direction.E;
import static paxoslab.visualizer.drawing.canvas.LabelSide.Direction.N;
import static paxoslab.visualizer.drawing.canvas.LabelSide.Direction.NE;
import static paxoslab.visualizer.drawing.canvas.LabelSide.Direction.NW;
import static paxoslab.visualizer.drawing.canvas.LabelSide.Direction.S;
import static paxoslab.visualizer.drawing.canvas.LabelSide.Direction.SE;
import static paxoslab.visualizer.drawing.canvas.LabelSide.Direction.SW;
import static paxoslab.visualizer.drawing.canvas.LabelSide.Direction.W;

import java.util.List;

/** The place of a label at its symbol. Only if that is taken does it go to another side. */
public enum LabelSide {
  /** For the start of something, because arrows leave to the right. */
  LEFT,
  /** For a symbol before which the time axis leaves room on the lane. */
  BEFORE,
  ABOVE,
  BELOW,
  /** For a symbol on an arrow, with nothing to its right yet. */
  AFTER,
  /** For a symbol at which an arrow arrives from the left. */
  BESIDE,
  /** For the end of something that lies to the left. */
  RIGHT;

  /** A compass direction on the page, with north at the top. */
  enum Direction {
    N(0, -1),
    NE(1, -1),
    E(1, 0),
    SE(1, 1),
    S(0, 1),
    SW(-1, 1),
    W(-1, 0),
    NW(-1, -1);

    final int dx;
    final int dy;

    Direction(int dx, int dy) {
      this.dx = dx;
      this.dy = dy;
    }
  }

  /** The directions from the symbol in which to look for room, the best first. */
  List<Direction> directions() {
    return switch (this) {
      case LEFT -> List.of(NW, SW, N, S, SE, NE);
      case BEFORE -> List.of(W, NW, SW, N, S, NE, SE);
      case ABOVE -> List.of(N, S, E, W, NE, NW, SE, SW);
      case BELOW -> List.of(S, SE, SW, N, E, W, NE, NW);
      case AFTER -> List.of(E, SE, NE, N, S);
      case BESIDE -> List.of(E, NE, SE, N, S, NW, SW);
      case RIGHT -> List.of(NE, SE, N, S);
    };
  }
}
