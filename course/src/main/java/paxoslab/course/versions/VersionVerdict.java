package paxoslab.course.versions;

/** Whether a version counts for a student, or why it doesn't. */
public enum VersionVerdict {
  COUNTS,

  /** A newer version counts instead. */
  REPLACED,

  /** It came after the last day that earns points, and an older version counts instead. */
  TOO_LATE,
  /** It would count, but it has no result. */
  UNGRADED,

  /** The staff chose another version. */
  SET_ASIDE
}
