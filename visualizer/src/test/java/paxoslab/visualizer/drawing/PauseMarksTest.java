package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;

class PauseMarksTest {
  private static final TextMeasure MEASURE = (text, font) -> text.length() * font.size() * 0.55;

  @ParameterizedTest
  @ValueSource(strings = {"05-duel", "06-lost-reply", "07-partition"})
  void noLabelCoversAPauseSymbol(String name) throws IOException {
    Timeline run =
        new Timeline(
            TraceFile.open(ProjectRoot.ofProcess().resolve("docs/gallery/" + name + ".jsonl"))
                .trace());
    Drawing drawing =
        new Diagram(run, MEASURE).draw(DrawingOptions.of(1280, 720, Theme.LIGHT), run.size() - 1);
    List<Mark.Line> breaks =
        drawing.marks(Mark.Line.class).stream()
            .filter(line -> line.width() == 1.5 && line.from().x() < line.to().x())
            .filter(line -> line.from().y() > line.to().y())
            .toList();
    assertThat(breaks).isNotEmpty();
    assertThat(drawing.marks(Mark.Words.class))
        .noneMatch(
            words -> breaks.stream().anyMatch(line -> box(words).isCutBy(line.from(), line.to())));
  }

  @Test
  void labelsOfTwoPausesAreSideBySideInTimeOrder() throws IOException {
    List<Mark.Words> waits =
        RouteTest.lastStop("06-lost-reply", 1280, 720).marks(Mark.Words.class).stream()
            .filter(words -> words.text().startsWith("p0 waits"))
            .sorted(Comparator.comparingDouble(words -> words.left().x()))
            .toList();
    assertThat(waits)
        .extracting(Mark.Words::text)
        .containsExactly("p0 waits 500 ms", "p0 waits 162 ms");
    assertThat(box(waits.get(0)).right()).isLessThan(waits.get(1).left().x());
  }

  private static Box box(Mark.Words words) {
    double size = words.font().size();
    double width = MEASURE.width(words.text(), words.font());
    return new Box(words.left().x(), words.left().y() - size, width, 1.3 * size);
  }
}
