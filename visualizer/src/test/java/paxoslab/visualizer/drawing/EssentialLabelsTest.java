package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.config.ProjectRoot;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;

/** The labels that explain a run appear in its diagram, even in a small one. */
class EssentialLabelsTest {
  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '|',
      value = {
        "docs/gallery/05-duel, adopts \"left\"",
        "docs/gallery/11-out-of-order, #2 learned \"last\"",
        "docs/gallery/12-stopped-peer, no done from p2",
        "docs/gallery/09-forgetting, min() = 1",
        "docs/gallery/17-all-crash, disk sync",
        "labs/raft/gallery/forgotten-vote, writes to its disk",
        "docs/gallery/17-all-crash, |restarts, empty disk|",
      })
  void diagramHasTheLabelsThatExplainTheRun(String name, String words) throws IOException {
    Timeline run =
        new Timeline(TraceFile.open(ProjectRoot.ofProcess().resolve(name + ".jsonl")).trace());
    Drawing drawing =
        new Diagram(run, (text, font) -> text.length() * font.size() * 0.5)
            .draw(DrawingOptions.of(1280, 720, Theme.LIGHT), run.size() - 1);
    // A label may take two lines.
    assertThat(String.join(" ", LabPictureTest.texts(drawing))).contains(words);
  }

  /** Labels keep their positions throughout a lecture, so they must all fit at the same time. */
  @ParameterizedTest
  @CsvSource({
    "docs/gallery/07-partition, adopts \"together\"",
    "docs/gallery/15-minority, \"alone\"",
  })
  void lectureLabelsTheValueThatPrevails(String name, String words) throws IOException {
    Path file = ProjectRoot.ofProcess().resolve(name + ".jsonl");
    Timeline run = new Timeline(TraceFile.open(file).trace(), Figure.diagramNotes(file));
    LectureStops stops = LectureStops.of(run);
    Drawing drawing =
        new LectureDiagrams(
                new Diagram(run, (text, font) -> text.length() * font.size() * 0.55), run, stops)
            .draw(new DrawingOptions(1280, 720, Theme.LIGHT, 1.5), stops.notes().lastKey());
    List<String> texts = drawing.marks(Mark.Words.class).stream().map(Mark.Words::text).toList();
    assertThat(texts).noneMatch(text -> text.startsWith("\"…"));
    assertThat(String.join(" ", texts)).contains(words);
  }
}
