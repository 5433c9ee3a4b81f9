package paxoslab.course.grading;

import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import paxoslab.trace.Trace;

/**
 * Draws a run that violated a rule. The implementation is in another module, so {@link
 * ServiceLoader} finds it.
 */
public interface DiagramMaker {
  /** The run as an SVG document, up to the violation. */
  String svg(Trace trace);

  /**
   * Explains the violation in a few steps with the student's lines, as an HTML fragment with its
   * own style and no scripts. Empty if the run has no step to show.
   *
   * @param sources the student's sources by file name, never the reference's
   */
  Optional<String> story(Trace trace, Map<String, String> sources);

  /** The implementation on the class path, if there is one. */
  static Optional<DiagramMaker> find() {
    return ServiceLoader.load(DiagramMaker.class).findFirst();
  }
}
