package paxoslab.visualizer.view.debugger;

import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import paxoslab.debug.NodeStep;
import paxoslab.debug.Recording;
import paxoslab.debug.Variable;

/**
 * The debugger's recording of one node, with two indexes that are computed once because every
 * update of the pane needs them. A recording consists of steps. A step is the code that the node
 * ran for one message, timer or call, and is identified by the id of the event that triggered it.
 *
 * @param stepEvents the ids of the steps that ran at least one line of the student's code
 * @param changingFields the paths of the node's top-level fields that change after construction,
 *     other than by a restart
 */
record NodeRecording(
    Recording recording, NavigableSet<Integer> stepEvents, Set<String> changingFields) {
  static NodeRecording of(Recording recording) {
    Set<String> changingFields = new HashSet<>();
    // Skip TWIN_CHECK, a pseudo step after the run that shows a copy of the state machine.
    int lastStepEvent =
        recording.steps().stream()
            .filter(step -> step != NodeStep.TWIN_CHECK)
            .reduce(-1, Math::max);
    for (Variable field : recording.fields(lastStepEvent)) {
      if (recording.history(field.path()).stream()
          .anyMatch(change -> change.event() >= 0 && !change.restart())) {
        changingFields.add(field.path());
      }
    }
    return new NodeRecording(recording, new TreeSet<>(recording.steps()), changingFields);
  }

  /**
   * Returns the step that contains an event. If that step ran none of the student's lines, returns
   * the latest earlier step that did, if any.
   */
  Optional<NodeStep> stepWithLines(int event) {
    Optional<NodeStep> step = recording.step(event);
    Integer earlierStepEvent = stepEvents.floor(event);
    return step.isPresent() && step.get().lines().isEmpty() && earlierStepEvent != null
        ? recording.step(earlierStepEvent)
        : step;
  }
}
