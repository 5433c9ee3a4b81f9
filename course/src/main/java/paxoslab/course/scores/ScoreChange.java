package paxoslab.course.scores;

import java.math.BigDecimal;

/**
 * A change that a command made to a student's score.
 *
 * @param before the previously exported score
 * @param after the new score; empty if it is on hold or gone
 * @param why the reasons, as shown to the staff
 */
public record ScoreChange(
    String submission, String student, String before, String after, Cause cause, String why) {
  /** The main reason, which decides how the staff can undo the change. */
  public enum Cause {
    /** A different submission counts. */
    VERSION,
    /** The same submission was graded with different settings. */
    REGRADED,
    /** The submission time, the due date or the late policy changed. */
    DATES,
    BY_HAND,
    /** The grade is on hold until the staff decide something. */
    OPEN,
    /** The result is gone, or no longer the student's. */
    REMOVED
  }

  /** True if the score is lower or gone. */
  public boolean isLoss() {
    if (after.isEmpty()) {
      return true;
    }
    try {
      return new BigDecimal(after).compareTo(new BigDecimal(before.replace(',', '.'))) < 0;
    } catch (NumberFormatException e) {
      // The staff typed text into an earlier version's table, so show them that it is replaced.
      return true;
    }
  }
}
