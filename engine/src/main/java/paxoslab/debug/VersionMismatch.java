package paxoslab.debug;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.solution.SolutionName;
import paxoslab.trace.Choice;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;

/**
 * Detects that a replay differs from its trace because the test or Paxos Lab has changed since, so
 * that the user doesn't blame an unchanged solution.
 */
public final class VersionMismatch {
  private VersionMismatch() {}

  /** The message to show if {@link #explains} returns true, wrapped for a terminal. */
  public static String causeInLines(Trace recorded) {
    if (hasLongSleeps(recorded)) {
      return """
          An earlier version of Paxos Lab recorded this run, and lengthened idle sleeps to
          save time. Sleeps are now exact, so the run can be viewed but not repeated.""";
    }
    return """
        The solution is unchanged, so unless it is nondeterministic, this run was
        recorded with another version of the test or of Paxos Lab.""";
  }

  /** True if the version that recorded this run may have lengthened its sleeps. */
  public static boolean hasLongSleeps(Trace recorded) {
    return recorded.choiceValues().containsKey(Choice.LONG_SLEEPS);
  }

  /** {@link #causeInLines} in one line. */
  public static String cause(Trace recorded) {
    return causeInLines(recorded).replace('\n', ' ');
  }

  /**
   * True if both runs have the same solution and it should repeat its run, so that any difference
   * points to another version of the test or the simulator. Also true if no solution could repeat
   * the run.
   */
  public static boolean explains(Trace recorded, Trace replayed) {
    if (hasLongSleeps(recorded)) {
      return true;
    }
    String digest = recorded.header().solutionSha256();
    return digest != null
        && digest.equals(replayed.header().solutionSha256())
        && recorded.failure().filter(VersionMismatch::mayVary).isEmpty()
        && Objects.equals(baseOf(recorded), baseOf(replayed));
  }

  /** A clause about a trace whose test is missing. */
  public static String missingTest(Header header) {
    return "this project has no test %s: the run is a lecture, or is from another version or course"
        .formatted(header.scenario());
  }

  /**
   * True for failures that need not repeat: nondeterminism, and full memory, which is only sampled.
   */
  private static boolean mayVary(Finding failure) {
    return failure.rule().equals(HostRules.DETERMINISTIC.id())
        || Cause.MEMORY_FILLED.id().equals(failure.cause());
  }

  private static @Nullable String baseOf(Trace run) {
    return SolutionName.parse(String.valueOf(run.header().solution())).base();
  }
}
