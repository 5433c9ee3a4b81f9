package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.api.GetArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Why;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.sample.RecordedRuns;
import paxoslab.visualizer.sample.TraceBuilder;

class RouteTest {
  static Drawing lastStop(String name, int width, int height) throws IOException {
    Path file = ProjectRoot.ofProcess().resolve("docs/gallery/" + name + ".jsonl");
    Timeline run = new Timeline(TraceFile.open(file).trace());
    LectureStops stops = LectureStops.of(Notes.of(file), run);
    return new LectureDiagrams(
            new Diagram(run, (text, font) -> text.length() * font.size() * 0.55), run, stops)
        .draw(DrawingOptions.of(width, height, Theme.LIGHT).scaled(1.2), stops.notes().lastKey());
  }

  private static DiagramLayout layOut(Timeline run, Predicate<TraceEvent> kept) {
    return new Diagram(run, (text, font) -> text.length() * font.size() * 0.55)
        .layOut(
            DrawingOptions.of(1600, 900, Theme.DARK),
            run.size() - 1,
            new Content.Excerpt(run.where(kept)));
  }

  @Test
  void aPartitionDoesNotStopTheLostRequestOfAClientThatReachesAll() {
    TraceBuilder b = TraceBuilder.store("T", "test", 3, 1);
    b.partition("0 | 1 2");
    b.drop(b.send(3, 0, new GetArgs("k", "c0", 1), -1), Why.LOSS);
    b.drop(b.send(1, 0, new PrepareArgs(0, 1), -1), Why.PARTITION);
    Timeline run = new Timeline(b.build());

    assertThat(run.arrows().stream().map(a -> Route.isCut(a, run))).containsExactly(false, true);
  }

  @Test
  void aLossAtTheEndOfARunHasItsCrossInSight() {
    TraceBuilder b = TraceBuilder.store("T", "test", 3, 1);
    for (int i = 0; i < 5; i++) {
      b.after(1_000).deliver(b.after(1_000).send(3, 0, new GetArgs("k", "c0", 1), -1));
    }
    int last = b.drop(b.after(1_000).send(3, 0, new GetArgs("k", "c0", 1), -1), Why.LOSS);
    b.after(1_000).timer(0, -1);
    Timeline run = new Timeline(b.build());
    DiagramLayout layout = layOut(run, event -> event.id() <= last);

    assertThat(layout.routes())
        .filteredOn(Route::dropped)
        .singleElement()
        .matches(lost -> lost.end().x() <= layout.view().area().right());
  }

  @Test
  void aMessageThatIsLostAsItLeavesIsNeverInFlight() {
    TraceBuilder b = TraceBuilder.store("T", "test", 3, 1);
    int timer = b.after(1_000).timer(3, -1);
    int lost = b.drop(b.send(3, 0, new GetArgs("k", "c0", 1), timer), Why.LOSS);
    b.send(3, 1, new GetArgs("k", "c0", 1), timer);
    Timeline run = new Timeline(b.build());

    assertThat(layOut(run, event -> event.id() != lost).routes())
        .filteredOn(Route::dropped)
        .singleElement()
        .matches(route -> route.arrow().end() == lost);
  }

  @Test
  void aMessageThatIsInFlightAtTheEndStopsJustBeforeItsReceiver() {
    TraceBuilder b = TraceBuilder.store("T", "test", 3, 1);
    int first = b.send(3, 0, new GetArgs("k", "c0", 1), -1);
    int second = b.after(1_000).send(3, 1, new GetArgs("k", "c0", 1), -1);
    b.after(1_000).send(3, 0, new GetArgs("k", "c0", 2), -1);
    b.after(1_000).deliver(first);
    b.after(1_000).deliver(second);
    b.send(3, 2, new GetArgs("k", "c0", 1), -1);
    Timeline run = new Timeline(b.build());
    DiagramLayout layout = layOut(run, _ -> true);

    assertThat(layout.routes()).filteredOn(route -> route.arrow().end() < 0).hasSize(2);
    assertThat(new MessageAudit(run, new TraceFacts(run.trace()), layout).problems(List.of()))
        .isEmpty();
  }

