package paxoslab.visualizer.drawing;

import java.util.List;
import paxoslab.visualizer.drawing.Mark.Font;
import paxoslab.visualizer.playback.Holdings;
import paxoslab.visualizer.playback.Timeline;

/** Right of lanes that have no room for a table: each server's log, or else its last column. */
final class LastColumn extends Marks {
  private static final double APART = 16;
  private static final double WIDE = 96;

  LastColumn(Plan plan) {
    super(plan);
  }

  /** The room that it takes. Two clusters have none: their steps tell the votes. */
  static double width(Sketch sketch, Timeline timeline, Look look) {
    boolean none = new Holdings(timeline, 0).heads().isEmpty() || look.isOfClusters();
    return none ? 0 : sketch.px(WIDE);
  }

  void draw(double right) {
    Holdings holdings = new Holdings(timeline, plan.lastInstance());
    int column = holdings.heads().size() - 1;
    List<Integer> servers = view.lanes().stream().filter(lane -> !timeline.isClient(lane)).toList();
    if (width(sketch, timeline, look) == 0 || servers.isEmpty()) {
      return;
    }
    double left = view.area().right() + sketch.px(APART);
    int now = plan.present();
    boolean logs =
        servers.stream().anyMatch(lane -> !timeline.table().log().at(now, lane).isEmpty());
    String head = logs ? timeline.table().log().head() : holdings.heads().get(column);
    double above = view.y(servers.get(0)) - sketch.px(18);
    sketch.fitted(left, above, right - left, head, sketch.font(14, false), theme.muted());
    Font font = sketch.font(16, false);
    for (int lane : servers) {
      double baseline = view.y(lane) + font.size() * 0.36;
      if (logs) {
        new LogBoxes(plan).draw(now, lane, left, right - sketch.px(APART / 2), baseline);
      } else {
        String held = holdings.at(now, lane, column);
        sketch.fitted(left, baseline, right - left, held, font, theme.text());
      }
    }
  }
}
