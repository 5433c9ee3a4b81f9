package paxoslab.visualizer.drawing.layout;

/** How a diagram divides its height among the nodes. */
public sealed interface LaneLayout permits LaneLayout.Even, GroupRows, PageRows {
  /** Each node that isn't folded has a lane, and all lanes are equally high. */
  record Even() implements LaneLayout {}
}
