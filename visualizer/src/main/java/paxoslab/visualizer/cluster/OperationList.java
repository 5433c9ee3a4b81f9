package paxoslab.visualizer.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import paxoslab.visualizer.chapters.Chapter;
import paxoslab.visualizer.chapters.ChapterText;
import paxoslab.visualizer.chapters.StateChange;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * Lists a chapter's completed operations and those that still wait at its end, for a service whose
 * servers show no log.
 */
record OperationList(Timeline run, Chapter chapter, Pen pen) {
  private static final double LINE_HEIGHT = 32;
  private static final double NAME_COLUMN_WIDTH = 48;
  private static final int MAX_LINES = 9;
  private static final int MAX_WAITING = 3;
  private static final Font FONT = new Font(22, /* bold= */ false);

  void draw(Box area) {
    List<TimelineOperation> completed =
        chapter.changes(StateChange.Completed.class).stream()
            .map(StateChange.Completed::operation)
            .toList();
    List<TimelineOperation> waiting =
        Operations.of(run).all().stream()
            .filter(operation -> operation.isWaitingAfter(chapter.span().last()))
            .toList();
    int waitingLines = waiting.isEmpty() ? 0 : Math.min(MAX_WAITING, waiting.size()) + 1;
    int room = Math.min(MAX_LINES, (int) (area.height() / LINE_HEIGHT)) - waitingLines;
    int completedLines = completed.isEmpty() ? 0 : Math.min(completed.size() + 1, room);

    double top = area.centre().y() - (completedLines + waitingLines) * LINE_HEIGHT / 2;
    drawSection("Completed", completed, new Box(area.x(), top, area.width(), 0), completedLines);
    top += completedLines * LINE_HEIGHT;
    drawSection("Still waiting", waiting, new Box(area.x(), top, area.width(), 0), waitingLines);
  }

  /** Writes a heading and then operations, in so many lines. */
  private void drawSection(String heading, List<TimelineOperation> all, Box area, int lines) {
    if (lines < 2) {
      return;
    }
    int count = lines - 1;
    String part = count < all.size() ? ": the %d slowest of %d".formatted(count, all.size()) : "";
    Point at = new Point(area.x(), area.y() + LINE_HEIGHT / 2);
    pen.text(heading + part, at, Pen.TEXT, pen.theme.second(), Pen.LEFT);
    for (TimelineOperation operation : slowest(all, count)) {
      at = at.plus(0, LINE_HEIGHT);
      pen.text(run.laneName(operation.client()), at, FONT, pen.theme.second(), Pen.LEFT);
      String label =
          operation.isWaitingAfter(chapter.span().last())
              ? operation.text(Wording.LABEL_VALUE)
              : ChapterText.labelOf(operation, run);
      String text = pen.fit(label, FONT, area.width() - NAME_COLUMN_WIDTH);
      pen.text(text, at.plus(NAME_COLUMN_WIDTH, 0), FONT, pen.theme.text(), Pen.LEFT);
    }
  }

  /** Those that took or wait longest are the ones that the faults have held up. */
  private List<TimelineOperation> slowest(List<TimelineOperation> all, int count) {
    int last = chapter.span().last();
    Set<TimelineOperation> slowest =
        all.stream()
            .sorted(
                Comparator.comparingLong(operation ->
                    run.time(operation.call())
                        - run.time(operation.isWaitingAfter(last) ? last : operation.result())))
            .limit(count)
            .collect(Collectors.toSet());
    return all.stream().filter(slowest::contains).toList();
  }
}
