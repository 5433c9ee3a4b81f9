package paxoslab.visualizer.view;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javafx.animation.KeyFrame;
import javafx.animation.KeyValue;
import javafx.animation.Timeline;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The hints for keys in a slide's header. They use only the width that the header has left over,
 * and fade soon after the slides appear or the mouse stops.
 */
final class SlideHints extends Region {
  private static final Duration FADE_START = Duration.seconds(4);
  private static final Duration FADE_END = Duration.seconds(5);

  private final List<Label> hints;
  private final Set<Label> unavailable = new HashSet<>();
  private final DoubleProperty hintOpacity = new SimpleDoubleProperty(1);
  final Timeline fade =
      new Timeline(
          new KeyFrame(FADE_START, new KeyValue(hintOpacity, 1)),
          new KeyFrame(FADE_END, new KeyValue(hintOpacity, 0)));
  private @Nullable Label pinned;

  /** Takes the hints in the order of their importance, and places them from right to left. */
  SlideHints(List<Label> hints) {
    this.hints = hints;
    getChildren().addAll(hints);
    setMinSize(0, 0);
    setPrefSize(0, 0);
    hintOpacity.addListener((property, oldValue, newValue) -> updateOpacity());
    sceneProperty().addListener((property, oldValue, newValue) -> reveal());
  }

  void reveal() {
    fade.stop();
    hintOpacity.set(1);
    if (getScene() != null) {
      fade.playFromStart();
    }
  }

  void offer(Label hint, boolean available) {
    boolean changed = available ? unavailable.remove(hint) : unavailable.add(hint);
    if (changed) {
      requestLayout();
    }
  }

  /** Keeps one hint from fading; null keeps none. */
  void pin(@Nullable Label hint) {
    pinned = hint;
    updateOpacity();
  }

  private void updateOpacity() {
    hints.forEach(hint -> hint.setOpacity(hint.equals(pinned) ? 1 : hintOpacity.get()));
  }

  @Override
  protected void layoutChildren() {
    double right = getWidth();
    for (Label hint : hints) {
      hint.autosize();
      hint.setVisible(!unavailable.contains(hint) && hint.getWidth() <= right);
      if (hint.isVisible()) {
        hint.relocate(right - hint.getWidth(), (getHeight() - hint.getHeight()) / 2);
        right -= hint.getWidth() + hint.getFont().getSize();
      }
    }
  }
}
