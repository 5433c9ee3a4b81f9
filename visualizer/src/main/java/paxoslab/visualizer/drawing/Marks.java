package paxoslab.visualizer.drawing;

import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.ViewFilter;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Roles;

/**
 * The common ground of all who draw a part of a picture: the plan, and what they need most of it.
 */
abstract class Marks {
  final Plan plan;
  final Sketch sketch;
  final Theme theme;
  final Viewport view;
  final Timeline timeline;
  final ViewFilter look;
  final Labels labels;

  Marks(Plan plan) {
    this.plan = plan;
    this.sketch = plan.sketch();
    this.theme = sketch.theme();
    this.view = plan.view();
    this.timeline = plan.timeline();
    this.look = plan.look();
    this.labels = plan.labels();
  }

  /**
   * The colour of a rejection, of the message's term, or of the phase; in a lab, a copy stands out.
   */
  int colour(Arrow arrow) {
    int term = Roles.of(timeline).numberOf(arrow.start(), timeline);
    int plain = arrow.copy() && !timeline.isPaxos() ? theme.accept() : theme.phase(arrow.phase());
    return arrow.rejected() ? theme.reject() : term < 0 ? plain : termInk(term);
  }

  int termInk(int number) {
    return TermColours.of(timeline).ink(number, theme);
  }
}