  @Test
  void aDeliveredMessageAvoidsAnotherPeersCallSymbol() throws IOException {
    Drawing drawing = lastStop("09-forgetting", 1920, 1080);
    List<Mark.Box> squares =
        drawing.marks(Mark.Box.class).stream()
            .filter(box ->
                box.width() == box.height() && box.ink() == Theme.LIGHT.text() && box.arc() > 0)
            .toList();
    assertThat(squares).as("four calls and two legend entries").hasSize(6);
    for (Mark.Box square : squares) {
      Box sign = new Box(square.x(), square.y(), square.width(), square.height());
      assertThat(drawing.marks(Mark.Path.class))
          .filteredOn(way -> !begins(way, sign))
          .noneMatch(way -> touches(way, sign.grown(1)));
    }
  }

  @Test
  void aMessageInFlightAvoidsAnotherPeersCallSymbol() {
    TraceBuilder b = TraceBuilder.store("T", "test", 3, 1);
    b.send(0, 2, new PrepareArgs(0, 0), b.start(0, 0, "x"));
    int second = b.start(1, 0, "y");
    int own = b.send(1, 1, new PrepareArgs(0, 1), second);
    int last = b.after(1_000).start(2, 0, "z");
    b.deliver(own);
    Timeline run = new Timeline(b.build());
    DiagramLayout layout =
        new Diagram(run, (text, font) -> text.length() * font.size() * 0.55)
            .layOut(
                DrawingOptions.of(1600, 900, Theme.DARK),
                last,
                new Content.Excerpt(run.where(_ -> true)));

    assertThat(layout.routes())
        .filteredOn(route -> route.arrow().from() == 0)
        .singleElement()
        .matches(route -> route.distance(layout.view().at(second, 1)) > 6);
  }

  @Test
  void theLegendExplainsOnlyWhatIsDrawn() throws IOException {
    assertThat(lastStop("09-forgetting", 1920, 1080).marks(Mark.Words.class))
        .extracting(Mark.Words::text)
        .contains("promise", "learned")
        .doesNotContain("not yet arrived", "lost");

    // Only the current phase has arrows, so the entry must come and go with the crosses.
    Timeline run = RecordedRuns.openFile("docs/gallery/10-why-a-majority.jsonl");
    LectureStops stops = LectureStops.of(run);
    Diagram diagram = new Diagram(run, (text, font) -> text.length() * font.size() * 0.55);
    Set<Boolean> seen = new HashSet<>();
    for (int stop : stops.notes().keySet()) {
      Drawing slide =
          new LectureDiagrams(diagram, run, stops)
              .draw(DrawingOptions.of(1920, 1080, Theme.LIGHT), stop);
      double legendTop = slide.height() - 60;
      boolean drawsLoss =
          slide.marks(Mark.Cross.class).stream().anyMatch(cross -> cross.centre().y() < legendTop);
      boolean explainsLoss =
          slide.marks(Mark.Words.class).stream()
              .anyMatch(words -> words.left().y() > legendTop && words.text().contains("lost"));
      assertThat(explainsLoss).as("stop %d", stop).isEqualTo(drawsLoss);
      seen.add(drawsLoss);
    }
    assertThat(seen).containsExactlyInAnyOrder(true, false);
  }

  private static boolean begins(Mark.Path way, Box sign) {
    Point start = way.points().getFirst();
    return sign.isCutBy(start, start);
  }

  private static boolean touches(Mark.Path way, Box sign) {
    return IntStream.range(1, way.points().size())
        .anyMatch(i -> sign.isCutBy(way.points().get(i - 1), way.points().get(i)));
  }
}
