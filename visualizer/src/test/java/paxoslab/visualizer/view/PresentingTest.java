package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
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
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.visualizer.steps.Steps;
import paxoslab.wire.Locations;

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
          Stage stage = Toolkit.newStage();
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
  void f5PresentsTheRingToo() throws Exception {
    LabPane[] window = new LabPane[1];
    Toolkit.inWindow(
        folder,
        pane -> {
          window[0] = pane;
          Toolkit.show(pane, Samples.healthy());
          Toolkit.press(pane.getCenter(), KeyCode.K);
        });
    LabPane pane = window[0];
    Toolkit.await(pane, pane.cluster::isShown);
    Toolkit.onScreen(() -> {
      Toolkit.press(pane.screen(), KeyCode.F5);
      assertThat(pane.cluster.isShown()).isTrue();
      assertThat(pane.screens.isPresenting()).isTrue();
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
    Finding found = sample.findings().getFirst();
    Finding located = found.shownBy(found.evidence(), Locations.of(line));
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
              .allSatisfy(text ->
                  assertThat(text.getLayoutBounds().getHeight())
                      .isLessThan(2 * ((Text) text).getFont().getSize()));
        });
  }

  @Test
  void aSlideHintsAtAWhatIfOnlyWhereItsNoteSuggestsOne() throws Exception {
    Toolkit.inWindow(
        folder,
        pane -> {
          pane.open(Toolkit.GALLERY.resolve("01-one-proposer.jsonl"));
          pane.lecture
              .stops
              .notes()
              .forEach((index, note) -> {
                pane.player.goTo(index);
                assertThat(pane.screens.slide.header.whatIfHint.isVisible())
                    .isEqualTo(note.whatIf() != null);
              });
        });
  }

  @ParameterizedTest
  @CsvSource({"1024,768", "1280,720", "1920,1080"})
  void theMouseControlsStayAboveTheHeadline(int width, int height) throws Exception {
    Toolkit.inWindow(
        folder,
        pane -> {
          pane.resize(width, height);
          Toolkit.show(pane, Samples.healthy());
          Toolkit.press(pane.getCenter(), KeyCode.F5);
          settle(pane);
          Toolkit.mouse(pane.screen(), MouseEvent.MOUSE_MOVED, 5, 5);
          Toolkit.layout(pane);

          Node controls = pane.lookup(".slide-controls");
          assertThat(controls.isVisible()).isTrue();
          assertThat(controls.localToScene(controls.getLayoutBounds()).getMaxY())
              .isLessThanOrEqualTo(pane.screen().lookup(".headline").localToScene(0, 0).getY());
        });
  }

  @Test
  void theRingOfAPresentedRunHasNoToolbarsUntilEscape() throws Exception {
    LabPane[] window = new LabPane[1];
    Toolkit.inWindow(
        folder,
        pane -> {
          window[0] = pane;
          pane.resize(1920, 1080);
          Toolkit.show(pane, Samples.healthy());
          Toolkit.press(pane.getCenter(), KeyCode.F5);
          Toolkit.press(pane.getCenter(), KeyCode.K);
        });
    LabPane pane = window[0];
    Toolkit.await(pane, pane.cluster::isShown);
    Toolkit.onScreen(() -> {
      assertThat(pane.lookup(".top-bar").isVisible()).isFalse();
      assertThat(pane.bar.isVisible()).isFalse();
      double presented = headlineSize(pane);

      Toolkit.press(pane.screen(), KeyCode.ESCAPE);
      assertThat(pane.cluster.isShown()).isTrue();
      assertThat(pane.lookup(".top-bar").isVisible()).isTrue();
      Toolkit.layout(pane);
      pane.cluster.changed();
      assertThat(headlineSize(pane)).isLessThan(presented);
    });
  }

  @Test
  void aLecturesEvidenceIsAListWithoutFrames() throws Exception {
    Toolkit.inWindow(
        folder,
        pane -> {
          pane.open(Toolkit.GALLERY.resolve("00b-majority.jsonl"));
          Steps steps = pane.player.cursor().steps();
          pane.player.goToStep(
              IntStream.range(0, steps.size())
                  .filter(number -> steps.get(number).text().kind() == Slide.Kind.STATEMENT)
                  .filter(number -> steps.get(number).text().boxes().size() > 1)
                  .findFirst()
                  .orElseThrow());
          settle(pane);

          List<Region> points =
              pane.screen().lookupAll(".mark").stream().map(Region.class::cast).toList();
          assertThat(points)
              .hasSizeGreaterThan(1)
              .allMatch(point -> point.getInsets().getLeft() == 0);
          assertThat(points).map(point -> point.localToScene(0, 0).getY()).doesNotHaveDuplicates();
        });
  }

  @Test
  void aSlideWithoutChoicesKeepsNoRoomForThem(@TempDir Path settings) throws Exception {
    Toolkit.inWindow(
        settings,
        pane -> {
          pane.open(Toolkit.GALLERY.resolve("02-adoption.jsonl"));
          Toolkit.layout(pane);
          Map<Slide.Kind, Set<Double>> heights = new EnumMap<>(Slide.Kind.class);
          for (int slide = 0; slide < 4; slide++) {
            pane.player.goToStep(slide);
            Toolkit.layout(pane);
            heights
                .computeIfAbsent(pane.player.cursor().current().text().kind(), _ -> new HashSet<>())
                .add(pane.screens.slide.lookup(".picture").getLayoutBounds().getHeight());
          }
          assertThat(heights.get(Slide.Kind.QUESTION)).isEqualTo(heights.get(Slide.Kind.ANSWER));
          assertThat(heights.get(Slide.Kind.STATEMENT))
              .singleElement()
              .satisfies(height ->
                  assertThat(height)
                      .isGreaterThan(Collections.max(heights.get(Slide.Kind.QUESTION))));
        });
  }
}
