package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.TraceBuilder;

/** What a class can read on the screen, in presentation mode and outside it. */
@Tag("slow")
class PresentingTest {
  @TempDir Path folder;

  private static void settle(LabPane pane) {
    Toolkit.layout(pane);
    pane.moved();
    Toolkit.layout(pane);
  }

  private static double headlineSize(LabPane pane) {
    settle(pane);
    return ((Text) pane.screen().lookup(".sentence")).getFont().getSize();
  }

  @ParameterizedTest
  @CsvSource({"800,600", "1024,768", "1280,720", "1680,1050"})
  void presentingNeverShrinksTheHeadline(int width, int height) throws Exception {
    Toolkit.inWindow(
        folder,
        pane -> {
          pane.resize(width, height);
          Toolkit.show(pane, Samples.brokenPromise());
          pane.player.goToStart();
          double atDesk = headlineSize(pane);
          Toolkit.press(pane.getCenter(), KeyCode.F5);

          assertThat(headlineSize(pane)).isGreaterThanOrEqualTo(atDesk);
        });
  }

  @Test
  void f5FillsTheScreenAndEscapeRestoresTheWindowAsItWas() throws Exception {
    Toolkit.inWindow(
        folder,
        pane -> {
          Toolkit.show(pane, Samples.brokenPromise());
          Stage stage = new Stage();
          stage.setScene(Toolkit.ownScene(pane));
          for (boolean wasFullScreen : List.of(false, true)) {
            stage.setFullScreen(wasFullScreen);
            Toolkit.press(pane.getCenter(), KeyCode.F5);
            Toolkit.press(pane.getCenter(), KeyCode.F5);
            assertThat(stage.isFullScreen()).isTrue();
            Toolkit.press(pane.getCenter(), KeyCode.ESCAPE);
            assertThat(stage.isFullScreen()).isEqualTo(wasFullScreen);
          }
        });
  }

  @Test
  void keyHintsGiveWayToALongTitle() throws Exception {
    TraceBuilder trace = new TraceBuilder("T", "A long title ".repeat(9), 3);
    trace.start(0, 0, "x");
    Toolkit.inWindow(
        folder,
        pane -> {
          Toolkit.show(pane, trace.build());
          Toolkit.press(pane.getCenter(), KeyCode.F5);
          pane.player.goToEnd();
          settle(pane);

          Label title = (Label) pane.lookup(".slide-head > .label");
          assertThat(((Text) title.lookup(".text")).getText()).isEqualTo(title.getText());
        });
  }

  @ParameterizedTest
  @CsvSource({"640,480,ShardController.java:158", "1280,720,Proposer.java:58"})
  void aCardKeepsALongFileNameOnOneLine(int width, int height, String line) throws Exception {
    Trace sample = TraceFile.open(Path.of("src/test/resources/stalled-proposal.jsonl.gz")).trace();
    Finding found = sample.findings().get(0);
    Finding located = found.shownBy(found.evidence(), line);
    Toolkit.inWindow(
        folder,
        pane -> {
          pane.resize(width, height);
          Toolkit.show(
              pane,
              new Trace(sample.header(), sample.choices(), sample.events(), List.of(located)));
          settle(pane);

          assertThat(pane.screen().lookupAll(".source > .text"))
              .isNotEmpty()
              .allSatisfy(
                  text ->
                      assertThat(text.getLayoutBounds().getHeight())
                          .isLessThan(2 * ((Text) text).getFont().getSize()));
        });
  }

  @Test
  void keyHintsFadeAndReturnWhenTheMouseMoves() throws Exception {
    Toolkit.inWindow(
        folder,
        pane -> {
          Toolkit.show(pane, Samples.brokenPromise());
          Toolkit.press(pane.getCenter(), KeyCode.F5);
          SlideHints hints = pane.screens.slide.header.hints;
          hints.fade.jumpTo("end");
          Toolkit.press(pane.getCenter(), KeyCode.RIGHT);
          assertThat(hints.getChildrenUnmodifiable()).allMatch(hint -> hint.getOpacity() == 0);

          Toolkit.mouse(pane.screen(), MouseEvent.MOUSE_MOVED, 5, 5);
          assertThat(hints.getChildrenUnmodifiable()).allMatch(hint -> hint.getOpacity() == 1);
        });
  }
}
