package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.trace.Trace;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;

/** The slider, the list of steps and the caption, which work alike on every screen. */
class SharedControlsTest {
  @TempDir Path directory;
  private LabPane pane;
  private Steps steps;

  @BeforeEach
  void openAFailure() throws Exception {
    Toolkit.inWindow(
        directory,
        opened -> {
          pane = opened;
          Toolkit.show(pane, Samples.brokenPromise());
          steps = pane.player.cursor().steps();
        });
  }

  private void assertShows(int step) {
    Toolkit.layout(pane);
    assertThat(pane.player.cursor().number()).isEqualTo(step);
    // The ring has no code, so it stays on the violation.
    boolean isAfterRing = pane.cluster.isShown() && steps.get(step).text().violation() != null;
    Step captioned = isAfterRing ? steps.atEvent(steps.index(step)) : steps.get(step);
    assertThat(((Text) pane.screen().lookup(".sentence")).getText().replace('\u00a0', ' '))
        .isEqualTo(captioned.text().sentence());
  }

  private void dragOverAllSteps() {
    Toolkit.layout(pane);
    Region slider = (Region) pane.lookup(".player-bar > .picture");
    for (int step = 0; step < steps.size(); step++) {
      Toolkit.mouse(
          slider, MouseEvent.MOUSE_DRAGGED, slider.getWidth() * step / (steps.size() - 1), 5);
      assertShows(step);
    }
  }

  @Test
  void diagramAndClusterViewShareOneStepSlider() throws Exception {
    Toolkit.onScreen(this::dragOverAllSteps);
    Toolkit.onScreen(pane.cluster::showOpenRun);
    Toolkit.await(pane, pane.cluster::isShown);
    Toolkit.onScreen(this::dragOverAllSteps);
    assertThat(pane.cluster.player().isAtViolation()).isTrue();
  }

  @Test
  void selectingARowGoesToItsStepEvenAfterASearch() throws Exception {
    Toolkit.onScreen(() -> {
      pane.screens.openSearch();
      Toolkit.press(pane.lookup("#search"), KeyCode.ESCAPE);
      ListView<?> list = (ListView<?>) pane.lookup(".events > .list-view");
      assertThat(list.getItems()).hasSize(steps.size());
      for (int step = 0; step < steps.size(); step++) {
        list.getSelectionModel().select(step);
        assertShows(step);
      }
    });
  }

  @Test
  void deskViewDiagramDoesNotMoveBetweenSteps() throws Exception {
    Toolkit.onScreen(() -> {
      Set<Bounds> places = new HashSet<>();
      for (int step = 0; step < steps.size(); step++) {
        pane.player.goToStep(step);
        Toolkit.layout(pane);
        Node diagram = pane.screens.desk.diagram;
        places.add(diagram.localToScene(diagram.getLayoutBounds()));
      }
      assertThat(places).hasSize(1);
    });
  }

  @Test
  void aSavedSettingDoesNotOpenTheDebuggerOnASeededBug() throws Exception {
    Settings settings = new Settings(directory);
    settings.set("code", true);
    settings.save();
    Trace run = DebuggerTest.naming(Samples.brokenPromise(), "deleted/faults/any-bug", null);
    Toolkit.inWindow(
        directory,
        window -> {
          Toolkit.show(window, run);
          assertThat(window.screens.desk.debugging.get()).isFalse();
          Toolkit.press(window.screen(), KeyCode.D);
          assertThat(window.screens.desk.debugging.get()).isTrue();
          Toolkit.show(window, run);
          assertThat(window.screens.desk.debugging.get()).isFalse();
        });
  }
}
