package paxoslab.gradebook;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.Visibility;
import paxoslab.course.scores.Grade;
import paxoslab.diagnose.Hints;

/**
 * Decides which results and hints the readers of a page may see.
 *
 * @param staff true for readers who may see everything
 * @param now the time at which the page is generated
 * @param published true once the grades are published
 * @param closes the time after which nobody can submit, or null if unknown
 */
record Audience(boolean staff, Instant now, boolean published, @Nullable Instant closes) {
  static Audience forStudents(Instant now, boolean published, @Nullable Instant closes) {
    return new Audience(/* staff= */ false, now, published, closes);
  }

  static Audience forStaff(Instant now) {
    return new Audience(/* staff= */ true, now, /* published= */ true, /* closes= */ null);
  }

  boolean sees(Visibility visibility) {
    return staff
        || switch (visibility) {
          case VISIBLE -> true;
          case AFTER_DUE_DATE -> published || (closes != null && now.isAfter(closes));
          case AFTER_PUBLISHED -> published;
          case HIDDEN -> false;
        };
  }

  /** Recomputes a grade from only the test results that these readers may see. */
  Grade visibleGrade(Grade grade, CourseRubric rubric) {
    return grade.restrictedTo(part -> sees(rubric.visibility(part.lesson(), part.part())), rubric);
  }

  Hints hints(CourseRubric rubric) {
    return staff ? Hints.FULL : rubric.hints();
  }
}
