package paxoslab.visualizer.steps;

import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.state.Operations;

/** Whether a replay has steps for the messages and calls of Paxos. */
enum PaxosVisibility {
  SHOWN,
  HIDDEN;

  /**
   * Hides Paxos in a run with client operations, which explain a service better, unless a Paxos
   * message is evidence of the run's violation.
   */
  static PaxosVisibility forRun(Timeline run) {
    if (Operations.of(run).all().isEmpty()) {
      return SHOWN;
    }
    boolean hasPaxosEvidence =
        Evidence.of(run).numbers().keySet().stream()
            .map(run::phase)
            .anyMatch(phase -> phase != null && phase != Phase.OTHER);
    return hasPaxosEvidence ? SHOWN : HIDDEN;
  }
}
