package paxoslab.visualizer.view;

import static paxoslab.visualizer.view.widgets.MoveDirection.BACKWARDS;
import static paxoslab.visualizer.view.widgets.MoveDirection.FORWARDS;

import java.util.function.Consumer;
import javafx.animation.PauseTransition;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.util.Duration;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.MoveDirection;
import paxoslab.visualizer.view.widgets.Styles;

/** The mouse controls of the slide screen, which appear while the mouse moves. */
final class SlideControls extends HBox {
  private final PauseTransition hideTimer = new PauseTransition(Duration.seconds(3));
  final Button whatIf;
  final DetailControl detail;

  SlideControls(
      PlaybackController player,
      Consumer<MoveDirection> step,
      Runnable toggleWhatIf,
      Runnable gallery,
      Runnable leave) {
    getStyleClass().addAll("bar", "slide-controls");
    setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
    whatIf =
        Styles.button(
            Icon.BRANCH, "What if…", "What if a message were lost or late? (W)", toggleWhatIf);
    detail = new DetailControl(player);
    getChildren()
        .addAll(
            Styles.button(Icon.BACK, "", "Back (Left)", () -> step.accept(BACKWARDS)),
            Styles.button(Icon.PLAY, "", "Play or pause (Space)", player::playOrPause),
            Styles.button(Icon.NEXT, "", "Forward (Right)", () -> step.accept(FORWARDS)),
            detail,
            whatIf,
            Styles.button(Icon.GALLERY, "Gallery", "The gallery (G)", gallery),
            Styles.button(Icon.CLOSE, "Leave", "Leave presentation mode (Esc)", leave));
    getChildren().forEach(button -> button.setFocusTraversable(false));
    hideTimer.setOnFinished(_ -> setVisible(false));
    setVisible(false);
  }

  void reveal(Pos corner) {
    StackPane.setAlignment(this, corner);
    setVisible(true);
    hideTimer.playFromStart();
  }
}
