package paxoslab.visualizer.drawing.layout;

import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.ShardHistory;

/**
 * Draws the shards that each group owns as bars along its lane, as the overview does. The bars lie
 * above the lanes, so that no event's symbol covers their text.
 */
public record ShardBars(
    Sketch sketch, Labels labels, ShardHistory shards, Box area, double laneHeight) {

  private static final double INDENT = 14;

  public void draw(int present, IntToDoubleFunction eventX, Viewport view) {
    double height = Math.min(sketch.px(20), 0.4 * laneHeight);
    for (int group = 0; group < shards.groups().size(); group++) {
      int lane = shards.groups().get(group).nodes().getFirst();
      if (view.isFolded(lane)) {
        continue;
      }
      double top = view.y(lane) - height;
      for (ShardHistory.Holding holding : shards.holdings(group)) {
        double left = holding.start() == 0 ? area.x() : eventX.applyAsDouble(holding.start());
        double right =
            holding.end() > present
                ? area.right()
                : eventX.applyAsDouble(holding.end()) - sketch.px(2);
        if (holding.start() <= present && left < right) {
          drawBar(new Box(left, top, right - left, height), holding.shards());
        }
      }
    }
  }

  private void drawBar(Box bar, List<Integer> owned) {
    sketch.box(bar, /* arc= */ 3, sketch.theme().ownership());
    Font font = sketch.font(14, /* bold= */ false);
    double room = (sketch.isDown() ? laneHeight : bar.width()) - sketch.px(INDENT);
    String text =
        Stream.of(shards.describe(owned), Wording.ranges(owned))
            .filter(candidate -> sketch.width(candidate, font) <= room)
            .findFirst()
            .orElse("");
    double length = sketch.isDown() ? font.size() : sketch.width(text, font);
    Point centre = new Point(bar.x() + sketch.px(INDENT) + length / 2, bar.y() + bar.height() / 2);
    sketch.centred(centre, text, font, sketch.theme().text());
    labels.reserve(Box.around(centre, length, bar.height()));
  }
}
