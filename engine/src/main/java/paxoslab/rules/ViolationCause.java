package paxoslab.rules;

import java.util.stream.Stream;

/** Why a rule was violated: a diagnosed {@link Cause}, or an earlier violation of a rule. */
public sealed interface ViolationCause permits Cause, ViolationCause.EarlierViolation {
  /** Its id in files. */
  String id();

  /**
   * The violation of the rule with this id. Files store only the id, so a cause that a later
   * version diagnoses is read as one of these.
   */
  record EarlierViolation(String id) implements ViolationCause {}

  /** The cause that a file names. */
  static ViolationCause withId(String id) {
    return Stream.<ViolationCause>of(Cause.values())
        .filter(cause -> cause.id().equals(id))
        .findFirst()
        .orElseGet(() -> new EarlierViolation(id));
  }
}
