package paxoslab.visualizer.drawing;

import java.util.Optional;
import paxoslab.trace.Finding;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.RunPalette;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Curtain;
import paxoslab.visualizer.drawing.layout.Viewport;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * Base class of the painters that each draw one part of a space-time diagram. It gives them short
 * names for the most used members of the {@link Plan}. Events are given by their index in the
 * timeline, and {@code plan.present()} is the current event.
 */
abstract class DiagramPainter {
  /** The dash length of a solid line. */
  static final double SOLID = 0;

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

  /** Collects the entries that explain the symbols. */
  final Legend legend;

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
    this.legend = plan.legend();
    this.protocol = Protocol.of(timeline);
    this.palette = new RunPalette(timeline, theme);
  }

  final Font plainFont(double size) {
    return sketch.font(size, /* bold= */ false);
  }

  final Font boldFont(double size) {
    return sketch.font(size, /* bold= */ true);
  }

  /** The violation that the diagram explains, if any. */
  final Optional<Finding> shownViolation() {
    return plan.focus();
  }
}
