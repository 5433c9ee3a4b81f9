package paxoslab.visualizer.view.run;

import java.util.List;
import java.util.Map;
import paxoslab.diagnose.Hints;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.playback.Playhead;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.source.CourseHints;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.view.widgets.CanvasPainter;

/**
 * An open run, with everything that the views need to draw it.
 *
 * @param code the sources of the run
 * @param namesLine false if the course leaves it to the student to find the buggy line
 */
public record RunScreen(
    Timeline timeline, Playhead playhead, Diagram diagram, RunSources code, boolean namesLine) {

  private static final Header NO_HEADER = new Header("", "", 0, Map.of(), List.of(), null, null, 0);

  /** An empty run, for a window that has opened none yet. */
  public static final RunScreen NONE =
      of(new Timeline(new Trace(NO_HEADER, List.of(), List.of(), List.of())));

  public static RunScreen of(Timeline timeline) {
    // Find the code first, because that loads the run's lab, whose labels the rest uses.
    return of(timeline, RunSources.find(timeline.trace().header()), true);
  }

  /**
   * The next run of a what-if or manual run. It reuses the sources, because rereading would slow
   * each step.
   */
  public RunScreen branch(Timeline next) {
    boolean same = next.trace().header().equals(timeline.trace().header());
    return same ? of(next, code, true) : of(next);
  }

  private static RunScreen of(Timeline timeline, RunSources code, boolean namesLine) {
    Diagram diagram = new Diagram(timeline, CanvasPainter.measure());
    return new RunScreen(timeline, new Playhead(timeline), diagram, code, namesLine);
  }

  /**
   * This run, without its violations' source lines if the course's {@code hints} setting hides
   * them.
   */
  public RunScreen under(Hints hints) {
    return hints == Hints.NONE && namesLine
        ? of(CourseHints.withoutLines(timeline), code, false)
        : this;
  }

  /** The code that a headline or an exported page may quote. */
  public RunSources quotable() {
    return namesLine ? code : RunSources.NONE;
  }

  public int index() {
    return playhead.index();
  }

  public Captions captions() {
    return new Captions(timeline);
  }

  public String caption() {
    return captions().at(index());
  }
}
