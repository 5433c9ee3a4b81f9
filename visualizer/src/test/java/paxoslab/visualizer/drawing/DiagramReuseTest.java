package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.StoreSample;

/** A diagram is laid out once, and reused wherever that shows the same. */
class DiagramReuseTest {
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 720, Theme.DARK, 1);

  private final AtomicInteger measured = new AtomicInteger();
  private final TextMeasure measure =
      (text, font) -> {
        measured.incrementAndGet();
        return text.length() * font.size() * 0.6;
      };

  @Test
  void movingTheMouseLaysOutNothing() {
    Diagram diagram = new Diagram(new Timeline(StoreSample.staleRead()), measure);
    diagram.drawLanes(FRAME, 5, Content.Run.PROOF);
    measured.set(0);

    for (int x = 0; x < FRAME.width(); x += 40) {
      diagram.layOut(FRAME, 5, Content.Run.PROOF).eventAt(x, 200);
    }

    assertThat(measured).hasValue(0);
  }

  @Test
  void aDrawingDoesNotDependOnThoseBeforeIt() {
    Timeline run = new Timeline(Samples.brokenPromise());
    Diagram used = new Diagram(run, measure);

    for (int i = 0; i < run.size(); i += 2) {
      DrawingOptions frame =
          new DrawingOptions(1280, 720, i % 3 == 0 ? Theme.LIGHT : Theme.DARK, 1);
      assertThat(used.drawLanes(frame, i, Content.Run.PROOF))
          .isEqualTo(new Diagram(run, measure).drawLanes(frame, i, Content.Run.PROOF));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"docs/gallery/17-all-crash.jsonl", "labs/raft/gallery/03-next-leader.jsonl"})
  void aLectureSkipsOnlyDiagramsThatShowNothingNew(String name) throws IOException {
    Path file = ProjectRoot.ofProcess().resolve(name);
    Labs.tryLoad(TraceFile.header(file).lab(), ProjectRoot.ofProcess());
    Timeline run = new Timeline(TraceFile.open(file).trace(), Notes.of(file));
    Content content = Content.Lecture.withoutNote(LectureStops.of(run), run);
    Diagram diagram = new Diagram(run, measure);

    int[] skipped =
        IntStream.range(0, run.size())
            .filter(i -> Boolean.getBoolean("lab.ci") || i % 5 == 0)
            .filter(i -> diagram.isUnchanged(FRAME, i, content))
            .toArray();

    assertThat(skipped).isNotEmpty();
    for (int i : skipped) {
      assertThat(content(diagram.drawLanes(FRAME, i, content)))
          .as("event %d", i)
          .isEqualTo(content(diagram.drawLanes(FRAME, i - 1, content)));
    }
  }

  /** All but the coordinates, because the playhead creeps on between two drawn steps. */
  private static List<String> content(Drawing drawing) {
    return drawing.marks().stream()
        .map(mark ->
            mark instanceof Mark.Words words
                ? words.text()
                : mark.getClass().getSimpleName() + mark.ink())
        .toList();
  }
}
