package paxoslab.intake;

/**
 * Limits on a submission. Only the solution's sources have tight ones, because students may also
 * include a report, a whole project or a repository.
 */
public final class SubmissionLimits {
  /** The total bytes of the solution's sources. */
  public static final int MAX_SOURCE_BYTES = 2_000_000;

  /** The number of the solution's sources. */
  public static final int MAX_SOURCE_FILES = 200;

  /** The number of files and directories of any kind. Most of them are listed but not read. */
  static final int MAX_ENTRIES = 50_000;

  /** The total bytes of Java files and nested archives, which are read into memory. */
  static final int MAX_BYTES_READ = 64_000_000;

  /** The unpacked bytes of a tar. Reaching its last file means unpacking all the others. */
  static final long MAX_TAR_BYTES = 1_000_000_000;

  private SubmissionLimits() {}
}
