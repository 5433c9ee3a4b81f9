package paxoslab.visualizer.drawing;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;

/**
 * Clients of which nothing is in sight: they have no lanes of their own. Where there are many, one
 * row tells so.
 */
final class IdleClients {
  private IdleClients() {}

  /** The same view, with those that may share a lane sharing one. */
  static Viewport fold(Viewport view, @Nullable BitSet shown) {
    Timeline timeline = view.timeline();
    if (!timeline.hasClients()) {
      return view;
    }
    BitSet idle = new BitSet();
    for (int lane = 0; lane < timeline.laneNames().size(); lane++) {
      idle.set(lane, timeline.isClient(lane));
    }
    // Bars count all events, and have no messages.
    BitSet some = view.dense() ? null : shown;
    int end = view.end();
    for (int i = view.first(); i < end; i++) {
      if (timeline.lane(i) >= 0 && (some == null || some.get(i))) {
        idle.clear(timeline.lane(i));
      }
    }
    for (Arrow arrow : view.dense() ? List.<Arrow>of() : view.arrows()) {
      if (shown == null || shown.get(arrow.start())) {
        idle.clear(arrow.from());
        idle.clear(arrow.to());
      }
    }
    return view.folding(idle);
  }

  /** Writes left of the lanes who has none. */
  static void draw(Sketch sketch, Viewport view) {
    Box row = view.thinRow();
    Mark.Font font = sketch.font(14, false);
    String words = words(view);
    double left = sketch.px(LaneHeads.INSET);
    double wide = words.isEmpty() ? 0 : sketch.width(words, font) + sketch.px(10);
    sketch.box(new Box(left, row.y(), wide, row.height()), 0, sketch.theme().ground());
    double baseline = row.y() + row.height() / 2 + font.size() * 0.36;
    sketch.words(left, baseline, words, font, sketch.theme().muted());
  }

  /** How many share a row, in words, and whether they wait for an answer all the while. */
  static String words(Viewport view) {
    Timeline run = view.timeline();
    long all = view.folded().stream().filter(run::isClient).count();
    long waiting =
        run.operations().all().stream()
            .filter(o -> view.folded().get(o.client()) && o.call() < view.first())
            .filter(o -> o.isPending() || o.result() >= view.end())
            .map(o -> o.client())
            .distinct()
            .count();
    if (all <= Viewport.FEW) {
      return "";
    }
    String clients = all + " more clients, ";
    String some = waiting == all ? "" : waiting + " of them ";
    return clients + (waiting == 0 ? "idle here" : some + "waiting here");
  }
}
