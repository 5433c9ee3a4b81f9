package paxoslab.visualizer.view.widgets;

import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/** Key handling that several controls share. */
public final class KeyPresses {
  private KeyPresses() {}

  /** A control that handles some keys itself, which would otherwise be shortcuts of the window. */
  public interface KeyClaimer {
    boolean claims(KeyEvent key);
  }

  /** Binds a key to an action while a node has the focus. */
  public static void bind(Node node, KeyCode code, Runnable action) {
    node.addEventFilter(
        KeyEvent.KEY_PRESSED,
        key -> {
          if (key.getCode() == code) {
            action.run();
            key.consume();
          }
        });
  }

  /** The digit from 1 to 9 that a key types, on any keyboard layout; else 0. */
  public static int digit(KeyEvent key) {
    String typed = key.getText().isEmpty() ? key.getCode().getName() : key.getText();
    return typed.matches("[1-9]") ? Integer.parseInt(typed) : 0;
  }

  /** True with Control or Command: labels say Ctrl, but users of a Mac try either. */
  public static boolean hasControl(KeyEvent key) {
    return key.isControlDown() || key.isMetaDown();
  }
}
