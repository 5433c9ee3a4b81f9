package paxoslab.debug;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.solution.SolutionName;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;

/** Names the version as the cause of a failed replay, so that nobody blames unchanged code. */
public final class OtherVersion {
  /** The sentence for a difference that the version {@link #explains}. */
  public static final String CAUSE_IN_LINES =
      """
      The solution is unchanged, so unless it is nondeterministic, this run was
      recorded with another version of the test or of Paxos Lab.""";

  public static final String CAUSE = CAUSE_IN_LINES.replace('\n', ' ');

  private OtherVersion() {}

  /** Deterministic code repeats its run, unless the test or the simulator has changed. */
  public static boolean explains(Trace recorded, Trace again) {
    String digest = recorded.header().solutionSha256();
    return digest != null
        && digest.equals(again.header().solutionSha256())
        && recorded.failure().filter(OtherVersion::mayVary).isEmpty()
        && Objects.equals(baseOf(recorded), baseOf(again));
  }

  /** A clause about a trace whose test is missing. */
  public static String missingTest(Header header) {
    return "this project has no test %s: the run is a lecture, or is from another version or course"
        .formatted(header.scenario());
  }

  /** Memory is sampled, so a run that fills it may end at another event. */
  private static boolean mayVary(Finding failure) {
    return failure.rule().equals(HostRules.DETERMINISTIC.id())
        || Cause.MEMORY_FILLED.id().equals(failure.cause());
  }

  private static @Nullable String baseOf(Trace run) {
    return SolutionName.parse(String.valueOf(run.header().solution())).base();
  }
}
