package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.cli.common.LabContents;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.GroupRows;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;

/** A slide with a diagram labels its messages. {@code RingSlideTest} checks the other slides. */
@Tag("slow")
class DiagramSlideTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  /** The room below the headline in a window of 1280 by 720. */
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 470, Theme.DARK, 1.5);

  private static final DrawingOptions PHONE = new DrawingOptions(358, 400, Theme.DARK, 1);

  /** The largest gap between a move and its label, in pixels. */
  private static final double BESIDE = 20;

  static Stream<Path> lectures() {
    return LabContents.all(ROOT).stream().flatMap(lab -> lab.galleryTraces(ROOT).stream());
  }

  @ParameterizedTest
  @MethodSource("lectures")
  void eachStopLabelsTheMessagesThatItIsAbout(Path file) throws IOException {
    Labs.tryLoad(TraceFile.header(file).lab(), ROOT);
    Timeline run = new Timeline(TraceFile.open(file).trace(), Notes.of(file));
    LectureStops stops = LectureStops.of(run);
    Diagram diagram = new Diagram(run, ImagePainter.measure());
    List<String> problems = new ArrayList<>();
    int before = -1;
    for (Map.Entry<Integer, Note> stop : stops.notes().entrySet()) {
      Note note = stop.getValue();
      int shown = LectureStops.lastShownIndex(note, stop.getKey(), false, run);
      assertThat(stop.getKey()).as("%s: the run goes back", file).isGreaterThanOrEqualTo(before);
      before = shown;
      if (stops.view(stop.getKey()) != Note.View.DIAGRAM) {
        continue;
      }
      Content content = Content.Lecture.at(note, false, stops, run);
      DiagramLayout slide = diagram.layOutSlide(FRAME, shown, content, false, null);
      assertThat(numbers(diagram.drawColumns(PHONE, shown, content)))
          .as("%s: the steps of slide %d on a phone", file, stop.getKey())
          .isEqualTo(numbers(slide.drawing()));
      Map<Integer, DiagramLayout> slidesByEvent = new HashMap<>();
      LectureStops.markedEvents(note, run).forEach(index -> slidesByEvent.put(index, slide));
      // A question is about the stop's own event, and its answer may go on to later ones.
      slidesByEvent.putIfAbsent(
          stop.getKey(),
          note.ask().isEmpty() || note.marks().isEmpty()
              ? slide
              : diagram.layOutSlide(
                  FRAME, stop.getKey(), Content.Lecture.at(note, true, stops, run), false, null));
      for (int index : slidesByEvent.keySet()) {
        for (Arrow arrow : messagesAt(index, run)) {
          if (!isLabelled(arrow, slidesByEvent.get(index), run)) {
            problems.add("slide %d, message %d".formatted(stop.getKey(), arrow.start()));
          }
        }
      }
    }

    assertThat(problems).as("%s: without a label", file).isEmpty();
  }

  /** The texts on the discs of numbered steps. */
  private static List<String> numbers(Drawing drawing) {
    return drawing.marks(Mark.Words.class).stream()
        .filter(words -> words.font().bold() && words.ink() == drawing.ground())
        .map(Mark.Words::text)
        .toList();
  }

  /** The messages between servers. The bar of a client's operation names its messages. */
  private static List<Arrow> messagesAt(int index, Timeline run) {
    return Stream.concat(run.arrows().leaving(index), run.arrows().ending(index))
        .filter(arrow -> !arrow.loopback() && !arrow.isOfClient(run))
        .filter(arrow -> arrow.start() != index || !arrow.copy())
        .toList();
  }

  /** Groups show no messages but a shard's move, whose label is beside its arrival. */
  private static boolean isLabelledMove(Arrow arrow, DiagramLayout slide) {
    GroupRows rows = (GroupRows) slide.view().layout();
    for (var move : rows.shardHistory().moves()) {
      if (arrow.start() == move.leaves() || arrow.start() == move.arrives()) {
        Box group = rows.box(move.to());
        double arrival = slide.x(move.arrives());
        return slide.labels().stream()
            .filter(label -> label.meant().y() > group.y() && label.meant().y() < group.bottom())
            .map(Labels.Written::box)
            .anyMatch(box -> box.x() - BESIDE < arrival && arrival < box.right() + BESIDE);
      }
    }
    return false;
  }

  /** The messages of a broadcast share one label. */
  private static boolean isLabelled(Arrow arrow, DiagramLayout slide, Timeline run) {
    if (slide.view().hasGroupBoxes()) {
      return isLabelledMove(arrow, slide);
    }
    for (Route route : slide.routes()) {
      int sent = route.arrow().start();
      boolean same =
          run.column(sent) == run.column(arrow.start())
              && run.carries(sent).equals(run.carries(arrow.start()));
      for (Labels.Written label : slide.labels()) {
        if (same && route.distance(label.meant()) < 1) {
          return true;
        }
      }
    }
    return false;
  }
}
