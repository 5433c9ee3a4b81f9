package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Cursor;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.visualizer.chapters.Chapter;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.overview.OverviewTarget;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.view.widgets.CanvasView;

/** One control gives more or less detail, at the desk and on slides. */
class DetailTest {
  private static final String STORE = "visualizer/src/test/resources/steps/M02-14.jsonl.gz";

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "docs/gallery/01-one-proposer.jsonl, CHAPTERS STEPS EVENTS",
    "docs/gallery/16-stale-get.jsonl, CHAPTERS STEPS EVENTS",
    "labs/shards/gallery/append-twice.jsonl, CHAPTERS STEPS EVENTS",
    STORE + ", CHAPTERS STEPS EVENTS"
  })
  void aPresentedRunGoesThroughItsLevelsAndBack(String file, String expected) throws Exception {
    Toolkit.inWindow(
        folder,
        pane -> {
          pane.open(ProjectRoot.ofProcess().resolve(file));
          Toolkit.press(pane.screen(), KeyCode.F5);
          pane.player.goToStep(2);
          List<String> levels = new ArrayList<>();
          while (!levels.contains(pane.player.detail().name())) {
            levels.add(pane.player.detail().name());
            Toolkit.press(pane.screen(), KeyCode.E);
            Toolkit.layout(pane);
          }
          assertThat(levels).containsExactly(expected.split(" ", -1));

          levels.forEach(_ -> Toolkit.press(pane.screen(), KeyCode.E, /* shift= */ true));
          assertThat(pane.player.detail()).isEqualTo(Detail.CHAPTERS);
          assertThat(pane.player.cursor().number()).isEqualTo(2);
          assertThat(pane.screen()).isSameAs(pane.screens.slide);
        });
  }

  @Test
  void withMostDetailAnArrowKeyMovesByOneEventAmongAllMessages() throws Exception {
    Toolkit.inWindow(
        folder,
        pane -> {
          Toolkit.show(pane, Samples.healthy());
          Toolkit.press(pane.screen(), KeyCode.E);
          int index = pane.index();
          Toolkit.press(pane.screen(), KeyCode.RIGHT);

          assertThat(pane.index()).isEqualTo(index + 1);
          assertThat(pane.screens.desk.diagram.content()).isEqualTo(Content.Run.WHOLE);
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClickOnACellOpensItsBallotsAndLessDetailLeadsBack(boolean presents) throws Exception {
    Toolkit.inWindow(
        folder,
        pane -> {
          pane.open(ProjectRoot.ofProcess().resolve(STORE));
          Toolkit.press(pane.screen(), KeyCode.E);
          pane.player.goToStep(21);
          if (presents) {
            Toolkit.press(pane.screen(), KeyCode.F5);
          }
          Toolkit.layout(pane);
          clickFirstCell((CanvasView) pane.screen().lookup(".picture"));

          assertThat(pane.player.cursor().steps().instances())
              .containsKey(pane.player.cursor().number());
          assertThat(((Content.Replay) pane.player.content()).axis().boxes()).isNotEmpty();

          Toolkit.press(pane.screen(), KeyCode.E, /* shift= */ true);
          assertThat(pane.player.cursor().steps().instances()).isEmpty();
          assertThat(pane.player.cursor().number()).isEqualTo(21);
        });
  }

  @Test
  void theOverviewHasOneCaptionAtEveryLevel() throws Exception {
    Toolkit.inWindow(
        folder,
        pane -> {
          pane.open(ProjectRoot.ofProcess().resolve(STORE));
          String caption = pane.player.cursor().current().text().sentence();
          pane.player.openInstance(1);
          pane.player.goToStart();

          assertThat(pane.player.cursor().current().text().sentence()).isEqualTo(caption);
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aJumpFromTheBallotsToAnOperationShowsItsClient(boolean fromOverview) throws Exception {
    Toolkit.inWindow(
        folder,
        pane -> {
          pane.open(ProjectRoot.ofProcess().resolve(STORE));
          Toolkit.press(pane.screen(), KeyCode.E);
          int call = Operations.of(pane.player.run().timeline()).all().getLast().call();
          pane.player.openInstance(1);
          if (fromOverview) {
            pane.player.goToStart();
            pane.player.goToPart(
                new OverviewTarget(new Box(0, 0, 1, 1), OverviewTarget.Kind.ITEM, -1, call, ""));
          } else {
            pane.player.goTo(call);
          }

          assertThat(pane.player.detail()).isEqualTo(Detail.STEPS);
          assertThat(pane.player.cursor().current().events()).contains(call);
        });
  }

  @Test
  void theArrowKeyGoesThroughTheChaptersAndEnterOpensOne() throws Exception {
    Toolkit.inWindow(
        folder,
        pane -> {
          pane.open(ProjectRoot.ofProcess().resolve(STORE));
          List<Chapter> chapters = RunChapters.of(pane.run().timeline()).all();
          assertThat(pane.player.cursor().current().isOverview()).isTrue();
          for (Chapter chapter : chapters) {
            Toolkit.press(pane.screen(), KeyCode.RIGHT);
            assertThat(pane.index()).isEqualTo(chapter.span().last());
            assertThat(pane.screens.desk.diagram.content()).isEqualTo(Content.Run.CHAPTER);
          }
          assertThat(pane.player.isAtEnd()).isTrue();

          pane.player.goToStep(2);
          Toolkit.press(pane.screen(), KeyCode.ENTER);
          assertThat(pane.player.detail()).isEqualTo(Detail.STEPS);
          assertThat(chapters.get(1).span().contains(pane.index())).isTrue();

          Toolkit.press(pane.screen(), KeyCode.DOWN);
          int reached = pane.index();
          Toolkit.press(pane.screen(), KeyCode.E, /* shift= */ true);
          Chapter shown = chapters.get(pane.player.cursor().number() - 1);
          assertThat(shown.number()).isGreaterThan(2);
          assertThat(shown.span().contains(reached)).isTrue();
        });
  }

  @Test
  void aLongFailingRunOpensOnItsProofWhoseStepsAreOneLevelBelow() throws Exception {
    Toolkit.inWindow(
        folder,
        pane -> {
          pane.open(
              ProjectRoot.ofProcess()
                  .resolve("visualizer/src/test/resources/last-promise-wins.jsonl"));
          assertThat(pane.player.detail()).isEqualTo(Detail.CHAPTERS);
          assertThat(pane.player.content()).isEqualTo(Content.Run.PROOF);

          Toolkit.press(pane.screen(), KeyCode.E);
          Toolkit.press(pane.screen(), KeyCode.RIGHT);
          assertThat(pane.player.content()).isInstanceOf(Content.Reveal.class);

          Toolkit.press(pane.screen(), KeyCode.E, /* shift= */ true);
          assertThat(pane.player.content()).isEqualTo(Content.Run.PROOF);
          Toolkit.press(pane.screen(), KeyCode.LEFT);
          assertThat(pane.player.cursor().current().isChapter()).isTrue();
        });
  }

  /** The log is the leftmost thing over which the mouse becomes a hand. */
  private static void clickFirstCell(CanvasView canvas) {
    for (int x = 0; x < canvas.getWidth(); x += 20) {
      for (int y = 0; y < canvas.getHeight() / 2; y += 10) {
        Toolkit.mouse(canvas, MouseEvent.MOUSE_MOVED, x, y);
        if (canvas.getCursor() == Cursor.HAND) {
          Toolkit.mouse(canvas, MouseEvent.MOUSE_CLICKED, x, y);
          return;
        }
      }
    }
  }
}
