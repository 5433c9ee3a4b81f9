package paxoslab.intake;

import java.util.Objects;

/** Aborts reading a submission that must be rejected; {@link Intake#of} turns it into a result. */
final class RefusedException extends RuntimeException {
  private final boolean isMissing;

  RefusedException(String reason) {
    this(reason, false);
  }

  private RefusedException(String reason, boolean isMissing) {
    super(reason);
    this.isMissing = isMissing;
  }

  /** Rejects a submission that contains nothing that looks like a solution. */
  static RefusedException noSolution(String reason) {
    return new RefusedException(reason, true);
  }

  /** True if the exception was created by {@link #noSolution}. */
  boolean isMissing() {
    return isMissing;
  }

  String reason() {
    return Objects.requireNonNull(getMessage());
  }
}
