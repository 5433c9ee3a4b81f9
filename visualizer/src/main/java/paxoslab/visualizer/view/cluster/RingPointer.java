package paxoslab.visualizer.view.cluster;

import java.util.List;
import java.util.Optional;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.cluster.ClusterTargets;
import paxoslab.visualizer.cluster.DragLine;
import paxoslab.visualizer.cluster.live.ClusterCommands;
import paxoslab.visualizer.cluster.live.ClusterPlayer;
import paxoslab.visualizer.cluster.live.OpenCards;
import paxoslab.visualizer.drawing.canvas.Point;

/**
 * Handles the mouse in the cluster view. A click selects a server or message, or cuts or restores a
 * network link. Dragging a line across the ring of servers partitions them.
 */
final class RingPointer {
  /** A shorter drag, in pixels, is a click. */
  private static final double MIN_DRAG_DISTANCE = 40;

  private final ClusterPlayer player;
  private final ClusterCommands commands;
  private final OpenCards cards;
  private final Runnable onChanged;

  /** The clickable areas of the last drawn frame; null while no ring is drawn. */
  @Nullable ClusterTargets targets;

  /**
   * Where the mouse button was pressed, if that can begin a drag or a click on a network link; else
   * null.
   */
  private @Nullable Point dragStart;

  private @Nullable DragLine line;

  RingPointer(ClusterPlayer player, ClusterCommands commands, OpenCards cards, Runnable onChanged) {
    this.player = player;
    this.commands = commands;
    this.cards = cards;
    this.onChanged = onChanged;
  }

  void listenTo(Node ring) {
    ring.setOnMousePressed(mouse -> {
      ring.requestFocus();
      press(mouse);
    });
    ring.setOnMouseDragged(this::drag);
    ring.setOnMouseReleased(_ -> release());
    ring.setOnScroll(this::scroll);
    ring.setOnMouseMoved(mouse -> {
      boolean isTarget =
          clickActionAt(point(mouse)).or(() -> linkActionAt(point(mouse))).isPresent();
      ring.setCursor(isTarget ? Cursor.HAND : Cursor.DEFAULT);
    });
  }

  /** The line that the user is drawing. */
  @Nullable DragLine line() {
    return line;
  }

  private static Point point(MouseEvent mouse) {
    return new Point(mouse.getX(), mouse.getY());
  }

  /** Acts on the press rather than the release, by when a message may have moved away. */
  private void press(MouseEvent mouse) {
    if (mouse.getButton() == MouseButton.PRIMARY) {
      Optional<Runnable> action = clickActionAt(point(mouse));
      boolean onRing = targets != null && targets.isOnRing(point(mouse));
      dragStart = action.isEmpty() && onRing && player.takesCommands() ? point(mouse) : null;
      commands.deselectMessage();
      action.ifPresent(Runnable::run);
      onChanged.run();
    }
  }

  private void drag(MouseEvent mouse) {
    if (dragStart != null) {
      boolean isLine = dragStart.distance(point(mouse)) >= MIN_DRAG_DISTANCE;
      line = isLine ? new DragLine(dragStart, point(mouse)) : null;
      onChanged.run();
    }
  }

  private void release() {
    if (line != null && targets != null) {
      List<Integer> side = targets.leftOf(line);
      commands.execute(() -> commands.partition(side));
    } else if (dragStart != null) {
      linkActionAt(dragStart).ifPresent(Runnable::run);
    }
    dragStart = null;
    line = null;
    onChanged.run();
  }

  private void scroll(ScrollEvent wheel) {
    if (targets != null && wheel.getDeltaY() != 0) {
      targets
          .scrollerAt(new Point(wheel.getX(), wheel.getY()))
          .ifPresent(card -> card.accept(-wheel.getDeltaY()));
      onChanged.run();
    }
  }

  private Optional<Runnable> clickActionAt(Point point) {
    ClusterTargets drawn = targets;
    if (drawn == null) {
      return Optional.empty();
    }
    return drawn
        .buttonAt(point)
        .or(() -> drawn.headlineAt(point).map(headline -> () -> rewindTo(headline.index())))
        .or(() -> drawn.nodeAt(point).map(lane -> () -> select(lane)))
        .or(() -> drawn.messageAt(point).map(flight -> () -> commands.selectMessage(flight)));
  }

  private Optional<Runnable> linkActionAt(Point point) {
    if (targets == null || !player.takesCommands()) {
      return Optional.empty();
    }
    return targets
        .linkAt(point)
        .map(ends -> () -> commands.execute(() -> commands.toggleLink(ends.get(0), ends.get(1))));
  }

  void select(int lane) {
    commands.selectServer(lane);
    cards.open(lane);
  }

  private void rewindTo(int index) {
    player.pause();
    player.whenComputed(() -> player.goTo(player.run().motion().atEvent(index).micros()));
  }
}
