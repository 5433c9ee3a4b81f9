package paxoslab.visualizer.cluster;

import java.util.List;
import paxoslab.visualizer.chapters.Chapter;
import paxoslab.visualizer.chapters.ChapterText;
import paxoslab.visualizer.chapters.StateChange;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.TimelineOperation;

/** Lists a chapter's last completed operations, for a service whose servers show no log. */
record OperationList(Timeline run, Chapter chapter, Pen pen) {
  private static final double LINE_HEIGHT = 34;
  private static final double NAME_COLUMN_WIDTH = 48;
  private static final int MAX_LINES = 7;
  private static final Font FONT = new Font(22, /* bold= */ false);

  void draw(Box area) {
    List<StateChange.Completed> all = chapter.changes(StateChange.Completed.class);
    int count = Math.min(all.size(), Math.min(MAX_LINES, (int) (area.height() / LINE_HEIGHT) - 1));
    Point at = new Point(area.x(), area.centre().y() - count * LINE_HEIGHT / 2);
    pen.text(heading(count, all.size()), at, Pen.TEXT, pen.theme.second(), Pen.LEFT);
    for (StateChange.Completed change : all.subList(all.size() - count, all.size())) {
      at = at.plus(0, LINE_HEIGHT);
      TimelineOperation operation = change.operation();
      pen.text(run.laneName(operation.client()), at, FONT, pen.theme.second(), Pen.LEFT);
      String text =
          pen.fit(ChapterText.labelOf(operation, run), FONT, area.width() - NAME_COLUMN_WIDTH);
      pen.text(text, at.plus(NAME_COLUMN_WIDTH, 0), FONT, pen.theme.text(), Pen.LEFT);
    }
  }

  private static String heading(int listed, int completed) {
    if (completed == 0) {
      return "No operation completes";
    }
    return listed == completed
        ? "Completed operations"
        : "The last %d of %d completed operations".formatted(listed, completed);
  }
}
