package paxoslab.visualizer.playback;

import java.math.BigDecimal;
import java.util.Optional;
import paxoslab.trace.Finding;

/**
 * Recognizes a run that fails because its test waited in vain. No event records the end of the
 * wait, so diagrams have to show it separately.
 */
public final class MissedDeadline {

  private MissedDeadline() {}

  /**
   * True if the violation is a missed deadline or a stuck task that is shown at the end of the run.
   */
  static boolean isReasonOf(Finding finding) {
    // If the violation has a step-by-step proof, it is shown at the proof's last step instead.
    return finding.isStall() && (finding.kind() != Finding.Kind.OTHER || finding.steps().isEmpty());
  }

  /** True for the last event of a run that misses a deadline. That event itself is irrelevant. */
  public static boolean endsAt(int index, Timeline timeline) {
    return index == timeline.size() - 1
        && timeline.trace().findings().stream().anyMatch(MissedDeadline::isReasonOf);
  }

  /**
   * The length of the missed deadline, such as {@code 30 s}, if the peers were idle for most of it;
   * otherwise empty.
   */
  public static Optional<String> durationText(Timeline timeline) {
    long lastEventMicros = timeline.size() == 0 ? 0 : timeline.time(timeline.size() - 1);
    return timeline.trace().findings().stream()
        .map(finding -> finding.facts().waited())
        .filter(micros -> micros > 2 * lastEventMicros)
        .map(micros -> BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString() + " s")
        .findFirst();
  }
}
