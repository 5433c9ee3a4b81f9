package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.EventLabels;
import paxoslab.visualizer.sample.TraceBuilder;

/** A lab may name its operations like the methods of a Paxos peer. */
class LabOperationNamesTest {
  private static Timeline runOf(String operation, int count) {
    TraceBuilder run = TraceBuilder.store("T01", "Jobs", 3, 1).inLab("jobs");
    for (int number = 0; number < count; number++) {
      int call = run.after(1_000).asks(3, operation, number, "job", null);
      run.after(1_000).completes(3, operation, number, null, call);
    }
    return new Timeline(run.build());
  }

  @Test
  void operationNamedDoneIsLabelledLikeAnyOther() {
    Timeline done = runOf("done", 1);
    Timeline other = runOf("stop", 1);

    assertThat(EventLabels.shortLabel(done.event(0), done))
        .isEqualTo(EventLabels.shortLabel(other.event(0), other));
  }

  @Test
  void operationNamedStartAddsNoInstanceToTheLegend() {
    // So many operations get symbols instead of bars.
    assertThat(texts(runOf("start", 300)))
        .anyMatch(text -> text.startsWith("start("))
        .noneMatch(text -> text.contains("instance"));
  }

  private static List<String> texts(Timeline run) {
    return new Diagram(run, ImagePainter.measure())
            .draw(DrawingOptions.of(1280, 720, Theme.DARK).zoomed(0.01), run.size() - 2)
            .marks(Mark.Words.class)
            .stream()
            .map(Mark.Words::text)
            .toList();
  }
}
