package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.trace.Trace;
import paxoslab.visualizer.branch.Runs;
import paxoslab.visualizer.steps.StepCursor;

/** A run with concurrent Paxos instances is shown one instance at a time. */
@Tag("slow")
class InstanceNavigationTest {
  private static final Trace RUN = Runs.of("B02", Runs.reference());

  @TempDir Path folder;

  private static int instance(LabPane pane) {
    StepCursor cursor = pane.player.cursor();
    return cursor.steps().instance(cursor.number());
  }

  private void atThirdStepOfInstance1(Toolkit.WindowSteps test) throws Exception {
    Toolkit.inWindow(
        folder,
        pane -> {
          Toolkit.show(pane, RUN);
          pane.player.openInstance(1);
          pane.player.goToStep(pane.player.cursor().number() + 2);
          assertThat(instance(pane)).isEqualTo(1);
          test.with(pane);
        });
  }

  @Test
  void theCountersCountTheStepsOfTheInstance() throws Exception {
    atThirdStepOfInstance1(pane -> {
      StepCursor cursor = pane.player.cursor();
      int steps = cursor.steps().instances().higherKey(cursor.number()) - (cursor.number() - 2);
      String numbers = "\\D*3\\D+" + steps;
      assertThat(pane.player.track().label()).matches(numbers + "\\D.*");

      Toolkit.press(pane.screen(), KeyCode.F5);
      assertThat(((Label) pane.lookup(".place")).getText()).matches(numbers);
    });
  }

  @Test
  void downGoesToTheNextInstanceWhileAClosedMenuHasTheFocus() throws Exception {
    atThirdStepOfInstance1(pane -> {
      Toolkit.press(pane.lookup(".top-bar .menu-button"), KeyCode.DOWN);

      assertThat(instance(pane)).isEqualTo(2);
    });
  }
}
