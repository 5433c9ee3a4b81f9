package paxoslab.course.versions;

/** Whether a version counts for a student, or why it doesn't. */
public enum VersionVerdict {
  COUNTS,
  /** A newer version counts instead. */
  REPLACED,
  /** It would count only if it earned more. */
  NOT_BETTER,
  /** It might count, but it has no result. */
  UNGRADED,
  /** It was handed in for this lab, after the deadline. */
  LATE,
  /** It was handed in for a later lab, after this lab's deadline. */
  FOR_LATER_LAB,
  /** It has the same sources as the version that it would replace. */
  UNCHANGED,
  /** The staff chose another version. */
  SET_ASIDE;

  /** True if the grade may depend on what the version earns. */
  public boolean needsResult() {
    return this == COUNTS || this == REPLACED || this == NOT_BETTER || this == UNGRADED;
  }
}
