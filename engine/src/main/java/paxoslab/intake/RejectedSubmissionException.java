package paxoslab.intake;

import java.util.Objects;

/**
 * Aborts reading a submission that must be rejected; {@link Intake#read} turns it into a result.
 */
final class RejectedSubmissionException extends RuntimeException {
  private final boolean isMissing;

  RejectedSubmissionException(String reason) {
    this(reason, false);
  }

  private RejectedSubmissionException(String reason, boolean isMissing) {
    super(reason);
    this.isMissing = isMissing;
  }

  /** Rejects a submission that contains nothing that looks like a solution. */
  static RejectedSubmissionException noSolution(String reason) {
    return new RejectedSubmissionException(reason, true);
  }

  /** True if the exception was created by {@link #noSolution}. */
  boolean isMissing() {
    return isMissing;
  }

  String reason() {
    return Objects.requireNonNull(getMessage());
  }
}
