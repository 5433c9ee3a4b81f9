package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javafx.scene.Cursor;
import javafx.scene.control.Label;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.trace.Header;
import paxoslab.trace.Header.ScenarioSpan;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.drawing.DiagramLayout;
import paxoslab.visualizer.sample.LongSample;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.view.ReloadBar.FileChange;
import paxoslab.visualizer.view.run.LanesView;
import paxoslab.visualizer.view.widgets.MoveDirection;
import paxoslab.visualizer.view.widgets.Styles;
import paxoslab.visualizer.view.widgets.ZoomCommand;

/** The mouse, the clipboard and changes on disk, while a run is open. */
class DeskTest {
  @TempDir Path directory;

  private static DiagramLayout layout(LabPane pane) {
    LanesView lanes = pane.screens.desk.diagram;
    return lanes.diagram().layOut(lanes.frame(), pane.index(), lanes.content());
  }

  @Test
  void draggingMovesTheDiagramButNotThePlayhead() throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          Toolkit.show(pane, LongSample.of(2_000));
          Toolkit.layout(pane);
          while (pane.player.detail() != Detail.EVENTS) {
            pane.player.changeDetail(MoveDirection.FORWARDS);
          }
          pane.player.goTo(1_000);
          pane.screens.desk.diagram.zoom(ZoomCommand.IN);
          double before = layout(pane).x(1_000);
          Toolkit.mouse(pane.screens.desk.diagram, MouseEvent.MOUSE_PRESSED, 700, 100);
          Toolkit.mouse(pane.screens.desk.diagram, MouseEvent.MOUSE_DRAGGED, 500, 100);
          assertThat(layout(pane).x(1_000)).isCloseTo(before - 200, within(1.0));
          assertThat(pane.index()).isEqualTo(1_000);
          pane.player.goTo(1_001);
          assertThat(layout(pane).pan()).isZero();
        });
  }

  @Test
  void titleNamesTheScenarioAtThePlayhead() throws Exception {
    Trace plain = Samples.healthy();
    Header header = plain.header().withScenarios(List.of(new ScenarioSpan("A later part", 1, 9)));
    Trace named = new Trace(header, plain.choices(), plain.events(), plain.findings());
    Toolkit.inWindow(
        directory,
        pane -> {
          Toolkit.show(pane, named);
          Toolkit.layout(pane);
          Label title = (Label) pane.lookup(".top-bar .strong");
          pane.player.goTo(6);
          assertThat(title.getText()).contains("A01", "A later part");
          pane.player.goTo(0);
          assertThat(title.getText()).contains("One proposer").doesNotContain("A later part");
        });
  }

  @Test
  void aClickOnTheMiddleOfAnArrowGoesToItsEnd() throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          Toolkit.show(pane, Samples.healthy());
          pane.player.goToStep(2);
          Toolkit.layout(pane);
          DiagramLayout layout = layout(pane);
          double y = (layout.y(0).orElseThrow() + layout.y(1).orElseThrow()) / 2;
          int x =
              IntStream.range(0, 1280)
                  .filter(
                      at -> layout.arrowAt(at, y).isPresent() && layout.eventAt(at, y).isEmpty())
                  .findFirst()
                  .orElseThrow();
          Toolkit.mouse(pane.screens.desk.diagram, MouseEvent.MOUSE_MOVED, x, y);
          assertThat(pane.screens.desk.diagram.getCursor()).isEqualTo(Cursor.HAND);
          Toolkit.mouse(pane.screens.desk.diagram, MouseEvent.MOUSE_CLICKED, x, y);
          assertThat(pane.index())
              .isPositive()
              .isEqualTo(layout.arrowAt(x, y).orElseThrow().index());
        });
  }

  @Test
  void controlCCopiesTheHeadline() throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          Toolkit.show(pane, Samples.brokenPromise());
          Toolkit.layout(pane);
          Toolkit.pressWithControl(pane.getCenter(), KeyCode.C);
          String headline = ((Text) pane.screens.desk.lookup(".sentence")).getText();
          assertThat(Clipboard.getSystemClipboard().getString())
              .contains(headline.replace('\u00a0', ' '));
        });
  }

  @Test
  void wordsJoinedByNonBreakingSpacesFitANarrowCard() throws Exception {
    Toolkit.onScreen(() ->
        assertThat(
                Styles.withNonBreakingSpaces("p3 acknowledged \"latest\" at ballot 12").split(" "))
            .containsExactly("p3", "acknowledged", "\"latest\"", "at", "ballot\u00a012"));
  }

  @Test
  void anOpenRunNoticesEditedCodeAndNewTestRuns() throws Exception {
    Path code = Files.createDirectory(directory.resolve("code"));
    Path source =
        Files.writeString(
            code.resolve("PaxosPeer.java"),
            "package paxoslab.student;\npublic class PaxosPeer {}\n");
    Path trace = directory.resolve("run.jsonl");
    TraceWriter.write(trace, DebuggerTest.naming(Samples.brokenPromise(), code.toString(), null));
    CompletableFuture<LabPane> made = new CompletableFuture<>();
    Toolkit.inWindow(
        directory,
        window -> {
          window.open(trace);
          window.player.goTo(3);
          made.complete(window);
        });
    LabPane pane = made.join();
    assertThat(news(pane)).isEqualTo(FileChange.NONE);

    Files.writeString(source, "// edited\n", StandardOpenOption.APPEND);
    assertThat(news(pane)).isEqualTo(FileChange.EDITED);
    Toolkit.onScreen(() -> {
      assertThat(pane.news.isVisible()).isTrue();
      Toolkit.pressWithControl(pane.getCenter(), KeyCode.R);
      assertThat(pane.index()).isEqualTo(3);
      assertThat(pane.run().code().files().get("PaxosPeer.java")).contains("// edited");
    });
    assertThat(news(pane)).isEqualTo(FileChange.NONE);

    Files.writeString(directory.resolve("results.json"), "{}");
    assertThat(news(pane)).isEqualTo(FileChange.TESTED);
    TraceWriter.write(trace, Samples.healthy());
    assertThat(news(pane)).isEqualTo(FileChange.REWRITTEN);
    Files.delete(trace);
    assertThat(news(pane)).isEqualTo(FileChange.DELETED);
  }

  private static FileChange news(LabPane pane) throws Exception {
    CompletableFuture<CompletableFuture<FileChange>> check = new CompletableFuture<>();
    Toolkit.onScreen(
        () -> check.complete(pane.news.check().thenApply(_ -> pane.news.latestChange)));
    return check.join().get(60, TimeUnit.SECONDS);
  }
}
