package paxoslab.visualizer.playback;

import java.math.BigDecimal;
import paxoslab.trace.Finding;

/** Describes a run that fails because an expected event never happens, which no event can show. */
public final class MissedDeadline {

  private MissedDeadline() {}

  static boolean isReasonOf(Finding finding) {
    // A proof that explains the missing progress ends at its last step.
    return finding.facts().waited() > 0
        && (finding.kind() != Finding.Kind.OTHER || finding.steps().isEmpty());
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
  public static String of(Timeline timeline) {
    long last = timeline.size() == 0 ? 0 : timeline.time(timeline.size() - 1);
    return timeline.trace().findings().stream()
        .map(finding -> finding.facts().waited())
        .filter(waited -> waited > 2 * last)
        .map(waited -> BigDecimal.valueOf(waited, 6).stripTrailingZeros().toPlainString() + " s")
        .findFirst()
        .orElse("");
  }
}
