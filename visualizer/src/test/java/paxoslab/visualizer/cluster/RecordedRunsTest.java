package paxoslab.visualizer.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.cli.common.LabContents;
import paxoslab.config.ProjectRoot;
import paxoslab.diagnose.Hints;
import paxoslab.trace.Trace;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;

/** The cluster view plays any trace; those of the galleries cover all labs and many faults. */
@Tag("slow")
class RecordedRunsTest {
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 584, Theme.LIGHT, 1);
  private static final TextMeasure MEASURE = ImagePainter.measure().remembering();

  private static final NodeCard CARD =
      new NodeCard(0, List.of(), List.of(), 0, Set.of(), _ -> {}, _ -> {});

  static Stream<Path> galleries() {
    Path root = ProjectRoot.ofProcess();
    return LabContents.all(root).stream().flatMap(lab -> lab.galleryTraces(root).stream());
  }

  @ParameterizedTest
  @MethodSource("galleries")
  void everyMessageIsDrawnAndOnlyAViolationIsRed(Path file) throws IOException {
    Trace trace = TraceFile.open(file).trace();
    RunSources code = RunSources.find(trace.header());
    Timeline run = new Timeline(trace);
    RunAnimation motion = RunAnimation.of(run);
    double length = motion.secondsAt(run.size() - 1);
    assertThat(motion.atSecond(length).micros()).isCloseTo(run.time(run.size() - 1), within(0.01));

    Set<Arrow> seen = new HashSet<>();
    for (double second = 0; second < length; second += 0.1) {
      motion.flights(motion.atSecond(second)).forEach(flight -> seen.add(flight.arrow()));
    }
    PlaybackMoment end = motion.atEvent(run.size() - 1);
    motion.flights(end).forEach(flight -> seen.add(flight.arrow()));
    assertThat(run.arrows()).filteredOn(arrow -> !arrow.loopback()).isSubsetOf(seen);

    ViolationText violation = ViolationText.of(run, code, Hints.FULL).orElse(null);
    for (PlaybackMoment moment :
        new PlaybackMoment[] {motion.atEvent(-1), motion.atSecond(length / 2), end}) {
      Drawing drawing =
          new ClusterDrawing(run, moment, FRAME, MEASURE)
              .withInspection(
                  RunFields.missing("No code."), moment == end ? List.of(CARD) : List.of(), null)
              .draw(ClusterDrawing.Overlay.of(violation));
      assertThat(drawing.marks().stream().anyMatch(mark -> mark.ink() == Theme.LIGHT.violation()))
          .isEqualTo(ClusterDrawing.violationAt(run, moment).isPresent());
      for (Mark.Words words : drawing.marks(Mark.Words.class)) {
        double right = words.left().x() + MEASURE.width(words.text(), words.font());
        assertThat(words.left().x()).as(words.text()).isNotNegative();
        assertThat(right).as(words.text()).isLessThan(FRAME.width());
        assertThat(words.left().y()).as(words.text()).isBetween(0.0, FRAME.height());
      }
    }
  }
}
