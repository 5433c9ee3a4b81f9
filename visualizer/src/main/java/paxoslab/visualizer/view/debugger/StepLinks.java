package paxoslab.visualizer.view.debugger;

import static paxoslab.visualizer.view.widgets.MoveDirection.BACKWARDS;
import static paxoslab.visualizer.view.widgets.MoveDirection.FORWARDS;

import java.util.List;
import javafx.scene.control.Button;
import org.jspecify.annotations.Nullable;
import paxoslab.debug.NodeStep;
import paxoslab.debug.Position;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The buttons in the debugger's header that jump from the shown step to a related one, such as the
 * step that sent its message.
 */
final class StepLinks {
  private final Button failingStep;
  private final Button restore;
  private final Button whereApplied;
  private final Button sender;
  private final Button previous;
  private final Button next;

  StepLinks(DebuggerPane pane) {
    failingStep =
        link("Failing step", "Go to the step that the report names", pane::goToFailingStep);
    restore =
        link("Restore", "Go to where this node restarted or restored its state", pane::goToRestore);
    whereApplied =
        link(
            "Where applied", "Go to where a server applied this operation", pane::goToWhereApplied);
    sender = link("Sender", "Go to where this message was sent", pane::goToSender);
    previous =
        Styles.button(
            Icon.BACK, "", "This node's previous step", () -> pane.goToAdjacentStep(BACKWARDS));
    next =
        Styles.button(
            Icon.NEXT, "", "This node's next step", () -> pane.goToAdjacentStep(FORWARDS));
  }

  private static Button link(String text, String description, Runnable action) {
    return Styles.textButton(text, description, action, "link");
  }

  List<Button> buttons() {
    return List.of(failingStep, restore, whereApplied, sender, previous, next);
  }

  /** Offers only the buttons that lead somewhere from the shown position. */
  void update(
      RelatedSteps related, Position position, @Nullable NodeStep step, TraceEvent playheadEvent) {
    Styles.setShown(
        failingStep, related.failing().isPresent() && !related.isFailing(position, step));
    Styles.setShown(restore, related.restore().isPresent() && related.isFailing(position, step));
    boolean isClientEvent =
        playheadEvent.peer() == position.node() && related.run().isClient(position.node());
    Styles.setShown(whereApplied, isClientEvent && related.session().problem().isEmpty());
    Styles.setShown(sender, !isClientEvent && related.sender(position).isPresent());
    previous.setDisable(related.adjacent(position, BACKWARDS).isEmpty());
    next.setDisable(related.adjacent(position, FORWARDS).isEmpty());
  }
}
