package paxoslab.course.rubric;

import java.util.List;
import java.util.Set;
import paxoslab.runner.LessonMethod;

/**
 * What one test is worth in a course, and why.
 *
 * @param test the test as students run it: with the course's seeds, limits and laws, and with the
 *     points of both parts. One that doesn't count keeps its points, because it can still be run
 * @param secretPoints the points of the secret part, if the staff grade with a secret
 * @param isHidden true if only the grader runs it
 * @param stages the names of the stages that it belongs to
 * @param defaultPoints its points without a course file
 * @param followed the settings that it takes from the test that it was split from
 */
public record TestPoints(
    LessonMethod test,
    int secretPoints,
    int secretSeeds,
    Standing standing,
    boolean isHidden,
    List<String> stages,
    int defaultPoints,
    Source source,
    Set<Followed> followed) {

  /** Whether a test counts, or else why not. */
  public enum Standing {
    COUNTS,
    LEFT_OUT,
    IN_NO_STAGE,
    /** The release that graded a saved result didn't have it yet. */
    NEWER_THAN_RESULT
  }

  /** Where a test's points come from. */
  public enum Source {
    ANNOTATION,
    EDITED_RUBRIC,
    /** It also has the points of a split-off test, whose id a user's test has taken. */
    REPLACED_TEST,
    /** It has none, because the edited rubric predates it and gives them to its origin. */
    ORIGIN_IN_RUBRIC,
    LESSONS,
    TOPIC,
    /** Its secret points fit only into the total that it had before tests were split from it. */
    SECRET_POINTS,
    /** It has none, because the course's points for its origin cover both tests. */
    ORIGIN_IN_COURSE;

    /** False if the course file chose the points. */
    public boolean isDefault() {
      return this != LESSONS && this != TOPIC && this != SECRET_POINTS && this != ORIGIN_IN_COURSE;
    }
  }

  /** A setting, other than points, that can pass from a test to one that was split from it. */
  public enum Followed {
    LEAVE_OUT,
    STAGE,
    VISIBILITY
  }

  public String id() {
    return test.id();
  }

  /** The points of both parts together. */
  public int points() {
    return test.points();
  }

  public boolean counts() {
    return standing == Standing.COUNTS;
  }

  /** True if students see and run it for points. */
  public boolean isShown() {
    return counts() && !isHidden;
  }

  /** The test with the points and seeds of one part, if the staff grade with a secret. */
  LessonMethod part(SeedKind kind) {
    return kind == SeedKind.SECRET
        ? test.with(secretPoints, secretSeeds, test.partial(), test.bounds())
        : test.with(points() - secretPoints, test.seeds(), test.partial(), test.bounds());
  }
}
