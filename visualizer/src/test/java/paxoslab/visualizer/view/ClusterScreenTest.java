package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.cluster.ClusterDrawing;
import paxoslab.visualizer.cluster.live.ClusterPlayer;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.widgets.CanvasPainter;
import paxoslab.visualizer.view.widgets.CanvasView;

@Tag("slow")
class ClusterScreenTest {
  @TempDir Path directory;
  private LabPane pane;

  private void open(Map<String, String> parameters) throws Exception {
    Toolkit.inWindow(
        directory,
        opened -> {
          pane = opened;
          LabWindow.open(pane, parameters);
        });
  }

  private void press(KeyCode... keys) throws Exception {
    Toolkit.onScreen(() -> Stream.of(keys).forEach(key -> Toolkit.press(pane.screen(), key)));
  }

  @AfterEach
  void stopTheAnimation() throws Exception {
    Toolkit.onScreen(pane::showMainScreen);
  }

  @Test
  void oneKeySwitchesAFailedRunBetweenBothViewsAtTheSameEvent() throws Exception {
    Toolkit.inWindow(
        directory,
        opened -> {
          pane = opened;
          Toolkit.show(pane, Samples.brokenPromise());
          pane.player.goTo(5);
        });
    press(KeyCode.K);
    Toolkit.await(pane, pane.cluster::isShown);
    assertThat(pane.cluster.player().now().index()).isEqualTo(5);

    press(KeyCode.END);
    assertThat(pane.cluster.player().isAtViolation()).isTrue();
    press(KeyCode.K);
    assertThat(pane.showsRun()).isTrue();
    assertThat(pane.index()).isEqualTo(pane.cluster.player().now().index());
  }

  @Test
  void oneKeyTurnsASlideIntoALiveClusterAndBack() throws Exception {
    String lecture = Toolkit.GALLERY.resolve("02-adoption.jsonl").toString();
    open(Map.of("trace", lecture, "solution", "reference"));
    Toolkit.onScreen(() -> LectureControllerTest.toQuestion(pane));
    int question = pane.index();
    press(KeyCode.K);
    Toolkit.await(pane, pane.cluster::isShown);
    assertThat(pane.cluster.player().takesCommands()).isTrue();
    assertThat(pane.cluster.player().micros()).isEqualTo(pane.run().timeline().time(question));

    press(KeyCode.RIGHT, KeyCode.K);
    Toolkit.await(pane, () -> pane.screen() == pane.screens.slide);
    assertThat(pane.index()).isEqualTo(question);
    assertThat(pane.player.cursor().current().asks()).isTrue();
  }

  @Test
  void slideWithoutItsCodeOpensTheRecordingWithAPermanentCaveat() throws Exception {
    for (String name : List.of("00c-split-vote.jsonl", "00c-split-vote.jsonl.notes.json")) {
      String text = Files.readString(Toolkit.GALLERY.resolve(name));
      Files.writeString(directory.resolve(name), text.replace("\"00c\"", "\"other\""));
    }
    open(Map.of("trace", directory.resolve("00c-split-vote.jsonl").toString()));
    press(KeyCode.F5, KeyCode.K);
    Toolkit.await(pane, pane.cluster::isShown);
    press(KeyCode.RIGHT, KeyCode.ESCAPE);

    assertThat(pane.cluster.player().takesCommands()).isFalse();
    assertThat(pane.lookup(".caveat").isVisible()).isTrue();
    assertThat(pane.cluster.view().caveat()).contains("only the recording");
  }

  @Test
  void aLiveRunSurvivesTheDiagramAndIsSavedAndResumed() throws Exception {
    open(Map.of("cluster", "true", "lab", "A", "peers", "3", "solution", "reference"));
    Toolkit.await(pane, pane.cluster::isShown);
    press(KeyCode.SPACE, KeyCode.R, KeyCode.RIGHT, KeyCode.DIGIT2, KeyCode.C, KeyCode.K);
    Toolkit.await(pane, pane::showsRun);
    assertThat(pane.run().playhead().event()).containsInstanceOf(TraceEvent.Kill.class);
    double micros = pane.cluster.player().now().micros();

    press(KeyCode.K, KeyCode.S);
    assertThat(pane.cluster.player().now().micros()).isEqualTo(micros);
    Toolkit.onScreen(() ->
        assertThat(pane.lookupAll(".cluster .button"))
            .isNotEmpty()
            .allMatch(button -> ((Button) button).getAccessibleText().endsWith(")")));
    Path file = directory.resolve("cluster-A-3-1.jsonl");
    Toolkit.await(pane, () -> Files.exists(file) && pane.cluster.runner.currentJob.isDone());

    open(Map.of("trace", file.toString(), "live", "true"));
    Toolkit.await(pane, pane.cluster::isShown);
    assertThat(pane.cluster.player().takesCommands()).isTrue();
    assertThat(pane.cluster.player().now().micros()).isEqualTo(micros);
    Toolkit.await(pane, () -> pane.cluster.player().run().end() > micros);
  }

