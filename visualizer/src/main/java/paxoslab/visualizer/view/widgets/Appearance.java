package paxoslab.visualizer.view.widgets;

import paxoslab.visualizer.drawing.canvas.Theme;

/** The display settings that a scene's root gives every {@link CanvasView} in it. */
public interface Appearance {
  Theme theme();
}
