package paxoslab.visualizer.drawing;

import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.state.ShardHistory;

/** The diagrams of a failing run besides its verdict. */
public final class FailureDiagrams {
  private FailureDiagrams() {}

  /** The whole diagram that the steps to the violation reveal, with its messages and faults. */
  public static Content story(Timeline run) {
    return ShardHistory.of(run).isPresent()
        ? Content.Run.PROOF
        : new Content.Excerpt(
            EventSelection.of(run).forViolation(Findings.mainViolation(run.trace()).orElseThrow()));
  }
}
