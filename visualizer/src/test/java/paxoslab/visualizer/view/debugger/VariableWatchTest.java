package paxoslab.visualizer.view.debugger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.debug.VariableSample;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.DiagramLayout;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.Samples;

/** Where a followed variable's values are drawn. */
class VariableWatchTest {
  private static final TextMeasure MEASURE = (text, font) -> text.length() * font.size() * 0.6;

  private final Timeline run = new Timeline(Samples.brokenPromise());

  @ParameterizedTest
  @ValueSource(ints = {130, 200, 720})
  void watchedValuesStayOnTheirLaneAndAreNeverTruncated(int height) {
    DrawingOptions frame = new DrawingOptions(1280, height, Theme.DARK, 1);
    DiagramLayout layout =
        new Diagram(run, MEASURE).layOut(frame, run.size() - 1, Content.Run.PROOF);
    List<VariableSample> values =
        IntStream.range(0, run.size())
            .mapToObj(i -> new VariableSample(i, i % 2 == 0 ? "7" : "x".repeat(300)))
            .toList();

    List<Mark> added =
        new ArrayList<>(
            new VariableWatch(1, "np", List.of(), values).marks(run, layout, frame, MEASURE));
    added.removeAll(layout.drawing().marks());

    double middle = layout.y(1).orElseThrow();
    double half = layout.laneHeight() / 2;
    assertThat(added)
        .filteredOn(Mark.Words.class::isInstance)
        .isNotEmpty()
        .allMatch(mark -> ((Mark.Words) mark).text().equals("7"));
    assertThat(added)
        .filteredOn(Mark.Box.class::isInstance)
        .map(Mark.Box.class::cast)
        .allMatch(box -> box.y() >= middle - half && box.y() + box.height() <= middle + half);
  }
}
