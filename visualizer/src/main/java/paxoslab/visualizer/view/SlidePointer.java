package paxoslab.visualizer.view;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import javafx.scene.Cursor;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.cluster.ClickableMessage;
import paxoslab.visualizer.cluster.MessageCard;
import paxoslab.visualizer.cluster.RingSlide;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.view.widgets.CanvasPainter;
import paxoslab.visualizer.view.widgets.CanvasView;

/**
 * Handles the mouse on a slide. On a ring, a click on a message or node opens a card that lists its
 * fields. Beside the lanes, a click on a log's cell opens its instance.
 */
final class SlidePointer {
  /** A click within this many pixels of a message selects it. */
  private static final double CLICK_TOLERANCE = 8;

  private final CanvasView canvas;
  private final Supplier<Optional<RingSlide>> ring;
  private final TextMeasure measure = CanvasPainter.measure();
  private @Nullable ClickableMessage selected;

  /** Receives the index of a node that was clicked. */
  IntConsumer onNode = _ -> {};

  /**
   * Listens to a canvas. {@code ring} returns empty while the canvas shows a space-time diagram or
   * an animation.
   */
  SlidePointer(
      CanvasView canvas,
      Supplier<Optional<RingSlide>> ring,
      Function<Point, OptionalInt> instanceAt,
      IntConsumer openInstance) {
    this.canvas = canvas;
    this.ring = ring;
    canvas.setOnMouseMoved(mouse ->
        canvas.setCursor(
            messageAt(mouse).isPresent()
                    || nodeAt(mouse).isPresent()
                    || instanceAt.apply(point(mouse)).isPresent()
                ? Cursor.HAND
                : Cursor.DEFAULT));
    canvas.setOnMousePressed(this::press);
    canvas.setOnMouseClicked(mouse -> {
      if (mouse.getButton() == MouseButton.PRIMARY) {
        instanceAt.apply(point(mouse)).ifPresent(openInstance);
      }
    });
  }

  private static Point point(MouseEvent mouse) {
    return new Point(mouse.getX(), mouse.getY());
  }

  private void press(MouseEvent mouse) {
    if (mouse.getButton() == MouseButton.PRIMARY) {
      selected = messageAt(mouse).orElse(null);
      if (selected == null) {
        nodeAt(mouse).ifPresent(onNode::accept);
      }
      canvas.repaint();
    }
  }

  private Optional<ClickableMessage> messageAt(MouseEvent mouse) {
    Box spot = Box.around(point(mouse), CLICK_TOLERANCE, CLICK_TOLERANCE);
    return ring.get().stream()
        .flatMap(slide -> slide.messages(canvas.frame(), measure).stream())
        .filter(message -> message.box().overlaps(spot))
        .findFirst();
  }

  private Optional<Integer> nodeAt(MouseEvent mouse) {
    return ring.get().flatMap(slide -> slide.nodeAt(point(mouse), canvas.frame(), measure));
  }

  /** Adds the card of the selected message to the slide's drawing. */
  Drawing withCard(Drawing drawing) {
    return selected == null
        ? drawing
        : MessageCard.drawOver(drawing, selected, 0, canvas.frame().theme(), measure);
  }

  /** Closes the selected message's card. Returns false if none was open. */
  boolean closeCard() {
    boolean wasOpen = selected != null;
    selected = null;
    canvas.repaint();
    return wasOpen;
  }
}
