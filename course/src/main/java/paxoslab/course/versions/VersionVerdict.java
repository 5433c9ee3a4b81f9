package paxoslab.course.versions;

/** Whether a version counts for a student, or why it doesn't. */
public enum VersionVerdict {
  COUNTS,

  /** A newer version counts instead. */
  REPLACED,

  /** It would count, but it has no result. */
  UNGRADED,

  /** The staff chose another version. */
  SET_ASIDE
}
