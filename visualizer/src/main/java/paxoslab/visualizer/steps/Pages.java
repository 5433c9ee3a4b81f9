package paxoslab.visualizer.steps;

import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.playback.Timeline;

/** Divides the steps of a {@link ReplayPart} into pages that each fit a screen. */
sealed interface Pages permits BallotPages, StepPages {
  static Pages of(Timeline run, ReplayPart part) {
    return run.isPaxosAlone() ? new BallotPages(run, part) : new StepPages(run, part);
  }

  /**
   * The diagram of a step, or of an event on a step's page.
   *
   * @param number the step within the part, from 0
   * @param index the current event
   * @param current the arrows and symbols to highlight
   * @param instance the Paxos instance that the state table shows; -1 for the latest
   */
  Content.Replay diagram(int number, int index, Layer current, int instance);
}
