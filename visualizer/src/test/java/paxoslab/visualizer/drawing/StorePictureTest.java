package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.api.AppendArgs;
import paxoslab.api.AppendReply;
import paxoslab.api.KvResult;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.sample.StoreSample;
import paxoslab.visualizer.sample.TraceBuilder;

/** The diagram of a store shows its clients' operations and its servers' values. */
class StorePictureTest {
  /** How far an arrow may overlap the edge of a symbol. */
  private static final double EDGE = 1.75;

  private static final TextMeasure MEASURE =
      (text, font) -> text.length() * font.size() * (font.bold() ? 0.68 : 0.6);
  private static final Theme THEME = Theme.LIGHT;

  private static Drawing draw(Timeline run, int present) {
    DrawingOptions frame = new DrawingOptions(1400, 700, THEME, 1);
    return new Diagram(run, MEASURE).drawLanes(frame, present, Content.Run.PROOF);
  }

  private static List<String> texts(Drawing drawing) {
    return drawing.marks(Mark.Words.class).stream().map(Mark.Words::text).toList();
  }

  private static long red(Drawing drawing) {
    return drawing.marks().stream().filter(mark -> mark.ink() == THEME.violation()).count();
  }

  @Test
  void operationsAreBarsWithTheKeysValuesBelow() {
    Timeline run = new Timeline(StoreSample.healthy());
    Drawing drawing = draw(run, run.size() - 1);
    assertThat(texts(drawing))
        .contains("append(k, \"a\")", "append(k, \"b\")", "get(k)")
        .contains("key ‘k’", "\"\"", "\"a\"", "\"ab\"")
        .doesNotContain("promised", "accepted");
    assertThat(red(drawing)).isZero();
  }

  @Test
  void aValueEndsWhereALaterWriteReplacesIt() {
    Timeline run = new Timeline(StoreSample.healthy());
    int written = ObjectHistory.of(run).values().get(1).from();
    Diagram diagram = new Diagram(run, MEASURE);
    DrawingOptions frame = new DrawingOptions(1400, 700, THEME, 1);
    DiagramLayout layout = diagram.layOut(frame, written - 1, Content.Run.PROOF);

    assertThat(layout.drawing().marks(Mark.Box.class))
        .filteredOn(box -> box.ink() == THEME.panel())
        .isNotEmpty()
        .allMatch(box -> box.x() + box.width() <= layout.x(written));
  }

  @Test
  void consecutiveLostRequestsAreOneArrowWithACount() {
    TraceBuilder b = TraceBuilder.store("M02", "Lost", 2, 1);
    int cause = b.asks(2, "append", 0, "k", "a");
    for (int server : new int[] {0, 1, 0}) {
      int lost = b.send(2, server, new AppendArgs("k", "a", "c0", 1), cause);
      b.drop(lost, TraceEvent.Why.LOSS);
      cause = b.after(500_000).timeout(lost);
    }
    int heard = b.deliver(b.send(2, 1, new AppendArgs("k", "a", "c0", 1), cause));
    int told = b.deliverReply(b.reply(heard, new AppendReply(KvResult.DONE)));
    b.completes(2, "append", 0, null, told);
    Timeline run = new Timeline(b.build());
    Diagram diagram = new Diagram(run, MEASURE);
    int last = run.size() - 1;
    Content near = new Content.Excerpt(EventSelection.of(run).focusedOn(List.of(last)));
    DrawingOptions frame = new DrawingOptions(1400, 700, THEME, 1);
    assertThat(texts(diagram.drawLanes(frame, last, near)))
        .contains("3 requests lost")
        .noneMatch(text -> text.endsWith(", lost"));
    assertThat(texts(draw(run, last))).contains("to s0, lost", "to s1, lost");
  }

  @Test
  void aDiagramWithoutEventsStillShowsTheKey() {
    Timeline run = new Timeline(StoreSample.healthy());
    DrawingOptions frame = new DrawingOptions(1280, 500, THEME, 1.5);
    Content none = new Content.Lecture(new BitSet(), Set.of(), null, true, false);
    assertThat(texts(new Diagram(run, MEASURE).layOutSlide(frame, 0, none, true, null).drawing()))
        .contains("key ‘k’");
  }

  @Test
  void thePlayheadMarksADrawnStepEvenIfItsLastEventIsOmitted() {
    Timeline run = new Timeline(StoreSample.healthy());
    int last = run.lastOfStep(Operations.of(run).all().getFirst().call());
    BitSet kept = new BitSet();
    kept.set(0, run.size());
    List<Mark.Box> whole = now(run, last, kept);
    kept.clear(last);
    assertThat(now(run, last, kept)).hasSize(1).isEqualTo(whole);
  }

  private static List<Mark.Box> now(Timeline run, int present, BitSet kept) {
    DrawingOptions frame = new DrawingOptions(1400, 700, THEME, 1);
    Content content = new Content.Excerpt(kept);
    return new Diagram(run, MEASURE)
        .drawLanes(frame, present, content).marks(Mark.Box.class).stream()
            .filter(box -> box.ink() == THEME.now() && box.height() > 400)
            .toList();
  }

  @Test
  void aReadThatIsWrongPointsBackToTheValueThatItRead() {
    Timeline run = new Timeline(StoreSample.threeClients());
    Drawing drawing = draw(run, run.size() - 1);
    Mark.Words held =
        drawing.marks(Mark.Words.class).stream()
            .filter(words -> words.text().equals("\"ab\"") && words.font().size() == 18)
            .findFirst()
            .orElseThrow();
    Mark.Area head =
        drawing.marks(Mark.Area.class).stream()
            .filter(mark -> mark.ink() == THEME.violation())
            .max(Comparator.comparing(mark -> mark.points().getFirst().y()))
            .orElseThrow();
    assertThat(head.points().getFirst().x()).isGreaterThan(held.left().x());
    assertThat(texts(drawing)).contains("c1's result equals this stale value");
    assertThat(texts(draw(run, Operations.of(run).all().get(5).call())))
        .as("not known yet")
        .noneMatch(text -> text.startsWith("c1's result"));
  }

