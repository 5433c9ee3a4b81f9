package paxoslab.course;

/**
 * Why a grade is <i>open</i>: something that it depends on has not been stated. An open grade has
 * no score, upload row, uploaded page or total.
 *
 * @param detail the file, cell or other person that it is about; may be empty
 */
public record Hold(Reason reason, String detail) {
  /** What is missing. Each has one remedy. */
  public enum Reason {
    /** No roster names the submission's authors. */
    UNKNOWN_AUTHORS,
    /** The files from Canvas may be a group's, whose members no roster lists. */
    UNKNOWN_GROUP,
    /** The student has no submission, but one with unknown authors may be theirs. */
    MAY_BE_AUTHOR,
    MAYBE_SAME_PERSON,
    /** The student has two submissions in one download, or new files that are older. */
    SEVERAL_VERSIONS,
    NO_TIME,
    NO_DEADLINE,
    UNREADABLE_DEADLINE,
    NO_ZONE,
    /** A field of the course's late policy is {@code null}, or a lab lacks it. */
    UNCLEAR_PENALTY,
    /** The platform has extended the deadline beyond the staff's correction. */
    EXTENDED_ON_PLATFORM,
    /** A version that may count hasn't been graded. */
    NO_RESULT,
    UNUSABLE_RESULT,
    OUT_OF_TIME,
    /** The result has other tests or points than the course has now. */
    OTHER_TESTS,
    /** The result has changed since the staff changed its points by hand. */
    CHANGED_RESULT,
    /** The platform has a grade that the grader didn't write. */
    CHANGED_ON_PLATFORM,
    /** Canvas would give one grade to a whole group, whose members have different ones. */
    UNEQUAL_GROUP
  }

  public Hold(Reason reason) {
    this(reason, "");
  }

  boolean isAboutIdentity() {
    return switch (reason) {
      case UNKNOWN_AUTHORS, UNKNOWN_GROUP, MAYBE_SAME_PERSON -> true;
      default -> false;
    };
  }

  public boolean isAboutDates() {
    return switch (reason) {
      case NO_TIME,
          NO_DEADLINE,
          UNREADABLE_DEADLINE,
          NO_ZONE,
          UNCLEAR_PENALTY,
          EXTENDED_ON_PLATFORM ->
          true;
      default -> false;
    };
  }
}
