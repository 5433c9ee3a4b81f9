package paxoslab.visualizer.drawing;

import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.RunPalette;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Curtain;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * Base class of the painters that each draw one part of a space-time diagram. It gives them short
 * names for the most used members of the {@link Plan}.
 */
abstract class DiagramPainter {
  final Plan plan;

  /** Collects the shapes. Its {@code px} method scales a length, and an "ink" is an ARGB colour. */
  final Sketch sketch;

  final Theme theme;

  /** Maps events to x coordinates, and nodes' lanes to y coordinates. */
  final Viewport view;

  final Timeline timeline;
  final Content content;

  /** Collects the labels, which are placed after all shapes have been drawn. */
  final Labels labels;

  final Protocol protocol;
  final RunPalette palette;

  /** Hides later events while a violation is revealed step by step. */
  final Curtain curtain;

  DiagramPainter(Plan plan) {
    this.plan = plan;
    this.curtain = plan.curtain();
    this.sketch = plan.sketch();
    this.theme = sketch.theme();
    this.view = plan.view();
    this.timeline = plan.timeline();
    this.content = plan.content();
    this.labels = plan.labels();
    this.protocol = Protocol.of(timeline);
    this.palette = new RunPalette(timeline, theme);
  }
}
