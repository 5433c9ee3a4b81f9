package paxoslab.visualizer.playback;

import java.math.BigDecimal;
import java.util.Optional;
import paxoslab.rules.Cause;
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
   * Describes a wait that outlasts the events: a sleep that is blamed for the missed deadline, or
   * the test's wait if the nodes were idle for most of it.
   */
  public static Optional<String> finalWait(Timeline timeline) {
    long lastEventMicros = timeline.size() == 0 ? 0 : timeline.time(timeline.size() - 1);
    for (Finding finding : timeline.trace().findings()) {
      if (finding.hasCause(Cause.LONG_SLEEP) && !finding.summary().brief().isEmpty()) {
        return Optional.of(finding.summary().brief());
      }
    }
    return timeline.trace().findings().stream()
        .map(finding -> finding.facts().waited())
        .filter(micros -> micros > 2 * lastEventMicros)
        .map(micros -> BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString())
        .map("the test still waits after %s s"::formatted)
        .findFirst();
  }
}
