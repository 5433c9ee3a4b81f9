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
 * @param showsBlamedLine false if the course leaves it to the student to find the buggy line
 */
public record OpenRun(
    Timeline timeline,
    Playhead playhead,
    Diagram diagram,
    RunSources code,
    boolean showsBlamedLine) {

  private static final Header NO_HEADER = new Header("", "", 0, Map.of(), List.of(), null, null, 0);

  /** An empty run, for a window that has opened none yet. */
  public static final OpenRun NONE =
      of(new Timeline(new Trace(NO_HEADER, List.of(), List.of(), List.of())));

  public static OpenRun of(Timeline timeline) {
    // Find the code first, because that loads the run's lab, whose labels the rest uses.
    return of(timeline, RunSources.find(timeline.trace().header()));
  }

  /**
   * Opens the next run of a what-if or manual run. If it has the same header, it reuses this run's
   * sources, because rereading them would slow each step.
   */
  public OpenRun branch(Timeline next) {
    boolean sameHeader = next.trace().header().hasSameOrigin(timeline.trace().header());
    return sameHeader ? of(next, code) : of(next);
  }

  public static OpenRun of(Timeline timeline, RunSources code) {
    return of(timeline, code, /* showsBlamedLine= */ true);
  }

  private static OpenRun of(Timeline timeline, RunSources code, boolean showsBlamedLine) {
    Diagram diagram = new Diagram(timeline, CanvasPainter.measure());
    return new OpenRun(timeline, new Playhead(timeline), diagram, code, showsBlamedLine);
  }

  /**
   * This run, without its violations' source lines if the course's {@code hints} setting hides
   * them.
   */
  public OpenRun withHints(Hints hints) {
    return hints == Hints.NONE && showsBlamedLine
        ? of(CourseHints.withoutLines(timeline), code, /* showsBlamedLine= */ false)
        : this;
  }

  /** The code that a headline or an exported page may quote. */
  public RunSources quotableSources() {
    return showsBlamedLine ? code : RunSources.NONE;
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
