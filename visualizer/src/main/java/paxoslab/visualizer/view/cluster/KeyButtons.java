package paxoslab.visualizer.view.cluster;

import javafx.scene.control.Button;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * Makes buttons that show their key.
 *
 * @param focusRing gives the keyboard back to the ring
 */
record KeyButtons(Runnable focusRing) {
  Button button(String text, String key, String purpose, Runnable action) {
    Button button =
        Styles.button(null, text, purpose + " (" + key + ")", action, "framed", "keyed");
    button.setGraphic(Styles.label(key, "quiet", "key"));
    // After a click, Enter must not repeat the command. Whoever came by Tab stays on the button.
    button.setOnMouseClicked(e -> focusRing.run());
    return button;
  }
}
