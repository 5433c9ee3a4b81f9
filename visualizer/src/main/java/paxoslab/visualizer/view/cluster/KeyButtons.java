package paxoslab.visualizer.view.cluster;

import javafx.scene.control.Button;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * Creates buttons that show their shortcut.
 *
 * @param focusCanvas returns the keyboard focus to the cluster view's canvas
 */
record KeyButtons(Runnable focusCanvas) {
  Button button(String text, String key, String purpose, Runnable action) {
    Button button = Styles.textButton(text, purpose + " (" + key + ")", action, "framed", "keyed");
    button.setGraphic(Styles.label(key, "quiet", "key"));
    // After a click, Enter must not repeat the command. A user who tabbed here keeps the focus.
    button.setOnMouseClicked(e -> focusCanvas.run());
    return button;
  }
}