  @Test
  void noArrowCrossesAnotherServersSymbol() throws IOException {
    Path file = ProjectRoot.ofProcess().resolve("docs/gallery/13-race.jsonl");
    Timeline run = new Timeline(TraceFile.open(file).trace());
    LectureStops stops = LectureStops.of(Figure.diagramNotes(file), run);
    for (int width = 900; width <= 1800; width += 50) {
      DrawingOptions frame = new DrawingOptions(width, 700, THEME, 1);
      Drawing drawing =
          new LectureDiagrams(new Diagram(run, MEASURE), run, stops)
              .draw(frame, stops.notes().lastKey());
      List<Mark.Disc> heard =
          drawing.marks(Mark.Disc.class).stream().filter(disc -> disc.radius() == 4).toList();
      assertThat(heard).isNotEmpty();
      assertThat(drawing.marks(Mark.Path.class))
          .as("%d pixels wide", width)
          .filteredOn(path -> path.points().size() == 2)
          .noneMatch(path -> heard.stream().anyMatch(disc -> isCrossed(disc.centre(), path)));
      List<Box> starts =
          drawing.marks(Mark.Box.class).stream()
              .filter(box -> Math.abs(box.width() - 12) < 0.1 && box.ink() == THEME.text())
              .map(box -> new Box(box.x(), box.y(), 12, 12).grown(-EDGE))
              .toList();
      assertThat(starts).as("three starts and their legend entry").hasSize(4);
      assertThat(drawing.marks(Mark.Path.class))
          .as("%d pixels wide", width)
          .noneMatch(path -> starts.stream().anyMatch(start -> isCut(start, path.points())));
    }
  }

  private static boolean isCut(Box sign, List<Point> line) {
    return IntStream.range(1, line.size())
        .anyMatch(i -> sign.isCutBy(line.get(i - 1), line.get(i)));
  }

  private static boolean isCrossed(Point sign, Mark.Path line) {
    Point from = line.points().get(0);
    Point to = line.points().get(1);
    double share = (sign.y() - from.y()) / (to.y() - from.y());
    return share > 0.1
        && share < 0.9
        && Math.abs(from.x() + share * (to.x() - from.x()) - sign.x()) < 4;
  }

  @Test
  void anOperationThatTookEffectTwiceIsTiedToBothInstances() {
    Timeline run = new Timeline(StoreSample.twice());
    Drawing drawing = draw(run, run.size() - 1);
    assertThat(texts(drawing)).contains("c0 should have read this");
    assertThat(
            texts(
                new Diagram(run, MEASURE)
                    .drawLanes(
                        new DrawingOptions(1400, 700, THEME, 1),
                        run.size() - 1,
                        FailureDiagrams.story(run))))
        .contains("opId 1", "opId 2");
    assertThat(drawing.marks(Mark.Line.class))
        .filteredOn(line -> line.ink() == THEME.violation())
        .filteredOn(line -> line.from().x() == line.to().x() && line.to().y() < line.from().y())
        .hasSize(2);
  }

  private static Drawing lastStop(String name) throws IOException {
    Path file = ProjectRoot.ofProcess().resolve("docs/gallery").resolve(name + ".jsonl");
    Timeline run = new Timeline(TraceFile.open(file).trace());
    LectureStops stops = LectureStops.of(Notes.of(file), run);
    DrawingOptions frame = new DrawingOptions(1600, 700, THEME, 1);
    return new LectureDiagrams(new Diagram(run, MEASURE), run, stops)
        .draw(frame, stops.notes().lastKey());
  }

  @Test
  void aWaitingClientsOperationIsDrawnWithItsInterimReplies() throws IOException {
    Drawing drawing = lastStop("15-minority");
    assertThat(texts(drawing)).contains("reply: retry", "c0: no reply from s1");
    assertThat(drawing.marks(Mark.Cross.class)).as("lost at the cut, and in the legend").hasSize(3);
  }

  @Test
  void aRequestThatIsRepeatedHasItsNumber() throws IOException {
    assertThat(texts(lastStop("14-another-server")))
        .contains("opId 1", "opId 1 is already chosen", "opId 2");
    assertThat(texts(lastStop("15-minority"))).noneMatch(text -> text.startsWith("opId"));
  }

  @Test
  void manyClientsHaveThinLanesAndNamesThatDoNotOverlap() {
    TraceBuilder b = TraceBuilder.store("", "", 3, 20);
    for (int client = 3; client < 23; client++) {
      b.asks(client, "get", 0, "k", null);
    }
    DrawingOptions frame = new DrawingOptions(2400, 372, Theme.DARK, 1);
    Drawing drawing =
        new Diagram(new Timeline(b.build()), MEASURE).drawLanes(frame, 0, Content.Run.PROOF);
    List<Mark.Words> names =
        drawing.marks(Mark.Words.class).stream()
            .filter(words -> words.text().matches("[sc]\\d+"))
            .toList();
    assertThat(names).hasSizeGreaterThan(10).first().extracting(Mark.Words::text).isEqualTo("s0");
    for (int i = 1; i < names.size(); i++) {
      double above = names.get(i - 1).left().y();
      assertThat(names.get(i).left().y() - above).isGreaterThanOrEqualTo(14);
    }
    assertThat(
            drawing.marks(Mark.Line.class).stream()
                .filter(line -> line.width() == 1 && line.ink() == Theme.DARK.lane()))
        .hasSizeGreaterThan(10);
  }
}
