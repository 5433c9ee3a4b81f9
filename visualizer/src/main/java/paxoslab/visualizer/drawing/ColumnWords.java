package paxoslab.visualizer.drawing;

import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.playback.state.Holdings;

/** Above each column whose it is, and below it what the peer knows by now. */
final class ColumnWords extends Marks {
  static final double HEAD = 44;
  static final double FOOT = 84;

  /** So many things that a lab's servers know have room there. */
  private static final int ROWS = 2;

  private final Sketch page = sketch.upright();

  ColumnWords(Plan plan) {
    super(plan);
  }

  void draw() {
    DrawingOptions frame = page.frame();
    double foot = frame.height() - page.px(FOOT);
    page.box(new Box(0, 0, frame.width(), page.px(HEAD - 8)), 0, theme.ground());
    page.box(new Box(0, foot + page.px(4), frame.width(), page.px(FOOT)), 0, theme.ground());
    drawNames();
    Holdings holdings = plan.holdings();
    for (int column = 0; column < Math.min(ROWS, holdings.heads().size()); column++) {
      double baseline = foot + page.px(15 + 38 * column);
      Point middle = new Point(frame.width() / 2, baseline);
      page.centred(middle, holdings.heads().get(column), page.font(14, false), theme.muted());
      row(holdings, column, baseline + page.px(19));
    }
  }

  void drawNames() {
    Font font = page.font(view.laneHeight() < page.px(100) ? 16 : 20, true);
    for (int lane : view.lanes()) {
      Point head = new Point(view.y(lane), page.px(20));
      page.centred(head, timeline.laneName(lane), font, theme.text());
    }
  }

  private void row(Holdings holdings, int column, double baseline) {
    boolean breaks = plan.findings().stream().anyMatch(f -> timeline.indexOf(f) == plan.present());
    for (int lane : view.lanes().stream().filter(lane -> !timeline.isClient(lane)).toList()) {
      boolean changed = holdings.changes(plan.present(), lane, column);
      int ink = !changed ? theme.second() : breaks ? theme.violation() : theme.text();
      Font font = page.font(15, changed);
      String text =
          page.fit(holdings.at(plan.present(), lane, column), font, view.laneHeight() - page.px(4));
      page.centred(new Point(view.y(lane), baseline), text, font, ink);
    }
  }
}
