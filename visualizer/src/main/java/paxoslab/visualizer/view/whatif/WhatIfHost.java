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

  /** True unless the start page is shown, or no run is open. */
  boolean watches();

  /** True if a lecture stops at the current event. */
  boolean isAtStop();

  /** Opens a branch at the event with an index; the screen stays the same. */
  void show(Branch branch, int index, boolean byHand);

  void goTo(int index);

  /** The screen that is shown. */
  Node screen();

  void put(Node screen);

  /** Returns to the desk, or to the slides. */
  void back();

  boolean presents();

  /** Returns the focus to the screen. */
  void focus();

  void say(String text);

  /** Shows a text until the next one replaces it. */
  void progress(String text);
}
