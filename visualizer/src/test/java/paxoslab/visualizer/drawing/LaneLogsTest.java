package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;

/** Tests the logs beside the lanes, in which only the blamed server has red marks. */
class LaneLogsTest {
  private static final Theme THEME = Theme.DARK;

  /** Figure 8, if its finding says this of a server, so much earlier. */
  private static Drawing drawn(String verdict, int accused, int earlier) throws IOException {
    Labs.tryLoad("raft", ProjectRoot.ofProcess());
    Path file = ProjectRoot.ofProcess().resolve("labs/raft/gallery/figure-8b-early-commit.jsonl");
    Trace run = TraceFile.open(file).trace();
    Finding original = run.findings().getFirst();
    Finding other =
        original.saying(verdict).at(original.at() - earlier, accused).shownBy(List.of(), null);
    Timeline timeline =
        new Timeline(new Trace(run.header(), run.choices(), run.events(), List.of(other)));
    return new Diagram(timeline, (text, font) -> text.length() * font.size() * 0.5)
        .draw(DrawingOptions.of(1920, 1080, THEME), timeline.eventOf(other));
  }

  @Test
  void anEntryIsRedOnlyAtTheBlamedServer() throws IOException {
    Drawing picture = drawn("s4 committed \"old\" too early.", 4, 0);

    assertThat(picture.marks(Mark.Words.class))
        .filteredOn(words -> words.text().equals("old"))
        .hasSize(4);
    assertThat(picture.marks(Mark.Path.class))
        .filteredOn(frame -> frame.ink() == THEME.violation())
        .hasSize(1);
  }

  @Test
  void theLegendExplainsFilledBoxesOnlyIfOneIsDrawn() throws IOException {
    Labs.tryLoad("raft", ProjectRoot.ofProcess());
    Path file = ProjectRoot.ofProcess().resolve("labs/raft/gallery/02-one-word.jsonl");
    Timeline run = new Timeline(TraceFile.open(file).trace());
    Diagram diagram = new Diagram(run, (text, font) -> text.length() * font.size() * 0.5);
    DrawingOptions size = DrawingOptions.of(1920, 1080, THEME);

    assertThat(diagram.draw(size, 0).marks(Mark.Words.class))
        .noneMatch(words -> words.text().startsWith("filled"));
    assertThat(diagram.draw(size, run.size() - 1).marks(Mark.Words.class))
        .anyMatch(words -> words.text().startsWith("filled"));
  }

  @Test
  void anEmptyCellIsFramedIfItsServerLostAnEntryThatOthersKept() throws IOException {
    assertThat(drawn("s3 lost \"old\".", 3, 100).marks(Mark.Path.class))
        .filteredOn(frame -> frame.ink() == THEME.violation())
        .hasSize(1);
  }
}
