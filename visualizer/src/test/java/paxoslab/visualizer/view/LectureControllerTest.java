package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.visualizer.view.Toolkit.whatIf;
import static paxoslab.visualizer.view.widgets.MoveDirection.BACKWARDS;
import static paxoslab.visualizer.view.widgets.MoveDirection.FORWARDS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.child.SandboxPolicy;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.cluster.ClickableMessage;
import paxoslab.visualizer.cluster.RingSlide;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.gallery.GalleryRuns;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.view.whatif.WhatIfProbe;
import paxoslab.visualizer.view.widgets.CanvasPainter;
import paxoslab.visualizer.view.widgets.CanvasView;
import paxoslab.visualizer.view.widgets.MoveDirection;

/** Tests stepping through a lecture's slides, and answering its questions. */
@Tag("slow")
class LectureControllerTest {
  @TempDir Path directory;

  private void inWindow(Path trace, Toolkit.WindowSteps steps) throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          pane.open(trace);
          Toolkit.layout(pane);
          steps.with(pane);
        });
  }

  /** A copy of a lecture whose slides show the diagram, with notes for that view if we have any. */
  private Path onDiagram(String name) throws IOException {
    String notes = name + ".jsonl.notes.json";
    Path own = Path.of("src/test/resources/diagram-notes", notes);
    Path source = Files.exists(own) ? own : Toolkit.GALLERY.resolve(notes);
    Files.writeString(
        directory.resolve(notes), Files.readString(source).replace("\"cluster\"", "\"diagram\""));
    return Files.copy(Toolkit.GALLERY.resolve(name + ".jsonl"), directory.resolve(name + ".jsonl"));
  }

  private static void press(LabPane pane, KeyCode code, String text) {
    Event.fireEvent(
        pane.getCenter(),
        new KeyEvent(KeyEvent.KEY_PRESSED, "", text, code, false, false, false, false));
  }

  private static String told(LabPane pane) {
    Toolkit.layout(pane);
    Node slide = pane.screen();
    return Stream.concat(slide.lookupAll(".words").stream(), slide.lookupAll(".text").stream())
        .map(text -> ((Text) text).getText())
        .collect(Collectors.joining("\n"));
  }

  private static int event(LabPane pane) {
    return pane.run().playhead().event().orElseThrow().id();
  }

  @Test
  void errorsInTheNotesDoNotCoverTheRun() throws Exception {
    Path trace = directory.resolve("noted.jsonl");
    TraceWriter.write(trace, Samples.brokenPromise());
    Files.writeString(
        directory.resolve("noted.jsonl.notes.json"),
        "{\"notes\": [" + "{\"evnt\": 1},\n".repeat(9) + "]}");
    inWindow(
        trace,
        pane ->
            assertThat(pane.notice.label.getText())
                .contains("did you mean event?")
                .hasLineCount(3));
  }

  private static String sentence(LabPane pane) {
    return pane.lookup(".slide .sentence").getParent().getChildrenUnmodifiable().stream()
        .map(part -> ((Text) part).getText())
        .collect(Collectors.joining())
        .replace('\u00a0', ' ');
  }

  private static String asShown(String text) {
    return Slide.of(text).sentence();
  }

  /** Goes to the lecture's first question. */
  static Note toQuestion(LabPane pane) {
    pane.player.goTo(questions(pane).findFirst().orElseThrow());
    return pane.lecture.currentNote();
  }

  private static Stream<Integer> questions(LabPane pane) {
    Map<Integer, Note> notes = pane.lecture.stops.notes();
    return notes.keySet().stream().filter(stop -> !notes.get(stop).ask().isEmpty());
  }

  @ParameterizedTest
  @ValueSource(strings = {"RIGHT", "PAGE_DOWN", "button"})
  void forwardShowsEverySlideAndAnswerAndThenTheNextLecture(String control) throws Exception {
    inWindow(
        Toolkit.GALLERY.resolve("05-duel.jsonl"),
        pane -> {
          Button button = (Button) ((Pane) pane.lookup(".slide-controls")).getChildren().get(2);
          Runnable forward =
              control.equals("button")
                  ? button::fire
                  : () -> press(pane, KeyCode.valueOf(control), "");
          Path next = pane.lecture.adjacent(MoveDirection.FORWARDS).orElseThrow();
          for (Note note : pane.lecture.stops.notes().values()) {
            if (!note.ask().isEmpty()) {
              assertThat(sentence(pane)).isEqualTo(asShown(note.ask()));
              List<String> reasons = note.why().stream().filter(why -> !why.isEmpty()).toList();
              assertThat(reasons).noneMatch(told(pane)::contains);
              forward.run();
              assertThat(reasons).isNotEmpty().allMatch(told(pane)::contains);
              assertThat(told(pane)).contains(note.ask());
            }
            assertThat(sentence(pane))
                .isEqualTo(asShown(note.ask().isEmpty() ? note.text() : note.answer()));
            assertThat(pane.lookupAll(".slide .choice.wrong")).as("red discs").isEmpty();
            forward.run();
          }
          assertThat(pane.file).isEqualTo(next);
        });
  }

  @Test
  void aClickOnASlidesMessageShowsItsFieldsUntilEscape() throws Exception {
    inWindow(
        Toolkit.GALLERY.resolve("05-duel.jsonl"),
        pane -> {
          toQuestion(pane);
          Toolkit.layout(pane);
          SlideView slide = pane.screens.slide;
          CanvasView canvas = (CanvasView) slide.lookup(".picture");
          Supplier<List<String>> drawn =
              () ->
                  slide.draw(canvas.frame()).marks(Mark.Words.class).stream()
                      .map(Mark.Words::text)
                      .toList();
          ClickableMessage message =
              new RingSlide(pane.run().timeline(), pane.lecture.stops, pane.index(), true)
                  .messages(canvas.frame(), CanvasPainter.measure())
                  .getFirst();
          ClickableMessage.Field field = message.fields().getFirst();

          Toolkit.mouse(
              canvas, MouseEvent.MOUSE_PRESSED, message.box().x() + 5, message.box().y() + 5);
          assertThat(drawn.get()).containsSequence(message.title(), field.name(), field.value());
          press(pane, KeyCode.ESCAPE, "");
          assertThat(drawn.get()).doesNotContain(message.title());
          assertThat(pane.screens.isPresenting()).isTrue();
        });
  }

  @Test
  void pageUpHidesAnAnswerAgain() throws Exception {
    inWindow(
        Toolkit.GALLERY.resolve("01-one-proposer.jsonl"),
        pane -> {
          while (!pane.player.cursor().current().asks()) {
            press(pane, KeyCode.PAGE_DOWN, "");
          }
          int asked = event(pane);
          String question = told(pane);
          press(pane, KeyCode.PAGE_DOWN, "");
          assertThat(told(pane)).isNotEqualTo(question);

          press(pane, KeyCode.PAGE_UP, "");
          assertThat(event(pane)).isEqualTo(asked);
          assertThat(told(pane)).isEqualTo(question);
        });
  }

  @Test
  void transitionToAStopLabelsEveryMessageInBothViews() throws Exception {
    Path onRing = Toolkit.GALLERY.resolve("02-adoption.jsonl");
    for (Path lecture : List.of(onDiagram("17-all-crash"), onRing)) {
      inWindow(
          lecture,
          pane -> {
            pane.controls.present();
            Toolkit.layout(pane);
            int from = pane.index();
            pane.player.goTo(pane.lecture.stops.notes().lastKey());
            Timeline run = pane.run().timeline();
            Transition way = pane.screens.slide.transitionFrom(from);
            Set<String> seen = new HashSet<>();
            for (double second = 0; second < way.seconds(); second += 0.2) {
              way.draw(new DrawingOptions(1280, 460, Theme.DARK, 1.5), second)
                  .marks(Mark.Words.class)
                  .forEach(words -> seen.add(words.text()));
            }

            assertThat(way instanceof Transition.OfCluster).isEqualTo(lecture.equals(onRing));
            assertThat(
                    run.arrows().stream()
                        .filter(arrow ->
                            arrow.start() > from && arrow.end() <= pane.index() && arrow.isHeard())
                        .filter(arrow ->
                            !arrow.loopback() && Protocol.of(run).phase(arrow) == Phase.ACCEPT)
                        .map(arrow -> MessageLabel.of(arrow, run).text()))
                .isNotEmpty()
                .isSubsetOf(seen);
          });
    }
  }

  @Test
  void questionIsShownDuringItsAnimationAndAnsweringStartsTheNext() throws Exception {
    inWindow(
        Toolkit.GALLERY.resolve("00a-one-server.jsonl"),
        pane -> {
          Stage stage = Toolkit.newStage();
          stage.setScene(Toolkit.ownScene(pane));
          stage.show();
          Note question = toQuestion(pane);
          press(pane, KeyCode.PAGE_UP, "");

          press(pane, KeyCode.PAGE_DOWN, "");
          assertThat(told(pane)).contains(question.ask());

          press(pane, KeyCode.DIGIT2, "2");
          assertThat(sentence(pane)).isEqualTo(asShown(question.answer()));
          assertThat(pane.screens.slide.finishAnimation())
              .as("the rejection is on its way")
              .isTrue();
          stage.hide();
        });
  }

  @Test
  void choicesDontMoveWhenAShorterAnswerFollowsTheQuestion() throws Exception {
    inWindow(
        Toolkit.GALLERY.resolve("05-duel.jsonl"),
        pane -> {
          toQuestion(pane);
          double asked = topOfChoices(pane);
          press(pane, KeyCode.PAGE_DOWN, "");
          assertThat(topOfChoices(pane)).isPositive().isEqualTo(asked);
        });
  }

  @Test
  void slideWithTheWholeAlgorithmLeavesHalfTheWindowForTheDiagram() throws Exception {
    inWindow(
        Toolkit.GALLERY.resolve("12b-whole-algorithm.jsonl"),
        pane -> {
          press(pane, KeyCode.END, "");
          press(pane, KeyCode.PAGE_UP, "");
          Toolkit.layout(pane);
          assertThat(pane.lecture.currentNote().choices()).hasSizeGreaterThan(3);
          assertThat(pane.screens.slide.lookup(".picture").getLayoutBounds().getHeight())
              .isGreaterThan(pane.getHeight() / 2);
        });
  }

  private static double topOfChoices(LabPane pane) {
    Toolkit.layout(pane);
    return pane.lookup(".slide .choices").localToScene(0, 0).getY();
  }

  @Test
  void playbackStopsAtAQuestionUntilItIsAnswered() throws Exception {
    inWindow(
        Toolkit.GALLERY.resolve("05-duel.jsonl"),
        pane -> {
          Note question = toQuestion(pane);
          pane.player.step(BACKWARDS);
          press(pane, KeyCode.SPACE, " ");
          pane.player.tick();
          assertThat(pane.lecture.currentNote()).isEqualTo(question);
          assertThat(pane.player.isPlaying()).isFalse();
          press(pane, KeyCode.DIGIT1, "1");
          assertThat(told(pane)).contains(asShown(question.answer()));
        });
  }

  @Test
  void lectureOpensAsSlidesAndTheNextRunInTheDeskView() throws Exception {
    Path trace = directory.resolve("mine.jsonl");
    TraceWriter.write(trace, Samples.healthy());
    inWindow(
        Toolkit.GALLERY.resolve("03-why-promises.jsonl"),
        pane -> {
          assertThat(pane.screens.isPresenting()).isTrue();
          pane.open(trace);
          assertThat(pane.screens.isPresenting()).isFalse();
          pane.open(Toolkit.GALLERY.resolve("03-why-promises.jsonl"));
          press(pane, KeyCode.ESCAPE, "");
          assertThat(pane.screens.isPresenting()).as("for whoever wants to see more").isFalse();
        });
  }

  @Test
  void aLectureOpensAtItsFirstStopUnlessAnotherEventIsNamed() throws Exception {
    Path broken = Toolkit.GALLERY.resolve("18-early-reply.jsonl");
    inWindow(
        broken,
        pane -> {
          assertThat(pane.index()).isEqualTo(pane.lecture.stops.notes().firstKey());
          pane.opener.open(Toolkit.GALLERY.resolve("03-why-promises.jsonl"), TraceEvent.NONE);
          assertThat(pane.index()).isEqualTo(pane.lecture.stops.notes().firstKey());
          pane.opener.open(broken, 45);
          assertThat(event(pane)).isEqualTo(45);
        });
  }

  /** The labels in the diagram's lanes, with their positions. */
  private static Map<String, Point> words(LabPane pane) {
    DrawingOptions frame = new DrawingOptions(1280, 500, Theme.DARK, 1.5);
    Map<String, Point> words = new HashMap<>();
    for (Mark mark : pane.screens.slide.draw(frame).marks()) {
      // Skip the peers' state, the legend, "?" and numbers, which all change between stops.
      if (mark instanceof Mark.Words word
          && word.left().x() > 400
          && word.left().y() < 460
          && word.text().length() > 2) {
        words.put(word.text() + Math.round(word.left().x()), word.left());
      }
    }
    return words;
  }

  @ParameterizedTest
  @ValueSource(strings = {"17-all-crash", "18-early-reply"})
  void diagramLabelsNeitherMoveNorDisappearBetweenStops(String run) throws Exception {
    inWindow(
        onDiagram(run),
        pane -> {
          Map<String, Point> before = Map.of();
          for (int stop : pane.lecture.stops.notes().keySet()) {
            pane.player.goTo(stop);
            Map<String, Point> now = words(pane);
            // Only the current step has labelled messages.
            now.keySet().removeIf(word -> word.matches("(prepare|accept|choose|has) .*"));
            assertThat(now).as("stop %d", stop).containsAllEntriesOf(before);
            before = now;
          }
          assertThat(before).hasSizeGreaterThan(5);
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"17-all-crash", "18-early-reply"})
  void slideLabelsEachPartitionWithTheIsolatedNode(String run) throws Exception {
    inWindow(
        onDiagram(run),
        pane -> {
          pane.player.goToEnd();
          assertThat(words(pane).keySet().stream().filter(word -> word.contains("is cut off")))
              .hasSameSizeAs(pane.run().timeline().cuts());
        });
  }

  @Test
  void anAnswerMarksItsEventEvenIfTheStepEndsWithOneThatIsNotDrawn() throws Exception {
    inWindow(
        onDiagram("09-forgetting"),
        pane -> {
          pane.controls.present();
          Toolkit.layout(pane);
          Note question = toQuestion(pane);
          press(pane, KeyCode.PAGE_DOWN, "");
          assertThat(told(pane)).contains(asShown(question.answer()));
          DrawingOptions frame = new DrawingOptions(1280, 500, Theme.DARK, 1.5);
          assertThat(pane.screens.slide.draw(frame).marks(Mark.Path.class))
              .anyMatch(arrow ->
                  arrow.points().size() == 2 && arrow.ink() == Theme.DARK.phase(Phase.FORGET));
        });
  }

  @Test
  void valueReadByASwapAppearsOnlyWithTheAnswer() throws Exception {
    inWindow(
        ProjectRoot.ofProcess().resolve("labs/shards/gallery/half-a-swap.jsonl"),
        pane -> {
          assertThat(words(pane).keySet()).noneMatch(word -> word.startsWith("c1 read "));
          pane.player.goTo(questions(pane).max(Integer::compare).orElseThrow());
          press(pane, KeyCode.PAGE_DOWN, "");
          assertThat(words(pane).keySet()).anyMatch(word -> word.startsWith("c1 read b = \"2\""));
          assertThat(told(pane))
              .as("without the id of its lesson")
              .contains("A swap of two keys")
              .doesNotContain("half-a-swap");
        });
  }

  @Test
  void stepsOfALongRunWithoutNotesCoverItsFirstAndLastOperations() throws Exception {
    Path trace = directory.resolve("mine.jsonl");
    Files.copy(Toolkit.GALLERY.resolve("15-minority.jsonl"), trace);
    inWindow(
        trace,
        pane -> {
          press(pane, KeyCode.F5, "");
          press(pane, KeyCode.E, "");
          List<String> seen = new ArrayList<>();
          while (pane.player.step(FORWARDS)) {
            seen.addAll(words(pane).keySet());
          }
          assertThat(seen)
              .as("its first operation to its last")
              .anyMatch(word -> word.startsWith("\"served\""))
              .anyMatch(word -> word.startsWith("get(k)"));
        });
  }

  @Test
  void whatIfWorksDuringALecture() throws Exception {
    CompletableFuture<LabPane> opened = new CompletableFuture<>();
    Toolkit.onScreen(() -> {
      Path root = ProjectRoot.ofProcess();
      LabPane pane =
          Toolkit.window(
              directory,
              Toolkit.GALLERY,
              run -> GalleryRuns.whatIf(run, null, SandboxPolicy.of(root)));
      pane.open(Toolkit.GALLERY.resolve("02-adoption.jsonl"));
      press(pane, KeyCode.W, "w");
      opened.complete(pane);
    });
    LabPane pane = opened.join();
    whatIf(pane).await();
    Toolkit.onScreen(() -> {
      assertThat(pane.screens.isPresenting()).as("large, for a class").isTrue();
      press(pane, KeyCode.W, "w");
      assertThat(pane.lecture.stops.notes()).as("it goes on").isNotEmpty();
      assertThat(pane.getScene().getFocusOwner()).isSameAs(pane.screens.slide);
    });
  }

  @Test
  void noteEditorAddsAQuestionToTheRun() throws Exception {
    Path trace = directory.resolve("mine.jsonl");
    TraceWriter.write(trace, Samples.healthy());
    inWindow(
        trace,
        pane -> {
          Toolkit.pressWithControl(pane.getCenter(), KeyCode.N);
          ((TextField) pane.lookup("#note")).setText("p0 begins.");
          ((TextField) pane.lookup("#ask")).setText("Who answers first?");
          TextField answer = (TextField) pane.lookup("#answer");
          answer.setText("p0 itself.");
          press(pane, KeyCode.RIGHT, "");
          Event.fireEvent(
              answer,
              new KeyEvent(
                  KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, false, false, false));
          press(pane, KeyCode.HOME, "");
          press(pane, KeyCode.F5, "");
          assertThat(told(pane)).contains("Who answers first?");
        });
  }

  @Test
  void recordedWhatIfsWorkWithoutCodeAndPageDownReturnsToTheLecture() throws Exception {
    LabPane[] window = new LabPane[1];
    inWindow(Toolkit.GALLERY.resolve("00b-majority.jsonl"), pane -> window[0] = pane);
    LabPane pane = window[0];
    int slide = pane.index();
    WhatIfProbe whatIf = Toolkit.whatIf(pane);
    Toolkit.onScreen(() -> press(pane, KeyCode.W, "w"));
    whatIf.awaitQueued();
    assertThat(whatIf.heading()).contains("from p0 to p1");
    Toolkit.onScreen(() -> press(pane, KeyCode.DIGIT2, "2"));
    Toolkit.await(pane, pane.branches::hasChosen);
    assertThat(whatIf.heading()).contains("\"y\" is chosen");
    Toolkit.onScreen(() -> press(pane, KeyCode.RIGHT, ""));
    whatIf.awaitQueued();
    assertThat(whatIf.heading()).contains("from p1 to p0");
    Toolkit.onScreen(() -> press(pane, KeyCode.PAGE_DOWN, ""));
    whatIf.awaitQueued();
    assertThat(pane.screen()).isSameAs(pane.screens.slide);
    assertThat(pane.index()).isEqualTo(slide);
  }
}
