package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ListView;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.overview.OverviewTarget;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.sample.RecordedRuns;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.visualizer.steps.StepCursor;

@Tag("slow")
class OverviewNavigationTest {
  @TempDir Path folder;

  private static Node canvas(LabPane pane) {
    return pane.screen().lookup(".picture");
  }

  private static OverviewTarget clickLastPart(LabPane pane) {
    Toolkit.layout(pane);
    List<OverviewTarget> parts = pane.screens.overview().layout().targets();
    OverviewTarget part = parts.getLast();
    Toolkit.mouse(canvas(pane), MouseEvent.MOUSE_CLICKED, part.box().x() + 2, part.box().y() + 2);
    return part;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClickReplaysAScrolledInstanceAndHomeReturnsToItsRow(boolean presenting) throws Exception {
    TraceBuilder trace = new TraceBuilder("T", "test", 3);
    IntStream.range(0, 100).forEach(seq -> trace.after(1_000).start(seq % 3, seq, "x"));
    Toolkit.inWindow(
        folder,
        pane -> {
          if (presenting) {
            pane.controls.present();
          }
          Toolkit.show(pane, trace.build());
          // The headline reserves its height at the first move after a layout.
          Toolkit.layout(pane);
          Toolkit.press(canvas(pane), KeyCode.HOME);
          Toolkit.layout(pane);
          Toolkit.scroll(canvas(pane), 100, 100, -600, false);
          int scrolled = pane.screens.overview().layout().firstRow();
          Toolkit.press(canvas(pane), KeyCode.DOWN);
          assertThat(scrolled).isPositive().isLessThan(pane.screens.overview().layout().firstRow());

          OverviewTarget row = clickLastPart(pane);
          StepCursor cursor = pane.player.cursor();
          int first = cursor.number();
          assertThat(cursor.steps().instances()).containsEntry(first, row.instance());
          Toolkit.press(canvas(pane), KeyCode.PAGE_DOWN);
          assertThat(cursor.number()).isEqualTo(first + 1);

          Toolkit.press(canvas(pane), KeyCode.HOME);
          assertThat(cursor.current().isOverview()).isTrue();
          assertThat(clickLastPart(pane)).isEqualTo(row);
        });
  }

  @Test
  void aClickOnAnOperationContinuesFromItsCall() throws Exception {
    Toolkit.inWindow(
        folder,
        pane -> {
          Toolkit.show(
              pane, TraceFile.open(Toolkit.GALLERY.resolve("14-another-server.jsonl")).trace());
          int call = clickLastPart(pane).index();

          assertThat(pane.run().timeline().event(call)).isInstanceOf(TraceEvent.Call.class);
          assertThat(pane.player.cursor().current().events()).contains(call);
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void pointingAtAnOperationShowsItsLabelUntilAKeyMovesOn(boolean presenting) throws Exception {
    Toolkit.inWindow(
        folder,
        pane -> {
          if (presenting) {
            pane.controls.present();
          }
          Stage stage = Toolkit.newStage();
          stage.setScene(Toolkit.ownScene(pane));
          stage.show();
          try {
            Toolkit.show(
                pane, TraceFile.open(Toolkit.GALLERY.resolve("14-another-server.jsonl")).trace());
            OverviewTarget bar = pane.screens.overview().layout().targets().getLast();
            Toolkit.mouse(
                canvas(pane), MouseEvent.MOUSE_MOVED, bar.box().x() + 2, bar.box().y() + 2);
            assertThat(shownTooltips()).containsExactly(bar.description());

            Toolkit.press(canvas(pane), KeyCode.RIGHT);
            assertThat(shownTooltips()).isEmpty();
          } finally {
            stage.close();
          }
        });
  }

  private static List<String> shownTooltips() {
    return Window.getWindows().stream()
        .filter(Tooltip.class::isInstance)
        .map(window -> ((Tooltip) window).getText())
        .toList();
  }

  @Test
  void theListKeepsTheCurrentStepWhenAChapterIsOpened() throws Exception {
    Toolkit.inWindow(
        folder,
        pane -> {
          Toolkit.show(pane, RecordedRuns.open("W03").trace());
          pane.player.goToStep(3);
          Toolkit.press(canvas(pane), KeyCode.E);

          ListView<?> list = (ListView<?>) pane.lookup(".events .list-view");
          assertThat(list.getSelectionModel().getSelectedIndex())
              .isPositive()
              .isEqualTo(pane.player.cursor().number());
        });
  }

  @Test
  void aLabelledButtonReturnsToTheOverview() throws Exception {
    TraceBuilder trace = new TraceBuilder("T", "test", 3);
    IntStream.range(0, 5).forEach(seq -> trace.after(1_000).start(0, seq, "x"));
    Toolkit.inWindow(
        folder,
        pane -> {
          Toolkit.show(pane, trace.build());
          clickLastPart(pane);
          Button back = (Button) pane.bar.lookup(".button");
          assertThat(back.getText()).isNotEmpty();
          back.fire();
          assertThat(pane.player.cursor().current().isOverview()).isTrue();

          Toolkit.show(pane, Samples.brokenPromise());
          assertThat(back.getText()).isEmpty();
        });
  }

  @Test
  void theEventsOfAGroupAreThoseOfItsServers() throws Exception {
    Toolkit.inWindow(
        folder,
        pane -> {
          Toolkit.show(pane, RecordedRuns.open("W03").trace());
          Toolkit.press(canvas(pane), KeyCode.E);
          pane.player.goToStep(3);
          int event = pane.player.index();
          int groupSteps = pane.player.cursor().steps().size();

          Toolkit.press(canvas(pane), KeyCode.E);
          assertThat(pane.player.cursor().steps().size()).isGreaterThan(groupSteps);
          assertThat(pane.player.index()).isEqualTo(event);

          Toolkit.press(canvas(pane), KeyCode.E, /* shift= */ true);
          assertThat(pane.player.cursor().steps().size()).isEqualTo(groupSteps);
          assertThat(pane.player.cursor().number()).isEqualTo(3);
        });
  }
}
