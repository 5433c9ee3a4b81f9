package paxoslab.visualizer.view.cluster;

import paxoslab.visualizer.cluster.live.ClusterPlayer;

/** The services that a {@link ClusterView} needs from its window. */
public interface ClusterWindow {
  /** Shows the same moment as a space-time diagram, with the debugger or without. */
  void showDiagram(boolean debugger);

  /** True for a saved live run that the user is only watching. */
  boolean canResume(ClusterPlayer player);

  /** Lets the user give commands in a saved live run. */
  void resume();

  /** Writes the live run to a new file. */
  void save();

  void showStart();

  void showKeys();

  void toggleFullScreen();

  void otherTheme();

  /** Shows a notice, or removes it if the text is empty. */
  void say(String text);
}
