package paxoslab.visualizer.view.debugger;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.debug.FailingStep;
import paxoslab.debug.NodeStep;
import paxoslab.debug.Position;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.view.widgets.MoveDirection;
import paxoslab.wire.Location;
import paxoslab.wire.Place;

/**
 * Finds the steps that the debugger's links lead to. A step is the code that a node ran for one
 * message, timer or call. A result may be empty while the session is still computing it.
 */
record RelatedSteps(Timeline run, DebugSession session) {
  /**
   * The step that the failure report blames; empty if the run passed, or the course's {@code hints}
   * setting hides it.
   */
  Optional<Position> failing() {
    return session.failingStep().map(FailingStep::at);
  }

  /** The failing node's last restart or restore, where it may have lost state. */
  Optional<Position> restore() {
    return session.failingStep().map(FailingStep::restore);
  }

  /**
   * Returns the failing node's position if the debugger should show it at this event. That is so at
   * the failing step's own event, at a violation that was detected elsewhere, and at the end of a
   * stalled run, whose last event is arbitrary.
   */
  Optional<Position> failingAt(TraceEvent event) {
    if (isStalled() && event.id() == run.size() - 1) {
      return failing().map(step -> new Position(step.node(), event.id(), /* line= */ null));
    }
    boolean isViolation =
        run.trace().failure().filter(failure -> failure.at() == event.id()).isPresent();
    return failing()
        .filter(step ->
            step.event() == event.id()
                || (isViolation
                    && (step.node() != event.peer() || step.event() == NodeStep.TWIN_CHECK)));
  }

  /** The fields that the failing line read, if this is its step. */
  List<String> fieldsRead(Position position, @Nullable NodeStep step) {
    return session
        .failingStep()
        .filter(_ -> isFailing(position, step))
        .map(FailingStep::fields)
        .orElse(List.of());
  }

  /** True near the end of a run that failed because something didn't happen in time. */
  boolean isStalledAt(TraceEvent event) {
    return !VirtualTime.isLongAgo(event.t(), run.event(run.size() - 1).t()) && isStalled();
  }

  private boolean isStalled() {
    return run.trace()
        .failure()
        .filter(failure ->
            failure.kind() == Finding.Kind.PROGRESS
                || failure.isStall()
                || failure.severity() == Severity.BOUND)
        .isPresent();
  }

  boolean isFailing(Position position, @Nullable NodeStep step) {
    return failing()
        .filter(failing -> failing.node() == position.node())
        .filter(failing ->
            failing.event() == position.event()
                || (step != null && step.events().contains(failing.event())))
        .isPresent();
  }

  /** The send of the message that began the step; empty if the test scripted it. */
  Optional<Position> sender(Position position) {
    int triggerEvent =
        session
            .recording(position.node())
            .flatMap(node -> node.recording().step(position.event()))
            .filter(step -> step.events().contains(position.event()))
            .map(NodeStep::event)
            .orElse(position.event());
    return run.run()
        .event(triggerEvent)
        .flatMap(event -> run.run().event(event.send()))
        .filter(sent -> sent.at() != Location.Scripted.BY_TEST)
        .map(sent -> new Position(sent.peer(), sent.id(), Place.of(sent.at()).orElse(null)));
  }

  /** The same node's next or previous step that ran a line. */
  Optional<Position> adjacent(Position position, MoveDirection direction) {
    return session
        .recording(position.node())
        .map(node -> {
          int currentStepEvent =
              node.stepWithLines(position.event()).map(NodeStep::event).orElse(position.event());
          return direction.isForwards()
              ? node.stepEvents().higher(currentStepEvent)
              : node.stepEvents().lower(currentStepEvent);
        })
        .map(event -> new Position(position.node(), event, /* line= */ null));
  }
}
