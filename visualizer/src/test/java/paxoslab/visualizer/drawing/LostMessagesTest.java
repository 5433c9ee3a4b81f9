package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.selection.EventSelection;

class LostMessagesTest {

  private static final double LEGEND = 680;

  @ParameterizedTest
  @ValueSource(strings = {"08-late-accept", "10-why-a-majority"})
  void noCrossLiesOnAnotherMessage(String name) throws IOException {
    Timeline run = galleryRun(name);
    Drawing drawing =
        new Diagram(run, (text, font) -> text.length() * font.size() * 0.55)
            .drawLanes(
                DrawingOptions.of(1280, 720, Theme.LIGHT), run.size() - 1, Content.Run.WHOLE);
    List<Mark.Cross> crosses =
        drawing.marks(Mark.Cross.class).stream()
            .filter(cross -> cross.centre().y() < LEGEND)
            .toList();
    assertThat(crosses)
        .isNotEmpty()
        .allSatisfy(cross ->
            assertThat(drawing.marks(Mark.Path.class))
                .filteredOn(way -> way.points().size() == 2 && touches(way, cross))
                .as("messages at %s", cross.centre())
                .hasSize(1));
  }

  @Test
  void aMessageInFlightDoesNotEndOnAnIntermediateLane() throws IOException {
    DiagramLayout slide = slide(galleryRun("03-why-promises"), 30);
    assertThat(slide.routes())
        .filteredOn(route -> route.arrow().isUnderWay(30))
        .isNotEmpty()
        .allSatisfy(route ->
            assertThat(route.end().y()).isNotCloseTo(slide.y(1).orElseThrow(), within(12.0)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"03-why-promises", "10-why-a-majority", "15-minority"})
  void aLectureDrawsNoLossBeforeItHappens(String name) throws IOException {
    Timeline run = galleryRun(name);
    for (int present : new int[] {14, 18, 30, 62}) {
      DiagramLayout slide = slide(run, present);
      assertThat(slide.routes()).allMatch(route -> route.arrow().start() <= present);
      for (Route route : slide.routes()) {
        assertThat(
                slide.drawing().marks(Mark.Cross.class).stream()
                    .anyMatch(cross -> cross.centre().equals(route.end())))
            .as("%s at %d", route, present)
            .isEqualTo(route.dropped() && route.arrow().end() <= present);
      }
    }
  }

  private static Timeline galleryRun(String name) throws IOException {
    return new Timeline(
        TraceFile.open(ProjectRoot.ofProcess().resolve("docs/gallery/" + name + ".jsonl")).trace());
  }

  private static DiagramLayout slide(Timeline run, int present) {
    return new Diagram(run, (text, font) -> text.length() * font.size() * 0.55)
        .layOutSlide(
            new DrawingOptions(1280, 500, Theme.LIGHT, 1.5),
            present,
            new Content.Lecture(EventSelection.of(run).forWholeRun(), Set.of(), null, true, false),
            false,
            null);
  }

  private static boolean touches(Mark.Path way, Mark.Cross cross) {
    Box box = Box.around(cross.centre(), 2 * cross.size(), 2 * cross.size());
    Point before = way.points().getFirst();
    for (Point point : way.points()) {
      if (box.isCutBy(before, point)) {
        return true;
      }
      before = point;
    }
    return false;
  }
}
