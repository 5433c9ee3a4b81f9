package paxoslab.visualizer.view.debugger;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.debug.FailingStep;
import paxoslab.debug.Position;
import paxoslab.debug.Step;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Place;

/** Finds the positions that the pane's links lead to. */
record RelatedSteps(Timeline run, DebugSession session) {
  /** The step that the report names; empty if the run passed, or the course's hints withhold it. */
  Optional<Position> failing() {
    return session.failing().map(FailingStep::at);
  }

  /** Where the failing node may have lost state. */
  Optional<Position> restore() {
    return session.failing().map(FailingStep::restore);
  }

  /**
   * The failing step, if it explains an event better than that event's own step: at a violation
   * that another node noticed, and at the end of a stalled run, whose last event is arbitrary.
   */
  Optional<Position> failingAt(TraceEvent event) {
    if (isStalled() && event.id() == run.event(run.size() - 1).id()) {
      return failing().map(step -> new Position(step.node(), event.id(), null));
    }
    boolean isViolation =
        run.trace().failure().filter(failure -> failure.at() == event.id()).isPresent();
    return failing()
        .filter(
            step ->
                step.event() == event.id()
                    || (isViolation
                        && (step.node() != event.peer() || step.event() == Step.TWIN_CHECK)));
  }

  /** The fields that the failing line read, if this is its step. */
  List<String> fieldsRead(Position at, @Nullable Step step) {
    return session
        .failing()
        .filter(any -> isFailing(at, step))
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
        .filter(
            one ->
                one.kind() == Finding.Kind.PROGRESS
                    || one.facts().waited() > 0
                    || one.severity() == Severity.BOUND)
        .isPresent();
  }

  boolean isFailing(Position at, @Nullable Step step) {
    return failing()
        .filter(own -> own.node() == at.node())
        .filter(
            own ->
                own.event() == at.event() || (step != null && step.events().contains(own.event())))
        .isPresent();
  }

  /** The send of the message that began the step; empty if the test scripted it. */
  Optional<Position> sender(Position at) {
    int woke =
        session
            .recording(at.node())
            .flatMap(node -> node.recording().step(at.event()))
            .filter(step -> step.events().contains(at.event()))
            .map(Step::event)
            .orElse(at.event());
    return run.run()
        .event(woke)
        .flatMap(event -> run.run().event(event.send()))
        .filter(sent -> !TraceEvent.PLAYED.equals(sent.at()))
        .map(sent -> new Position(sent.peer(), sent.id(), Place.of(sent.at()).orElse(null)));
  }

  /** The same node's next or previous step that ran a line. */
  Optional<Position> adjacent(Position at, boolean forwards) {
    return session
        .recording(at.node())
        .map(
            node -> {
              int here = node.stepWithLines(at.event()).map(Step::event).orElse(at.event());
              return forwards ? node.steps().higher(here) : node.steps().lower(here);
            })
        .map(event -> new Position(at.node(), event, null));
  }
}
