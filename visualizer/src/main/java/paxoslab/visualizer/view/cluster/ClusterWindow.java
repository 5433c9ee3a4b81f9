package paxoslab.visualizer.view.cluster;

import java.util.Optional;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debugger;
import paxoslab.trace.Trace;
import paxoslab.visualizer.cluster.live.ClusterPlayer;
import paxoslab.visualizer.view.run.HeadlinePane;

/** The services that a {@link ClusterView} needs from its window. */
public interface ClusterWindow {
  /**
   * Shows an event in the space-time diagram, optionally with the debugger open. Without the
   * debugger, it returns to the slide instead if {@link #returnsToSlide} is true.
   */
  void showDiagram(int eventIndex, boolean debugger);

  /** True if the cluster was started from a lecture's slide, so that leaving it returns there. */
  boolean returnsToSlide();

  /** Opens the debugger for a player's run. It is called in the background. */
  Debugger debugger(Trace run, ClusterPlayer player) throws DebugException;

  Runs runs();

  /** Saves and restarts the run that is shown. */
  interface Runs {

    /** Lets the user give commands in a saved live run. */
    void resume();

    /** Compiles the live run's code again, and gives it the same commands. */
    void rerun();

    /** Writes the live run to a new file. */
    void save();
  }

  /** The action that opens the first lecture of a live run's lab; empty if the lab has none. */
  Optional<Runnable> lectureOpener(ClusterPlayer player);

  /** The playback speed, where 1 is normal. */
  double speed();

  /** Selects the next faster speed for 1, and the next slower one for -1. */
  void changeSpeed(int notches);

  /** Gives a headline the size of a slide's during a presentation, and otherwise its usual size. */
  void styleHeadline(HeadlinePane headline);

  boolean isHelpShown();

  /** Shows a notice, or removes it if the text is empty. */
  void say(String text);
}
