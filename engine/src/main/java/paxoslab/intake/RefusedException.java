package paxoslab.intake;

import java.util.Objects;

/** Aborts reading a submission that must be rejected; {@link Intake#of} turns it into a result. */
final class RefusedException extends RuntimeException {
  private final boolean isMissing;

  RefusedException(String reason) {
    this(reason, false);
  }

  RefusedException(String reason, boolean isMissing) {
    super(reason);
    this.isMissing = isMissing;
  }

  /** True if there is no sign of a solution. */
  boolean isMissing() {
    return isMissing;
  }

  String reason() {
    return Objects.requireNonNull(getMessage());
  }
}
