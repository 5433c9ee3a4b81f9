package paxoslab.cli.bundle;

import java.util.Optional;

/** Converts between {@code --time-limit}, the cost of grading, and Gradescope's timeout. */
final class GradescopeTime {
  /** Gradescope's timeout is 10, 20, 30 or 40 minutes. */
  private static final int TIMEOUT_STEP_SECONDS = 600;

  private static final int MAX_TIMEOUT_SECONDS = 2_400;

  /** The time outside the limit, for starting the grader and writing the result. */
  private static final int RESERVE_SECONDS = 60;

  /** The limit that fits the default timeout. */
  static final int DEFAULT_LIMIT = TIMEOUT_STEP_SECONDS - RESERVE_SECONDS;

  /** A student's solution may cost this many times as much as the reference. */
  private static final int SAFETY_FACTOR = 3;

  private GradescopeTime() {}

  /** The timeout that lets an autograder with this limit write its result. */
  private static long timeout(long limit) {
    return (limit + RESERVE_SECONDS + TIMEOUT_STEP_SECONDS - 1)
        / TIMEOUT_STEP_SECONDS
        * TIMEOUT_STEP_SECONDS;
  }

  /** Says how to set the timeout for a limit. */
  static String describeSetting(int limit) {
    return timeout(limit) > MAX_TIMEOUT_SECONDS
        ? "%d s, which Gradescope's longest timeout cuts off; use --time-limit %d or less"
            .formatted(limit, MAX_TIMEOUT_SECONDS - RESERVE_SECONDS)
        : "%d s; set Gradescope's timeout to %d minutes".formatted(limit, timeout(limit) / 60);
  }

  /**
   * The limit that a lab needs.
   *
   * @param referenceSeconds the time for grading the reference once
   * @param gradings how often a submission may be graded
   */
  static long neededLimit(long referenceSeconds, int gradings) {
    return referenceSeconds * gradings * SAFETY_FACTOR;
  }

  /** The remedy if the limit is less than a lab needs. */
  static Optional<String> warning(int limit, long needed) {
    if (needed <= limit) {
      return Optional.empty();
    }
    long timeout = Math.min(timeout(needed), MAX_TIMEOUT_SECONDS);
    String remedy =
        "pack it again with --time-limit %d, and set Gradescope's timeout to %d minutes"
            .formatted(timeout - RESERVE_SECONDS, timeout / 60);
    return Optional.of(
        "a correct solution may not finish in %d s; %s"
            .formatted(
                limit,
                timeout(needed) > MAX_TIMEOUT_SECONDS
                    ? "choose a larger container or fewer seeds, " + remedy
                    : remedy));
  }
}
