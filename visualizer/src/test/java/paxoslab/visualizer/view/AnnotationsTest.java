package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.config.ProjectRoot;
import paxoslab.visualizer.cluster.ClusterDrawing;
import paxoslab.visualizer.cluster.PlaybackMoment;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;

/** A lecturer writes notes on the pictures of a run that has no lecture. */
@Tag("slow")
class AnnotationsTest {
  private static final Path RESOURCES =
      ProjectRoot.ofProcess().resolve("visualizer/src/test/resources");
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 560, Theme.DARK, 1);
  private static final String CAPTION = "Watch the rivals";

  @TempDir private Path directory;
  private Path file;
  private LabPane pane;

  private void open(String resource) throws Exception {
    file = Files.copy(RESOURCES.resolve(resource + ".jsonl.gz"), directory.resolve("run.jsonl.gz"));
    reopen();
  }

  private void reopen() throws Exception {
    Toolkit.inWindow(
        directory,
        window -> {
          pane = window;
          pane.open(file);
        });
    Toolkit.await(pane, () -> file.equals(pane.file));
  }

  private void press(String keys) throws Exception {
    for (String key : keys.split(" ", -1)) {
      Toolkit.onScreen(() -> Toolkit.press(pane, KeyCode.valueOf(key)));
      Toolkit.await(pane, () -> pane.cluster.runner.currentJob.isDone());
    }
  }

  private void write(String text, String question, String answer) throws Exception {
    Toolkit.onScreen(() -> {
      Toolkit.pressWithControl(pane, KeyCode.N);
      assertThat(pane.notes.isVisible()).isTrue();
      Map.of("#note", text, "#ask", question, "#answer", answer)
          .forEach((id, words) -> ((TextField) pane.lookup(id)).setText(words));
      Toolkit.press(pane.lookup("#note"), KeyCode.ENTER);
    });
  }

  private List<Step> slides() {
    Steps steps = pane.player.cursor().steps();
    return IntStream.range(0, steps.size()).mapToObj(steps::get).toList();
  }

  private List<String> sentences() {
    return slides().stream().map(slide -> slide.text().sentence()).toList();
  }

  /** Opens the run again, and goes to the slide with a sentence. */
  private void present(String sentence) throws Exception {
    reopen();
    Toolkit.onScreen(() -> pane.player.goToStep(sentences().indexOf(sentence)));
  }

  private Drawing picture() throws Exception {
    CompletableFuture<Drawing> drawn = new CompletableFuture<>();
    Toolkit.onScreen(() -> drawn.complete(pane.screens.slide.draw(FRAME)));
    return drawn.join();
  }

  @ParameterizedTest
  @CsvSource({
    "rivals, RIGHT RIGHT, 0",
    "rivals, RIGHT RIGHT E RIGHT, 1",
    "steps/B20-1, END, 0",
    "steps/B16, HOME RIGHT, 0",
    "steps/B04-passing, RIGHT RIGHT, 0",
    "steps/B04-passing, RIGHT RIGHT E RIGHT, 1"
  })
  void aNoteKeepsItsPictureAndTheOtherSlides(String run, String keys, int addedSlides)
      throws Exception {
    open(run);
    int slidesBefore = slides().size();
    press(keys);
    Drawing before = picture();

    write(CAPTION, "", "");

    assertThat(picture()).isEqualTo(before);
    present(CAPTION);
    assertThat(picture()).isEqualTo(before);
    assertThat(slides()).hasSize(slidesBefore + addedSlides);
  }

  @ParameterizedTest
  @CsvSource({"rivals", "steps/B04-passing"})
  void aQuestionShowsThePictureBeforeItsAnswers(String run) throws Exception {
    open(run);
    press("RIGHT");
    Drawing earlier = picture();
    press("RIGHT");
    Drawing answer = picture();

    write("", "Who wins?", "The higher ballot");

    present("Who wins?");
    assertThat(picture()).isEqualTo(earlier).isNotEqualTo(answer);
    press("RIGHT");
    assertThat(pane.player.cursor().current().text().sentence()).isEqualTo("The higher ballot");
    assertThat(picture()).isEqualTo(answer);
  }

  @Test
  void aNoteOnTheRingKeepsTheRingAndItsMessages() throws Exception {
    open("rivals");
    press("RIGHT RIGHT K");
    List<Arrow> messages =
        ClusterDrawing.messagesOf(
            pane.cluster.player().currentStep().orElseThrow(), pane.run().timeline());
    PlaybackMoment moment = pane.cluster.player().now();

    write(CAPTION, "", "");

    present(CAPTION);
    Step slide = pane.player.cursor().current();
    assertThat(((Content.Ring) slide.diagram()).micros()).isCloseTo(moment.micros(), within(1.0));
    assertThat(ClusterDrawing.messagesOf(slide, pane.run().timeline()))
        .isNotEmpty()
        .isEqualTo(messages);
  }

  @Test
  void aFewNotesOfTheFirstVersionAnnotateTheirSteps() throws Exception {
    open("rivals");
    int slidesBefore = slides().size();
    press("RIGHT RIGHT");
    Drawing before = picture();
    Files.copy(
        RESOURCES.resolve("diagram-notes/rivals.jsonl.notes.json"),
        directory.resolve("run.jsonl.gz.notes.json"));

    present("Two rivals: p0 has ballot 5, p2 has ballot 7");

    assertThat(picture()).isEqualTo(before);
    assertThat(slides()).hasSize(slidesBefore);
  }

  @ParameterizedTest
  @CsvSource({"rivals", "steps/B04-passing"})
  void thePdfAndThePageHaveTheSlidesOfTheWindow(String run) throws Exception {
    open(run);
    write(CAPTION, "", "");
    press("RIGHT RIGHT");
    write("", "Who wins?", "The higher ballot");
    Path pdf = directory.resolve("talk.pdf");
    Path page = directory.resolve("talk.html");

    for (Path target : List.of(pdf, page)) {
      Toolkit.onScreen(() -> pane.controls.files().export(target, /* violationPage= */ false));
      Toolkit.await(pane, () -> Files.exists(target));
    }

    assertThat(Files.readString(page)).contains(CAPTION, "Who wins?", "The higher ballot");
    try (PDDocument document = Loader.loadPDF(pdf.toFile())) {
      assertThat(document.getNumberOfPages()).isEqualTo(slides().size());
      String text = new PDFTextStripper().getText(document).replaceAll("\\s+", " ");
      assertThat(text).containsSubsequence(sentences());
    }
  }
}
