package paxoslab.visualizer.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.cli.common.LabContents;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.image.SvgPainter;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.NodeState.Cell;
import paxoslab.visualizer.playback.protocol.Protocol;

/** Each slide on the ring shows what it says. {@code DiagramsMatchTracesTest} checks the others. */
@Tag("slow")
class RingSlideTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 450, Theme.DARK, 1);
  private static final DrawingOptions PHONE = new DrawingOptions(358, 400, Theme.LIGHT, 1);
  private static final TextMeasure MEASURE = ImagePainter.measure().remembering();

  static Stream<Path> lectures() {
    return LabContents.all(ROOT).stream().flatMap(lab -> lab.galleryTraces(ROOT).stream());
  }

  private static Timeline open(Path file) throws IOException {
    Labs.tryLoad(TraceFile.header(file).lab(), ROOT);
    return new Timeline(TraceFile.open(file).trace(), Notes.of(file));
  }

  /** Joins a circle's state, whose larger number is centred below its word. */
  private static List<String> words(Drawing drawing) {
    List<String> words = new ArrayList<>();
    Mark.Words above = null;
    for (Mark.Words word : drawing.marks(Mark.Words.class)) {
      boolean continues =
          above != null
              && above.text().matches("promised|ballot|term")
              && word.text().matches("[\\d?]+( in #\\d+)?")
              && word.left().y() > above.left().y() + above.font().size();
      if (continues) {
        words.addAll(
            List.of((words.remove(words.size() - 1) + " " + word.text()).split(" (?=in )", -1)));
      } else {
        words.add(word.text());
      }
      above = word;
    }
    return words;
  }

  private static List<String> words(String lecture, int event, boolean waits) throws IOException {
    return words(slide(lecture, event, waits).draw(FRAME, MEASURE));
  }

  private static RingSlide slide(String lecture, int event, boolean waits) throws IOException {
    Timeline run = open(ROOT.resolve(lecture + ".jsonl"));
    return new RingSlide(run, LectureStops.of(run), event, waits);
  }

  @ParameterizedTest
  @MethodSource("lectures")
  void eachStopShowsTheStateOfItsEventAndLabelsItsMessages(Path file) throws IOException {
    Timeline run = open(file);
    LectureStops stops = LectureStops.of(run);
    int before = -1;
    for (Map.Entry<Integer, Note> stop : stops.notes().entrySet()) {
      Note note = stop.getValue();
      if (stops.view(stop.getKey()) != Note.View.CLUSTER) {
        continue;
      }
      for (boolean waits : note.ask().isEmpty() ? List.of(false) : List.of(true, false)) {
        String name = "%s, event %d".formatted(file, stop.getKey());
        int shown = LectureStops.lastShownIndex(note, stop.getKey(), waits, run);
        RingSlide slide = new RingSlide(run, stops, stop.getKey(), waits);
        List<String> drawn = words(slide.draw(FRAME, MEASURE));

        assertThat(shown).as("%s: the run goes back", name).isGreaterThanOrEqualTo(before);
        assertShowsState(drawn, run, shown, name);
        assertThat(drawn).as(name).noneMatch(text -> text.endsWith("…"));
        // The website's letters are wider, and a slide keeps its first layout of each size.
        RingSlide onSite = new RingSlide(run, stops, stop.getKey(), waits);
        assertThat(words(onSite.draw(FRAME, SvgPainter.measure())))
            .as(name)
            .noneMatch(text -> text.endsWith("…"));
        for (int mark : waits ? List.<Integer>of() : LectureStops.markedEvents(note, run)) {
          assertLabels(drawn, run, mark, name);
        }
        assertFitsAPhone(slide, name, MEASURE);
        assertFitsAPhone(onSite, name, SvgPainter.measure());
        assertThat(slide.secondsFrom(before)).isLessThanOrEqualTo(4);
        before = shown;
      }
    }
  }

  @Test
  void theLabelOfALinksUpperArrowIsOnTop() throws IOException {
    // An arrow lies right of its link, so the one from s1 on the right to s2 is the upper one.
    assertThat(
            slide("labs/raft/gallery/06-repair", 100, false)
                .draw(FRAME, MEASURE)
                .marks(Mark.Words.class)
                .stream()
                .filter(words -> words.text().contains(" sent: "))
                .sorted(Comparator.comparing(words -> words.left().y()))
                .map(words -> words.text().substring(0, 2)))
        .containsExactly("s1", "s2");
  }

  private static void assertFitsAPhone(RingSlide slide, String name, TextMeasure measure) {
    List<Box> boxes = new ArrayList<>();
    for (Mark.Words words : slide.draw(PHONE, measure).marks(Mark.Words.class)) {
      String description = name + ": " + words.text();
      double size = words.font().size();
      Box box =
          new Box(
              words.left().x(),
              words.left().y() - 0.75 * size,
              measure.width(words.text(), words.font()),
              0.9 * size);
      assertThat(size).as(description).isGreaterThanOrEqualTo(11);
      assertThat(words.text()).as(description).doesNotEndWith("…");
      assertThat(box.x()).as(description).isBetween(0.0, PHONE.width() - box.width());
      assertThat(box.y()).as(description).isBetween(0.0, PHONE.height() - box.height());
      assertThat(boxes).as(description).noneMatch(box::overlaps);
      boxes.add(box);
    }
  }

  /** Counts the texts, so that the picture of another event doesn't pass. */
  private static void assertShowsState(List<String> drawn, Timeline run, int index, String name) {
    List<String> expected = state(run, index);
    List<Majority> chosen =
        Majority.findAll(run).stream()
            .filter(majority -> majority.choosesValue() && majority.index() <= index)
            .toList();
    if (chosen.size() == 2 && chosen.get(0).position() == chosen.get(1).position()) {
      // The table adds the overwritten votes of two conflicting majorities.
      for (Majority majority : chosen) {
        majority.members().stream()
            .map(lane -> Protocol.of(run).node(index, lane).log().get(majority.position()).text())
            .filter(text -> !text.equals(majority.value()))
            .forEach(_ -> expected.add(majority.value()));
      }
    }
    for (int other : List.of(0, index, run.size() - 1)) {
      for (String text : state(run, other)) {
        assertThat(Collections.frequency(drawn, text))
            .as("%s: %s", name, text)
            .isEqualTo(Collections.frequency(expected, text));
      }
    }
  }

  private static List<String> state(Timeline run, int index) {
    List<String> texts = new ArrayList<>();
    for (int lane : run.peerLanes()) {
      NodeState node = Protocol.of(run).node(index, lane);
      texts.add(node.down() ? "crashed" : node.state());
      node.log().forEach(cell -> texts.add(cell.equals(Cell.UNKNOWN) ? "unknown" : cell.text()));
    }
    texts.removeIf(String::isEmpty);
    return texts;
  }

  private static void assertLabels(List<String> drawn, Timeline run, int mark, String name) {
    for (Arrow arrow :
        Stream.concat(run.arrows().leaving(mark), run.arrows().ending(mark)).toList()) {
      MessageLabel label = MessageLabel.of(arrow, run);
      assertThat(drawn)
          .as("%s: the message of event %d", name, mark)
          .anyMatch(text -> text.contains(label.text()) || text.contains(label.brief()));
    }
  }

  @Test
  void ofTwoRepliesOnlyTheOneThatHasArrivedIsDrawnAsPast() throws IOException {
    assertThat(words("docs/gallery/01-one-proposer", 23, true))
        .containsOnlyOnce("p1 sent: promise 3", "promise 3");
  }

  @Test
  void aRestartedPeersPromiseIsUnknownInsteadOfAbsent() throws IOException {
    assertThat(words("docs/gallery/17-all-crash", 76, true)).contains("promised ?");
  }

  @Test
  void aMajorityOfPromisesAppearsOnceTheProposerHasThem() throws IOException {
    assertThat(words("docs/gallery/01-one-proposer", 15, false))
        .doesNotContain("A majority has promised");
    assertThat(words("docs/gallery/01-one-proposer", 23, false))
        .contains("A majority has promised", "p0, p1: ballot 3");
  }

  @Test
  void theQuestionWhetherAValueIsChosenHidesTheMajority() throws IOException {
    assertThat(words("docs/gallery/01-one-proposer", 32, true))
        .noneMatch(text -> text.contains("is chosen"));
    assertThat(words("docs/gallery/01-one-proposer", 32, false))
        .contains("\"x\" is chosen", "p0, p1 accepted it at ballot 3");
  }

  @Test
  void openQuestionHidesTheMajorityFromTheTextDescription() throws IOException {
    assertThat(slide("docs/gallery/01-one-proposer", 32, true).description())
        .contains("Server p1: promised 3; x accepted, ballot 3")
        .doesNotContain("chosen");
    assertThat(slide("docs/gallery/01-one-proposer", 32, false).description())
        .contains("\"x\" is chosen");
  }

  @Test
  void drawnMessageListsItsFields() throws IOException {
    assertThat(slide("docs/gallery/01-one-proposer", 29, false).messages(FRAME, MEASURE))
        .filteredOn(message -> message.title().equals("accept 3 \"x\" from p0 to p1"))
        .flatMap(ClickableMessage::fields)
        .contains(new ClickableMessage.Field("n", "3"), new ClickableMessage.Field("v", "\"x\""));
  }

  @Test
  void onlyARunWithSeveralInstancesNamesThem() throws IOException {
    assertThat(words("docs/gallery/01-one-proposer", 32, false))
        .noneMatch(text -> text.contains("instance"));
    assertThat(words("docs/gallery/11-out-of-order", 42, false))
        .containsSequence("p1", "promised 4", "in #0")
        .contains("\"last\" is chosen in instance 2");
  }

  @Test
  void theTableShowsBothMajoritiesAndAnOldPromiseIsPast() throws IOException {
    List<String> drawn = words("docs/gallery/03-why-promises", 62, false);
    assertThat(drawn)
        .filteredOn(text -> text.matches("v\\d"))
        .containsExactly("v0", "v1", "v1", "v0");
    assertThat(drawn).contains("p0 sent: promise 4");
  }

  @Test
  void aSyncThatACrashWillCutShortIsShown() throws IOException {
    assertThat(words("docs/gallery/18-early-reply", 43, false))
        .containsSequence("p1", "promised 3", "syncing");
  }

  @Test
  void openQuestionHidesTheMajorityInTheClusterView() throws IOException {
    Timeline run = open(ROOT.resolve("docs/gallery/01-one-proposer.jsonl"));
    PlaybackMoment now = RunAnimation.of(run).atEvent(32);
    ClusterDrawing cluster = new ClusterDrawing(run, now, FRAME, MEASURE);
    ClusterDrawing.Overlay plain = ClusterDrawing.Overlay.of(null);

    assertThat(words(cluster.draw(plain))).anyMatch(text -> text.contains("is chosen"));
    cluster.keepQuestionOpen();
    assertThat(words(cluster.draw(plain))).noneMatch(text -> text.contains("is chosen"));
  }

  @Test
  void protocolsSimplerThanPaxosShowNoBallot() throws IOException {
    assertThat(words("docs/gallery/00b-majority", 61, true))
        .contains("accept \"y\"", "p0, p1, p2 accepted it")
        .noneMatch(text -> text.contains("ballot") || text.contains("promised"));
  }

  @Test
  void theSlideAboutTwoMajoritiesDrawsBoth() throws IOException {
    Timeline run = open(ROOT.resolve("docs/gallery/00b-majority.jsonl"));
    LectureStops stops = LectureStops.of(run);
    int beforeLast = stops.notes().lowerKey(stops.notes().lastKey());

    assertThat(words(new RingSlide(run, stops, beforeLast, false).draw(FRAME, MEASURE)))
        .contains("p0, p1, p2 accepted it", "A majority has replied", "p2, p3, p4");
  }

  @ParameterizedTest
  @MethodSource("lectures")
  void aClosingSlideThatCitesNothingShowsNoMessage(Path file) throws IOException {
    Timeline run = open(file);
    LectureStops stops = LectureStops.of(run);
    Map.Entry<Integer, Note> last = stops.notes().lastEntry();
    if (last.getValue().marks().isEmpty() && stops.view(last.getKey()) == Note.View.CLUSTER) {
      assertThat(new RingSlide(run, stops, last.getKey(), false).messages(FRAME, MEASURE))
          .isEmpty();
    }
  }

  @Test
  void theClusterViewDropsAMajorityOnceTheNextInstanceBegins() throws IOException {
    Timeline run = open(ROOT.resolve("docs/gallery/11-out-of-order.jsonl"));
    int choice = Votes.of(run).choices(2).firstKey();

    assertThat(clusterWords(run, choice)).contains("\"last\" is chosen in instance 2");
    assertThat(clusterWords(run, 42)).doesNotContain("\"last\" is chosen in instance 2");
  }

  private static List<String> clusterWords(Timeline run, int index) {
    return words(
        new ClusterDrawing(run, RunAnimation.of(run).atEvent(index), FRAME, MEASURE)
            .draw(ClusterDrawing.Overlay.of(null)));
  }

  @Test
  void aCrashedServerIsNotDashedLikeAMessageInFlight() throws IOException {
    Timeline run = open(ROOT.resolve("docs/gallery/00a-one-server.jsonl"));
    Drawing drawing =
        new RingSlide(run, LectureStops.of(run), run.killedAt(0), false).draw(FRAME, MEASURE);
    assertThat(words(drawing)).contains("crashed");
    assertThat(drawing.marks(Mark.Path.class)).noneMatch(path -> path.dash() > 0);
  }
}
