package paxoslab.course.scores;

import java.math.BigDecimal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A change that a command made to a student's score.
 *
 * @param before the previously exported score
 * @param after the new score; empty if it is on hold or gone
 * @param maximums null unless the maximum has changed
 * @param why the reasons, as shown to the staff
 */
public record ScoreChange(
    String submission,
    String student,
    String before,
    String after,
    @Nullable Maximums maximums,
    Cause cause,
    String why) {
  /** The possible points before and after the change. */
  public record Maximums(int before, int after) {}

  /** The main reason, which decides how the staff can undo the change. */
  public enum Cause {
    /** A different submission counts. */
    VERSION,
    /** The same submission was graded with different settings. */
    REGRADED,
    /** The same submission has the points of another rubric. */
    RUBRIC,
    /** The submission time, the due date or the late policy changed. */
    DATES,
    BY_HAND,
    /** The grade is on hold until the staff decide something. */
    OPEN,
    /** The result is gone, or no longer the student's. */
    REMOVED
  }

  public String beforeText() {
    return maximums == null ? before : before + " of " + maximums.before;
  }

  public String afterText() {
    return maximums == null ? after : after + " of " + maximums.after;
  }

  /** True if the score is gone, or a smaller share of the maximum. */
  public boolean isLoss() {
    return direction() < 0;
  }

  public boolean isGain() {
    return direction() > 0;
  }

  private int direction() {
    if (after.isEmpty()) {
      return -1;
    }
    Maximums scale = Objects.requireNonNullElse(maximums, new Maximums(1, 1));
    return new BigDecimal(after)
        .multiply(BigDecimal.valueOf(Math.max(1, scale.before)))
        .compareTo(new BigDecimal(before).multiply(BigDecimal.valueOf(Math.max(1, scale.after))));
  }
}
