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
import paxoslab.visualizer.cluster.Stroke;
import paxoslab.visualizer.cluster.live.ClusterCommands;
import paxoslab.visualizer.cluster.live.ClusterPlayer;
import paxoslab.visualizer.cluster.live.OpenCards;
import paxoslab.visualizer.drawing.canvas.Point;

/** Handles the mouse on the ring: clicks on what is drawn, and a drag that draws a partition. */
final class RingPointer {
  /** A shorter drag, in pixels, is a click. */
  private static final double SHORTEST_LINE = 40;

  private final ClusterPlayer player;
  private final ClusterCommands commands;
  private final OpenCards cards;
  private final Runnable changed;

  /** The targets of the frame on the screen. */
  @Nullable ClusterTargets targets;

  /** Where the button was pressed, if nothing but a link is there. */
  private @Nullable Point start;

  private @Nullable Stroke line;

  RingPointer(ClusterPlayer player, ClusterCommands commands, OpenCards cards, Runnable changed) {
    this.player = player;
    this.commands = commands;
    this.cards = cards;
    this.changed = changed;
  }

  void listenTo(Node ring) {
    ring.setOnMousePressed(
        mouse -> {
          ring.requestFocus();
          press(mouse);
        });
    ring.setOnMouseDragged(this::drag);
    ring.setOnMouseReleased(mouse -> release());
    ring.setOnScroll(this::scroll);
    ring.setOnMouseMoved(
        mouse -> {
          boolean isTarget = click(point(mouse)).or(() -> link(point(mouse))).isPresent();
          ring.setCursor(isTarget ? Cursor.HAND : Cursor.DEFAULT);
        });
  }

  /** The line that the user is drawing. */
  @Nullable Stroke line() {
    return line;
  }

  private static Point point(MouseEvent mouse) {
    return new Point(mouse.getX(), mouse.getY());
  }

  /** A click acts when the button is pressed, because a message moves on. */
  private void press(MouseEvent mouse) {
    if (mouse.getButton() == MouseButton.PRIMARY) {
      Optional<Runnable> action = click(point(mouse));
      boolean onRing = targets != null && targets.isOnRing(point(mouse));
      start = action.isEmpty() && onRing && player.takesCommands() ? point(mouse) : null;
      commands.deselectMessage();
      action.ifPresent(Runnable::run);
      changed.run();
    }
  }

  private void drag(MouseEvent mouse) {
    if (start != null) {
      boolean isLine = start.distance(point(mouse)) >= SHORTEST_LINE;
      line = isLine ? new Stroke(start, point(mouse)) : null;
      changed.run();
    }
  }

  private void release() {
    if (line != null && targets != null) {
      List<Integer> side = targets.leftOf(line);
      commands.give(() -> commands.partition(side));
    } else if (start != null) {
      link(start).ifPresent(Runnable::run);
    }
    start = null;
    line = null;
    changed.run();
  }

  private void scroll(ScrollEvent wheel) {
    if (targets != null && wheel.getDeltaY() != 0) {
      targets
          .scrollerAt(new Point(wheel.getX(), wheel.getY()))
          .ifPresent(card -> card.accept(-wheel.getDeltaY()));
      changed.run();
    }
  }

  private Optional<Runnable> click(Point point) {
    ClusterTargets drawn = targets;
    if (drawn == null) {
      return Optional.empty();
    }
    return drawn
        .buttonAt(point)
        .or(() -> drawn.headlineAt(point).map(item -> () -> rewindTo(item.index())))
        .or(() -> drawn.nodeAt(point).map(lane -> () -> select(lane)))
        .or(() -> drawn.messageAt(point).map(flight -> () -> commands.selectMessage(flight)));
  }

  private Optional<Runnable> link(Point point) {
    if (targets == null || !player.takesCommands()) {
      return Optional.empty();
    }
    return targets
        .linkAt(point)
        .map(ends -> () -> commands.give(() -> commands.toggleLink(ends.get(0), ends.get(1))));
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