  @Test
  void shiftXDelaysTheSelectedMessageInsteadOfDroppingIt() throws Exception {
    open(Map.of("cluster", "true", "lab", "A", "peers", "3", "solution", "reference"));
    Toolkit.await(pane, pane.cluster::isShown);
    press(KeyCode.SPACE, KeyCode.R, KeyCode.RIGHT, KeyCode.M);
    Toolkit.await(pane, () -> !pane.cluster.player().isBehind());

    Toolkit.onScreen(() -> Toolkit.press(pane.screen(), KeyCode.X, /* shift= */ true));

    Toolkit.await(
        pane,
        () -> {
          Timeline run = pane.cluster.player().run().timeline();
          return run.arrows().stream().anyMatch(arrow -> arrow.isHeard() && arrow.isDelayed(run));
        });
    assertThat(pane.cluster.player().run().timeline().arrows()).noneMatch(Arrow::isLost);
  }

  @Test
  void copyShortcutDoesNotCrashAServer() throws Exception {
    open(Map.of("cluster", "true", "lab", "A", "solution", "reference"));
    Toolkit.await(pane, pane.cluster::isShown);
    press(KeyCode.SPACE, KeyCode.DIGIT2);

    for (boolean control : new boolean[] {true, false}) {
      KeyEvent key =
          new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.C, false, control, false, !control);
      Toolkit.onScreen(() -> pane.screen().fireEvent(key));
    }
    Toolkit.await(pane, () -> !pane.cluster.player().isBehind());

    assertThat(pane.cluster.player().session().orElseThrow().script(Long.MAX_VALUE).steps())
        .isEmpty();
  }

  @Test
  void aLineAcrossTheRingPartitionsItAndAClickCutsALink() throws Exception {
    open(Map.of("cluster", "true", "lab", "A", "solution", "reference"));
    Toolkit.await(pane, pane.cluster::isShown);
    press(KeyCode.SPACE);
    drag(330, 120, 420, 560);
    Toolkit.await(pane, () -> !pane.cluster.player().isBehind());
    Toolkit.onScreen(() -> {
      CanvasView ring = (CanvasView) pane.lookup(".cluster > .picture");
      ClusterPlayer player = pane.cluster.player();
      ClusterDrawing drawing =
          new ClusterDrawing(
              player.run().timeline(), player.now(), ring.frame(), CanvasPainter.measure());
      drawing.drawWithoutCaption(ClusterDrawing.Overlay.of(null));
      Point link = drawing.targets().centreOf(1).toward(drawing.targets().centreOf(2), 0.5);
      Toolkit.mouse(ring, MouseEvent.MOUSE_PRESSED, link.x(), link.y());
      Toolkit.mouse(ring, MouseEvent.MOUSE_RELEASED, link.x(), link.y());
    });
    Toolkit.await(pane, () -> !pane.cluster.player().isBehind());
    assertThat(pane.cluster.player().session().orElseThrow().script(Long.MAX_VALUE).steps())
        .extracting(planned -> planned.step().key())
        .containsExactly("partition/0,1,2|3,4", "cut/1/2", "cut/2/1");
  }

  private void drag(double x, double y, double toX, double toY) throws Exception {
    Toolkit.onScreen(() -> {
      Toolkit.layout(pane);
      Node ring = pane.lookup(".cluster > .picture");
      Toolkit.mouse(ring, MouseEvent.MOUSE_PRESSED, x, y);
      Toolkit.mouse(ring, MouseEvent.MOUSE_DRAGGED, toX, toY);
      Toolkit.mouse(ring, MouseEvent.MOUSE_RELEASED, toX, toY);
    });
  }

  @Test
  void theUntouchedStubOffersARecordedRun() throws Exception {
    open(Map.of("cluster", "true", "lab", "A", "solution", "skeleton"));
    Toolkit.await(pane, pane.cluster::isShown);
    press(KeyCode.ENTER);
    Toolkit.await(pane, pane::showsRun);
    assertThat(pane.file).hasParent(Toolkit.GALLERY);
  }

  @Test
  void theRemoteChoosesAndOpensALectureOnTheStartScreen() throws Exception {
    open(Map.of());
    Toolkit.onScreen(() -> Toolkit.select(pane, "Paxos"));
    press(KeyCode.PAGE_DOWN, KeyCode.PAGE_DOWN, KeyCode.PAGE_UP, KeyCode.F5);
    assertThat(pane.file).hasFileName("00b-majority.jsonl");
    assertThat(pane.screens.isPresenting()).isTrue();
  }

  @Test
  void theRingOfARecordedRunFollowsTheStepsOfItsDiagram() throws Exception {
    open(
        Map.of(
            "trace",
            ProjectRoot.ofProcess()
                .resolve("visualizer/src/test/resources/last-promise-wins.jsonl")
                .toString()));
    press(KeyCode.HOME, KeyCode.RIGHT, KeyCode.K);
    Toolkit.await(pane, pane.cluster::isShown);
    press(KeyCode.PAGE_DOWN, KeyCode.RIGHT);
    Steps steps = pane.player.cursor().steps();
    assertThat(pane.cluster.player().now().index()).isEqualTo(steps.index(3));

    Toolkit.onScreen(() -> {
      pane.cluster.player().play();
      for (int second = 0; second < 2 * steps.size(); second++) {
        pane.cluster.player().tick(1);
      }
    });
    assertThat(pane.cluster.player().isAtViolation()).isTrue();
    assertThat(pane.cluster.player().isPlaying()).isFalse();
  }
}
