package paxoslab.cli.common;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.course.rubric.Base;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.lab.Labs;
import paxoslab.store.Assignment;

/**
 * A course's choice of the base on which a lab is graded. The <i>base</i> is the consensus
 * implementation that the lab's servers replicate with. The grader, the handout and the students'
 * commands all use this choice.
 *
 * @param base whether grading uses the student's implementation, the reference, or whichever scores
 *     better
 * @param protocol the protocol's title, such as {@code Paxos}
 * @param isHandedOut true if students have the reference
 * @param isTaught false if students don't implement the protocol themselves
 */
public record GradedBase(Base base, String protocol, boolean isHandedOut, boolean isTaught) {

  /**
   * The base of a lab; empty if it builds on none.
   *
   * @param course the course file that the rubric came from; null if there is none
   */
  public static Optional<GradedBase> of(
      Assignment lab, CourseRubric rubric, @Nullable Path course) {
    if (!lab.hasBase()) {
      return Optional.empty();
    }
    boolean isHandedOut = course != null && lab.handsOutReferenceBase(course);
    boolean isTaught = course == null || !lab.runsOnReferenceBase(course);
    Base base = rubric.base();
    if (!isTaught) {
      base = Base.REFERENCE;
    } else if (base == null) {
      // Students who have the reference may have tested on either.
      base = isHandedOut ? Base.BETTER : Base.OWN;
    }
    String protocol = lab.baseProtocol().title();
    return Optional.of(new GradedBase(base, protocol, isHandedOut, isTaught));
  }

  /** As {@link #of(Assignment, CourseRubric, Path)}, for the project's own course. */
  public static Optional<GradedBase> of(Assignment lab, CourseFile course, Path root) {
    return of(lab, course.rubricOf(lab.name()), Labs.courseFile(root));
  }

  /** True if students can choose between their own implementation and the reference. */
  public boolean offersReference() {
    return isHandedOut && isTaught;
  }

  /** Returns a sentence that tells students on which base the lab is graded. */
  public String describe(Assignment lab) {
    return "%s is %s.".formatted(lab.capitalizedLabel(), base.describe(protocol));
  }
}
