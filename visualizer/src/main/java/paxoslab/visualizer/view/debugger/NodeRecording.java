package paxoslab.visualizer.view.debugger;

import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import paxoslab.debug.Recording;
import paxoslab.debug.Step;
import paxoslab.debug.Variable;

/**
 * A node's recording, with the summaries that would take too long to compute at every step.
 *
 * @param steps the events at which its steps with lines begin
 * @param changing the top-level variables that change after the start
 */
record NodeRecording(Recording recording, NavigableSet<Integer> steps, Set<String> changing) {
  static NodeRecording of(Recording recording) {
    Set<String> changing = new HashSet<>();
    int last =
        recording.steps().stream().filter(step -> step != Step.TWIN_CHECK).reduce(-1, Math::max);
    for (Variable field : recording.fields(last)) {
      if (recording.history(field.path()).stream()
          .anyMatch(change -> change.event() >= 0 && !change.restart())) {
        changing.add(field.path());
      }
    }
    return new NodeRecording(recording, new TreeSet<>(recording.steps()), changing);
  }

  /** The step of an event; if it ran no line, the last one before it that did. */
  Optional<Step> stepWithLines(int event) {
    Optional<Step> own = recording.step(event);
    Integer earlier = steps.floor(event);
    return own.isPresent() && own.get().lines().isEmpty() && earlier != null
        ? recording.step(earlier)
        : own;
  }
}
