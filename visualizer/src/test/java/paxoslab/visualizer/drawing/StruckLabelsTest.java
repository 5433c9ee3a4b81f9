package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.sample.RecordedRuns;
import paxoslab.visualizer.steps.Steps;

/**
 * No line is visible across the letters of a label, except for the arrows over the text of a bar.
 */
@Tag("slow")
class StruckLabelsTest {
  /** The texts that a path crosses, unless a box between the two hides the path. */
  private static List<String> struckTexts(Drawing drawing) {
    List<String> struck = new ArrayList<>();
    for (Mark.Words words : drawing.marks(Mark.Words.class)) {
      Box letters = TextAudit.boxOf(words).grown(-1);
      boolean isStruck = false;
      for (Mark mark : drawing.marks()) {
        if (mark instanceof Mark.Box box
            && box.x() <= letters.x()
            && letters.right() <= box.x() + box.width()
            && box.y() <= letters.y()
            && letters.bottom() <= box.y() + box.height()) {
          isStruck = false;
        } else if (mark instanceof Mark.Path path) {
          for (int i = 1; i < path.points().size(); i++) {
            isStruck |= letters.isCutBy(path.points().get(i - 1), path.points().get(i));
          }
        }
      }
      // A single digit lies on a disc.
      if (isStruck && words.text().length() > 1) {
        struck.add(words.text());
      }
    }
    return struck;
  }

  @Test
  void noTextOfAnOperationInterruptsAnArrow() throws IOException {
    Timeline run = RecordedRuns.openFile("visualizer/src/test/resources/logs/M08-20903.jsonl.gz");
    Diagram diagram = new Diagram(run, ImagePainter.measure());
    Steps steps = Steps.all(run, RunSources.NONE);
    DrawingOptions frame = new DrawingOptions(1280, 450, Theme.DARK, 1.3);

    assertThat(IntStream.range(1, Math.min(30, steps.size())).mapToObj(steps::get))
        .flatMap(step -> struckTexts(diagram.drawLanes(frame, step.shown(), step.diagram())))
        .isNotEmpty()
        .allMatch(text -> text.matches("(get|put|append|\").*"));
  }

  @Test
  void theFrameOfALeaderCrossesNoLabel() throws IOException {
    Timeline run = RecordedRuns.openFile("labs/snapshots/gallery/late-snapshot.jsonl");
    LectureStops stops = LectureStops.of(run);
    DrawingOptions frame = new DrawingOptions(1280, 720, Theme.LIGHT, DrawingOptions.SLIDE * 2 / 3);
    assertThat(
            struckTexts(
                new LectureDiagrams(new Diagram(run, ImagePainter.measure()), run, stops)
                    .draw(frame, stops.notes().lastKey())))
        .isEmpty();
  }
}
