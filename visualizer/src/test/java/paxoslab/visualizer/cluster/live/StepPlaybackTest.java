package paxoslab.visualizer.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.visualizer.cluster.ClusterDrawing;
import paxoslab.visualizer.cluster.RunAnimation;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.DiagramLayout;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Playhead;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.steps.Steps;

/** The ring shows the same state as the diagram at each step. */
class StepPlaybackTest {
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 720, Theme.DARK, 1);
  private static final TextMeasure MEASURE = (text, font) -> text.length() * font.size() * 0.55;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "visualizer/src/test/resources/steps/B02",
        "visualizer/src/test/resources/steps/B05",
        "engine/src/test/released/cc2603f9b/traces/F03-1"
      })
  void bothShowTheSamePromises(String name) throws IOException {
    Path file = ProjectRoot.ofProcess().resolve(name + ".jsonl.gz");
    Timeline run = new Timeline(TraceFile.open(file).trace());
    StepCursor cursor =
        new StepCursor(Steps.of(run, LectureStops.NONE, RunSources.NONE), new Playhead(run));
    StepPlayback playback = new StepPlayback(cursor, RunAnimation.of(run));
    Diagram diagram = new Diagram(run, MEASURE);
    Set<String> compared = new HashSet<>();
    for (int number = 1; number < Math.min(40, cursor.steps().size() - 1); number++) {
      cursor.goTo(number);
      Step step = cursor.current();
      ClusterDrawing ring = new ClusterDrawing(run, playback.skipToStillFrame(), FRAME, MEASURE);
      ring.showStep(step);
      String suffix = " in #" + ((Content.Stepwise) step.diagram()).instance();
      List<String> onRing =
          ring.drawWithoutCaption(ClusterDrawing.Overlay.of(null)).marks(Mark.Words.class).stream()
              .map(Mark.Words::text)
              .filter(text -> text.matches("\\d+ in #\\d+"))
              .toList();
      DiagramLayout layout = diagram.layOut(FRAME, step.shown(), step.diagram());
      for (String promise : onRing) {
        assertThat(layout.drawing().marks(Mark.Words.class))
            .filteredOn(box -> box.left().x() > layout.left())
            .filteredOn(box -> promise.equals(box.text() + suffix))
            .as(step.text().sentence())
            .hasSizeGreaterThanOrEqualTo(Collections.frequency(onRing, promise));
      }
      compared.addAll(onRing);
    }
    assertThat(compared).isNotEmpty();
  }
}
