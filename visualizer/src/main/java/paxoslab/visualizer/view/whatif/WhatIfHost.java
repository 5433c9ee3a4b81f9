package paxoslab.visualizer.view.whatif;

import java.util.List;
import javafx.scene.Node;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.view.run.OpenRun;

/** The services that {@link WhatIfController} needs from the window that shows its runs. */
public interface WhatIfHost {
  /** The run on the screen. */
  OpenRun run();

  /** The run that was opened, of which the one on the screen may be a branch. */
  OpenRun recorded();

  /** True if a run is open, and neither the start page nor the cluster view covers it. */
  boolean showsRun();

  /** The events of the current step of a replay; none on a single event or in a lecture. */
  List<Integer> eventsOfStep();

  /** True if a lecture stops at the current event. */
  boolean isAtLectureStop();

  /** True if the screen is a lecture's slide that draws the ring. */
  boolean showsLectureOnRing();

  /**
   * Makes a branch the open run, at an event index, without switching screens. {@code byHand} is
   * true for a manual run.
   */
  void show(Branch branch, int index, boolean byHand);

  void goTo(int index);

  /** The screen that is shown. */
  Node screen();

  void switchTo(Node screen);

  /**
   * Returns to the run's main screen: the slides while presenting, and otherwise the default
   * screen.
   */
  void showMainScreen();

  boolean isPresenting();

  /** Returns the focus to the screen. */
  void focus();

  /** Shows a notice that disappears by itself. An empty text removes the current one. */
  void showNotice(String text);

  /** Shows a text until the next one replaces it. */
  void showProgress(String text);
}
