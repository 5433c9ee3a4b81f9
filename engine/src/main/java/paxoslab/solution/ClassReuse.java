package paxoslab.solution;

/**
 * When a later run may use the classes that an earlier one loaded, which is far faster than loading
 * them afresh. The constants are ordered from the most reuse to the least.
 */
public enum ClassReuse {
  /** The scan has proved all static state constant. */
  ALWAYS,

  /** A {@link StaticStateWatch} must find the static state unchanged. */
  IF_UNCHANGED,

  /** Static initializers form a cycle, so their results depend on which class a run uses first. */
  NEVER;

  /** The reuse of two solutions' classes together. */
  ClassReuse and(ClassReuse other) {
    return compareTo(other) > 0 ? this : other;
  }
}
