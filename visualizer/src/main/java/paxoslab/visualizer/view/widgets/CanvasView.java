package paxoslab.visualizer.view.widgets;

import java.util.function.Function;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.canvas.Canvas;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Theme;

/** A canvas that fills its space in the window and paints a drawing. */
public class CanvasView extends StackPane {
  private final Canvas canvas = new Canvas();
  private @Nullable Function<DrawingOptions, Drawing> painter;
  private boolean stale;

  @SuppressWarnings("this-escape") // Nothing is painted until paint is called.
  public CanvasView(String accessibleName) {
    canvas.setManaged(false);
    canvas.widthProperty().bind(widthProperty());
    canvas.heightProperty().bind(heightProperty());
    layoutBoundsProperty().addListener((_, _, _) -> repaint());
    getChildren().add(canvas);
    getStyleClass().add("picture");
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    setAccessibleText(accessibleName);
    // The theme may have changed while this view was not in a scene.
    sceneProperty().addListener((_, _, _) -> repaint());
  }

  public void setPainter(Function<DrawingOptions, Drawing> newPainter) {
    painter = newPainter;
    repaint();
  }

  /** Schedules a repaint for the next layout pass. Repeated calls are coalesced. */
  public void repaint() {
    stale = true;
    setNeedsLayout(true);
    // A layout pass that moves a node can leave an ancestor marked as dirty, with no pass scheduled
    // for it. The request above would end there, and the old drawing would stay (JDK-8360940).
    for (Parent ancestor = getParent(); ancestor != null; ancestor = ancestor.getParent()) {
      if (ancestor.isNeedsLayout()) {
        ancestor.requestLayout();
      }
    }
  }

  /** The current size and theme. */
  public DrawingOptions frame() {
    return new DrawingOptions(getWidth(), getHeight(), theme(), 1);
  }

  /** The theme of the enclosing window; dark if there is none. */
  private Theme theme() {
    for (Node node = this; node != null; node = node.getParent()) {
      if (node instanceof Appearance window) {
        return window.theme();
      }
    }
    return Theme.DARK;
  }

  @Override
  protected void layoutChildren() {
    super.layoutChildren();
    if (stale && painter != null && getWidth() > 0 && getHeight() > 0) {
      stale = false;
      CanvasPainter.paint(painter.apply(frame()), canvas.getGraphicsContext2D());
    }
  }
}
