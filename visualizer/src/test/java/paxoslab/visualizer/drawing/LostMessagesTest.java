package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Path;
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
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.selection.EventSelection;

class LostMessagesTest {

  private static final double LEGEND = 680;

  @ParameterizedTest
  @ValueSource(strings = {"08-late-accept", "10-why-a-majority"})
  void noCrossLiesOnAnotherMessage(String name) throws IOException {
    Timeline run =
        new Timeline(
            TraceFile.open(ProjectRoot.ofProcess().resolve("docs/gallery").resolve(name + ".jsonl"))
                .trace());
    Drawing drawing =
        new Diagram(run, (text, font) -> text.length() * font.size() * 0.55)
            .draw(DrawingOptions.of(1280, 720, Theme.LIGHT), run.size() - 1);
    List<Mark.Cross> crosses =
        drawing.marks(Mark.Cross.class).stream()
            .filter(cross -> cross.centre().y() < LEGEND)
            .toList();
    assertThat(crosses)
        .isNotEmpty()
        .allSatisfy(
            cross ->
                assertThat(drawing.marks(Mark.Path.class))
                    .filteredOn(way -> touches(way, cross))
                    .as("messages at %s", cross.centre())
                    .hasSize(1));
  }

  @Test
  void aMessageInFlightDoesNotEndOnAnIntermediateLane() throws IOException {
    Path file = ProjectRoot.ofProcess().resolve("docs/gallery/03-why-promises.jsonl");
    Timeline run = new Timeline(TraceFile.open(file).trace());
    DrawingOptions frame = new DrawingOptions(1280, 500, Theme.LIGHT, 1.5);
    Drawing drawing =
        new Diagram(run, (text, font) -> text.length() * font.size() * 0.55)
            .layOutSlide(
                frame,
                30,
                new Content.Lecture(
                    EventSelection.of(run).forWholeRun(), Set.of(), null, true, false),
                false,
                null)
            .drawing();
    Mark.Words between =
        drawing.marks(Mark.Words.class).stream()
            .filter(words -> words.text().equals("p1"))
            .findFirst()
            .orElseThrow();
    double lane = between.left().y() - between.font().size() * 0.36;
    assertThat(drawing.marks(Mark.Disc.class))
        .filteredOn(disc -> disc.ink() == Theme.LIGHT.phase(Phase.PREPARE))
        .isNotEmpty()
        .allSatisfy(disc -> assertThat(disc.centre().y()).isNotCloseTo(lane, within(12.0)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"03-why-promises", "10-why-a-majority", "15-minority"})
  void aLectureDrawsNoLossOrPendingBarBeyondTheCurrentEvent(String name) throws IOException {
    Path file = ProjectRoot.ofProcess().resolve("docs/gallery").resolve(name + ".jsonl");
    Timeline run = new Timeline(TraceFile.open(file).trace());
    Diagram diagram = new Diagram(run, (text, font) -> text.length() * font.size() * 0.55);
    DrawingOptions frame = new DrawingOptions(1280, 500, Theme.LIGHT, 1.5);
    for (int present : new int[] {14, 18, 30, 62}) {
      Drawing drawing =
          diagram
              .layOutSlide(
                  frame,
                  present,
                  new Content.Lecture(
                      EventSelection.of(run).forWholeRun(), Set.of(), null, true, false),
                  false,
                  null)
              .drawing();
      List<Mark.Box> boxes =
          drawing.marks(Mark.Box.class).stream()
              .filter(box -> box.ink() == Theme.LIGHT.now())
              .toList();
      Mark.Box now = boxes.get(0);
      assertThat(now.height()).as("the present is drawn first").isGreaterThan(200);
      double end = now.x() + now.width() + 10;
      assertThat(drawing.marks(Mark.Cross.class))
          .allSatisfy(cross -> assertThat(cross.centre().x()).isLessThan(end));
      assertThat(boxes)
          .filteredOn(box -> box.width() > 300)
          .allSatisfy(bar -> assertThat(bar.x() + bar.width()).isLessThan(end));
    }
  }

  private static boolean touches(Mark.Path way, Mark.Cross cross) {
    Box box = Box.around(cross.centre(), 2 * cross.size(), 2 * cross.size());
    Point before = way.points().get(0);
    for (Point point : way.points()) {
      if (box.isCutBy(before, point)) {
        return true;
      }
      before = point;
    }
    return false;
  }
}
