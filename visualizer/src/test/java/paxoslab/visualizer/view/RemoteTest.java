package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import paxoslab.visualizer.view.widgets.MoveDirection;

/** A lecturer needs only the keys that a presenter's remote sends. */
class RemoteTest {
  private static final Path DUEL = Toolkit.GALLERY.resolve("05-duel.jsonl");

  @TempDir Path directory;

  private void inLecture(Toolkit.WindowSteps steps) throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          pane.open(DUEL);
          steps.with(pane);
        });
  }

  private static void press(LabPane pane, KeyCode... keys) {
    Stream.of(keys).forEach(key -> Toolkit.press(pane.getCenter(), key));
  }

  @ParameterizedTest
  @EnumSource(names = {"PERIOD", "B"})
  void blankingRevealsNoAnswerAndTheNextKeyOnlyEndsIt(KeyCode key) throws Exception {
    inLecture(pane -> {
      LectureControllerTest.toQuestion(pane);
      press(pane, key);
      assertThat(pane.screens.isBlank()).isTrue();
      press(pane, KeyCode.PAGE_DOWN);
      assertThat(pane.screens.isBlank()).isFalse();
      assertThat(pane.screens.isPresenting()).isTrue();
      assertThat(pane.player.cursor().current().asks()).isTrue();
    });
  }

  @Test
  void f5StartsPresentingButDoesNotToggleItOff() throws Exception {
    inLecture(pane -> {
      press(pane, KeyCode.ESCAPE);
      assertThat(pane.screens.isPresenting()).isFalse();
      press(pane, KeyCode.F5, KeyCode.F5);
      assertThat(pane.screens.isPresenting()).isTrue();
    });
  }

  @Test
  void pageUpAtTheFirstStopOpensTheEndOfThePreviousRun() throws Exception {
    inLecture(pane -> {
      press(pane, KeyCode.PAGE_UP);
      assertThat(pane.lecture.adjacent(MoveDirection.FORWARDS)).hasValue(DUEL);
      assertThat(pane.lecture.isAtLastStep()).isTrue();
      assertThat(pane.screens.isPresenting()).isTrue();
      press(pane, KeyCode.PAGE_DOWN);
      assertThat(pane.file).hasFileName("05-duel.jsonl");
      assertThat(pane.index()).isEqualTo(pane.lecture.stops.notes().firstKey());
    });
  }

  @Test
  void theListOfStepsShowsAnAnswerOnlyAfterItsQuestion() throws Exception {
    inLecture(pane -> {
      LectureControllerTest.toQuestion(pane);
      int answerStep = pane.player.cursor().number() + 1;
      String answer = pane.player.cursor().steps().get(answerStep).text().sentence();
      press(pane, KeyCode.ESCAPE);
      ListView<?> list = (ListView<?>) pane.lookup(".events .list-view");
      for (int step : List.of(answerStep - 1, answerStep, 0)) {
        pane.player.goToStep(step);
        assertThat(list.getItems().toString().contains(answer)).isEqualTo(step == answerStep);
      }
    });
  }
}
