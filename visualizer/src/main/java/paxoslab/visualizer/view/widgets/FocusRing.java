package paxoslab.visualizer.view.widgets;

import javafx.application.Platform;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;

/**
 * A frame around the focused control, shown from a press of Tab until the next click. It lies above
 * all controls, so the style sheet needs no focus rule for each kind of control.
 */
public final class FocusRing extends Region {
  private final Runnable follow = this::follow;
  private boolean on;

  /** Adds a ring to the pane that holds all controls. */
  public static FocusRing addTo(Pane window) {
    FocusRing ring = new FocusRing();
    window.getChildren().add(ring);
    window.addEventFilter(
        KeyEvent.KEY_PRESSED,
        key -> {
          if (key.getCode() == KeyCode.TAB) {
            ring.on = true;
            // Focusing a control that has no focus style wouldn't trigger a repaint.
            Platform.requestNextPulse();
          }
        });
    window.addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> ring.turnOff());
    return ring;
  }

  private FocusRing() {
    getStyleClass().add("focus-ring");
    setManaged(false);
    setMouseTransparent(true);
    setVisible(false);
    setViewOrder(-1);
    sceneProperty()
        .addListener((_, oldScene, newScene) -> {
          if (oldScene != null) {
            oldScene.removePostLayoutPulseListener(follow);
          }
          if (newScene != null) {
            newScene.addPostLayoutPulseListener(follow);
          }
        });
  }

  /** True while the user moves between controls by keyboard. */
  public boolean isOn() {
    return on;
  }

  public void turnOff() {
    on = false;
    setVisible(false);
  }

  /** Moves to the focused control. */
  public void follow() {
    Node owner = on ? getScene().getFocusOwner() : null;
    setVisible(owner != null);
    if (owner != null) {
      Bounds bounds = getParent().sceneToLocal(owner.localToScene(owner.getLayoutBounds()));
      resizeRelocate(bounds.getMinX(), bounds.getMinY(), bounds.getWidth(), bounds.getHeight());
    }
  }
}
