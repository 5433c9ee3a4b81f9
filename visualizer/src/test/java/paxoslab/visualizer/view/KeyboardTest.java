package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.visualizer.sample.Samples;

/** The default screen can be used without a mouse. */
@Tag("slow")
class KeyboardTest {
  @TempDir Path directory;

  @Test
  void tabReachesEveryButtonAndShowsTheFocusRing() throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          Toolkit.show(pane, Samples.brokenPromise());
          Toolkit.press(pane.screen(), KeyCode.TAB);
          List<Node> buttons =
              pane.screens.desk.lookupAll("*").stream()
                  .filter(node -> node instanceof ButtonBase && node.isVisible())
                  .toList();

          assertThat(buttons).isNotEmpty().allMatch(Node::isFocusTraversable);
          for (Node button : buttons) {
            button.requestFocus();
            pane.focusRing.follow();
            assertThat(pane.focusRing.isVisible()).isTrue();
            assertThat(pane.focusRing.localToScene(0, 0)).isEqualTo(button.localToScene(0, 0));
            assertThat(pane.focusRing.getWidth()).isEqualTo(button.getLayoutBounds().getWidth());
          }
          Toolkit.mouse(pane.screen(), MouseEvent.MOUSE_PRESSED, 1, 1);
          assertThat(pane.focusRing.isVisible()).isFalse();
        });
  }

  @Test
  void aKeyShowsTheRule() throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          Toolkit.show(pane, Samples.brokenPromise());

          Toolkit.press(pane.screen(), KeyCode.U);
          assertThat(pane.notice.isShowingExplanation()).isTrue();
        });
  }

  private static List<String> listedKeys(LabPane pane) {
    Toolkit.press(pane.screen(), KeyCode.F1);
    List<String> keys =
        pane.screens.help.lookupAll(".code").stream().map(key -> ((Label) key).getText()).toList();
    Toolkit.press(pane.screen(), KeyCode.F1);
    return keys;
  }

  @Test
  void theHelpListsAFewKeysThatWorkOnTheCurrentScreen() throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          Toolkit.show(pane, Samples.brokenPromise());
          assertThat(listedKeys(pane)).hasSizeLessThan(16).contains("/").doesNotContain("B or .");

          Toolkit.press(pane.screen(), KeyCode.F5);
          assertThat(listedKeys(pane)).hasSizeLessThan(16).contains("B or .").doesNotContain("/");
        });
  }
}
