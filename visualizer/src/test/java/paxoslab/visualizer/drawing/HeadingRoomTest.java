package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;

class HeadingRoomTest {
  @ParameterizedTest
  @ValueSource(strings = {"11-out-of-order", "15-minority", "16-stale-get"})
  void theTablesTextsAreWholeAndApartAtAnyHeight(String name) throws IOException {
    Timeline run =
        new Timeline(
            TraceFile.open(ProjectRoot.ofProcess().resolve("docs/gallery/" + name + ".jsonl"))
                .trace());
    TextMeasure measure = (text, font) -> text.length() * font.size() * 0.5;
    Diagram diagram = new Diagram(run, measure);
    Steps steps = Steps.all(run, RunSources.NONE);
    Step step = steps.get(steps.size() / 2);

    for (int height = 230; height < 600; height += 15) {
      DiagramLayout layout =
          diagram.layOut(
              new DrawingOptions(940, height, Theme.DARK, 1), step.shown(), step.diagram());
      List<Box> taken = new ArrayList<>();
      for (Mark.Words words : layout.drawing().marks(Mark.Words.class)) {
        double size = words.font().size();
        Box box =
            new Box(
                words.left().x(),
                words.left().y() - 0.8 * size,
                measure.width(words.text(), words.font()),
                size);
        if (box.right() < layout.left()) {
          assertThat(box.y()).as("top of %s at %d", words, height).isNotNegative();
          assertThat(taken).as("under %s at %d", words, height).noneMatch(box::overlaps);
          taken.add(box);
        }
      }
      assertThat(taken).isNotEmpty();
    }
  }
}
