package paxoslab.visualizer.drawing;

import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Palette;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Curtain;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;

/** Base class of the painters of a diagram's parts. Holds the plan and its most used members. */
abstract class Marks {
  final Plan plan;
  final Sketch sketch;
  final Theme theme;
  final Viewport view;
  final Timeline timeline;
  final Content content;
  final Labels labels;
  final Protocol protocol;
  final Palette palette;
  final Curtain curtain;

  Marks(Plan plan) {
    this.plan = plan;
    this.curtain = plan.curtain();
    this.sketch = plan.sketch();
    this.theme = sketch.theme();
    this.view = plan.view();
    this.timeline = plan.timeline();
    this.content = plan.content();
    this.labels = plan.labels();
    this.protocol = Protocol.of(timeline);
    this.palette = new Palette(timeline, theme);
  }
}
