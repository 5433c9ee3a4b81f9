package paxoslab.visualizer.view.widgets;

/** What a key does to the horizontal zoom of a diagram. */
public enum ZoomCommand {
  IN,
  OUT,
  RESET
}
