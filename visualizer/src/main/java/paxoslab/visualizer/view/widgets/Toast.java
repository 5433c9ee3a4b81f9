package paxoslab.visualizer.view.widgets;

import javafx.animation.PauseTransition;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.util.Duration;

/**
 * A toast at the bottom edge that shows progress or an error. It doesn't shift the layout, and
 * disappears by itself.
 */
public final class Toast extends HBox {
  private static final Duration MIN_DURATION = Duration.seconds(6);
  private static final Duration DURATION_PER_CHAR = Duration.millis(60);

  public final Label label = new Label();
  private final PauseTransition hideTimer = new PauseTransition();
  private boolean requestedByUser;

  public Toast() {
    getChildren().addAll(label, Styles.button(Icon.CLOSE, "", "Close this notice", this::clear));
    getStyleClass().addAll("bar", "notice");
    setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
    StackPane.setAlignment(this, Pos.BOTTOM_RIGHT);
    hideTimer.setOnFinished(_ -> clear());
    clear();
  }

  public void clear() {
    show("");
  }

  /** Shows a text for as long as it takes to read, or nothing if it is empty. */
  public void show(String text) {
    showProgress(text);
    if (!text.isEmpty()) {
      hideTimer.setDuration(MIN_DURATION.add(DURATION_PER_CHAR.multiply(text.length())));
      hideTimer.playFromStart();
    }
  }

  /** Shows a text until the next one replaces it. */
  public void showProgress(String text) {
    label.setText(text);
    setVisible(!text.isEmpty());
    hideTimer.stop();
    requestedByUser = false;
  }

  /** Shows a text that the user asked for, and therefore expects Esc to close. */
  public void showExplanation(String text) {
    show(text);
    requestedByUser = true;
  }

  public boolean isShowingExplanation() {
    return requestedByUser;
  }
}
