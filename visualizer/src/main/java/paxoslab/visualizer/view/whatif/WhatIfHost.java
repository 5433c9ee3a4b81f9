package paxoslab.visualizer.view.whatif;

import javafx.scene.Node;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.view.run.RunScreen;

/** The services that {@link Branches} needs from the window that shows its runs. */
public interface WhatIfHost {
  /** The run on the screen. */
  RunScreen run();

  /** The run that was opened, of which the one on the screen may be a branch. */
  RunScreen recorded();

  /** True if a run is open, and neither the start page nor the cluster view covers it. */
  boolean watches();

  /** True if a lecture stops at the current event. */
  boolean isAtStop();

  /**
   * Makes a branch the open run, at an event index, without switching screens. {@code byHand} is
   * true for a manual run.
   */
  void show(Branch branch, int index, boolean byHand);

  void goTo(int index);

  /** The screen that is shown. */
  Node screen();

  void put(Node screen);

  /**
   * Returns to the run's main screen: the slides while presenting, and otherwise the default
   * screen.
   */
  void back();

  boolean presents();

  /** Returns the focus to the screen. */
  void focus();

  /** Shows a notice that disappears by itself. */
  void say(String text);

  default void clearNotice() {
    say("");
  }

  /** Shows a text until the next one replaces it. */
  void progress(String text);
}
