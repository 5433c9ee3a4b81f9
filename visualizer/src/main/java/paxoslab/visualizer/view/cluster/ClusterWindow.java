package paxoslab.visualizer.view.cluster;

import paxoslab.debug.DebugException;
import paxoslab.debug.Debugger;
import paxoslab.trace.Trace;
import paxoslab.visualizer.cluster.live.ClusterPlayer;

/** The services that a {@link ClusterView} needs from its window. */
public interface ClusterWindow {
  /** Shows an event in the space-time diagram, with the debugger or without. */
  void showDiagram(int index, boolean debugger);

  /** True if the cluster was started from a lecture's slide, which then replaces the diagram. */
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

  /** True if the lab of a live run has a recorded lecture. */
  boolean hasLecture(ClusterPlayer player);

  /** Opens the first of them. */
  void showLecture();

  /** The speed that the player's bar shows. */
  double speed();

  void changeSpeed(int by);

  boolean showsKeys();

  void toggleFullScreen();

  /** Shows a notice, or removes it if the text is empty. */
  void say(String text);
}
