package paxoslab.visualizer.drawing;

import java.util.List;
import java.util.function.BiFunction;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.Mark.Font;
import paxoslab.visualizer.playback.Holdings;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.ServerLog;
import paxoslab.visualizer.playback.Timeline;

/** Right of lanes that have no room for a table: each server's log, or else its last column. */
final class LastColumn extends Marks {
  private static final double APART = 16;
  private static final double WIDE = 112;
  private static final long MILLI = 1_000;

  LastColumn(Plan plan) {
    super(plan);
  }

  /** The room that it takes; none if the servers hold nothing to show. */
  static double width(Sketch sketch, Timeline timeline) {
    return new Holdings(timeline, 0).heads().isEmpty() ? 0 : sketch.px(WIDE);
  }

  void draw(double right) {
    Holdings holdings = new Holdings(timeline, plan.lastInstance());
    int column = holdings.heads().size() - 1;
    List<Integer> servers = view.lanes().stream().filter(lane -> !timeline.isClient(lane)).toList();
    if (column < 0 || servers.isEmpty()) {
      return;
    }
    Strip strip = plan.look().strip();
    int now = strip == null || strip.held() < 0 ? plan.present() : strip.held();
    boolean logs =
        servers.stream().anyMatch(lane -> !timeline.table().log().at(now, lane).isEmpty());
    String head = logs ? timeline.table().log().head() : holdings.heads().get(column);
    double left = view.area().right() + sketch.px(APART);
    List<String> heads = logs ? heads(head, now, servers) : List.of(head);
    for (int row = 0; row < heads.size(); row++) {
      double above = view.y(servers.get(0)) - sketch.px(18 + 16 * row);
      sketch.fitted(
          left, above, right - left, heads.get(row), sketch.font(14, false), theme.muted());
    }
    Font font = sketch.font(16, false);
    for (int lane : servers) {
      double baseline = view.y(lane) + font.size() * 0.36;
      if (logs) {
        new LogBoxes(plan).draw(now, lane, left, right - sketch.px(APART / 2), baseline);
      } else {
        TraceEvent crash = timeline.last(plan.present(), lane, Origins::isCrash).orElse(null);
        String held =
            crash instanceof TraceEvent.Kill ? "" : holdings.at(plan.present(), lane, column);
        sketch.fitted(left, baseline, right - left, held, font, theme.text());
      }
    }
  }

  /** The rows above the logs, from below; of two runs, the shorter one has them from later on. */
  private List<String> heads(String head, int now, List<Integer> servers) {
    ServerLog log = timeline.table().log();
    if (look.strip() == null) {
      return List.of("filled: committed", head);
    }
    BiFunction<Integer, Integer, Object> held =
        (at, lane) -> List.of(log.at(at, lane), log.committed(at, lane));
    boolean same =
        servers.stream().allMatch(s -> held.apply(now, s).equals(held.apply(plan.present(), s)));
    long later = timeline.time(now) - timeline.time(plan.present());
    return same || later < MILLI ? List.of(head) : List.of(Times.about(later) + " later", head);
  }
}
