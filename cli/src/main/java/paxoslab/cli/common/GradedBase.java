package paxoslab.cli.common;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.course.rubric.Base;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

/**
 * A course's choice of the consensus protocol (the base) on which one of its labs is graded. The
 * grader, the handout and the students' commands all use it.
 *
 * @param protocol such as {@code Paxos}
 * @param isHandedOut true if students have the reference
 * @param isTaught false if students don't implement the protocol themselves
 */
public record GradedBase(Base base, String protocol, boolean isHandedOut, boolean isTaught) {
  public static boolean isNeeded(Assignment lab) {
    return lab.lab() == null ? lab.part() == Part.B : lab.lab().kit().needsPeers();
  }

  /**
   * The base of a lab; empty if it builds on none.
   *
   * @param course the file of the rubric; null if there is none
   */
  public static Optional<GradedBase> of(
      Assignment lab, CourseRubric rubric, @Nullable Path course) {
    if (!isNeeded(lab)) {
      return Optional.empty();
    }
    InstalledLab its = lab.lab();
    boolean isHandedOut = course != null && Labs.handsOutStaffs(its, course);
    boolean isTaught = course == null || !Labs.runsOnStaffs(its, course);
    Base base = rubric.base();
    if (!isTaught) {
      base = Base.REFERENCE;
    } else if (base == null) {
      // Students who have the reference may have tested on either.
      base = isHandedOut ? Base.BETTER : Base.OWN;
    }
    String protocol = ConsensusProtocol.below(its).title();
    return Optional.of(new GradedBase(base, protocol, isHandedOut, isTaught));
  }

  /** As {@link #of(Assignment, CourseRubric, Path)}, for the project's own course. */
  public static Optional<GradedBase> of(Assignment lab, CourseFile course, Path root) {
    CourseRubric whole = course.rubric().orElse(CourseRubric.SUITE);
    return of(lab, course.rubrics().getOrDefault(lab.name(), whole), Labs.courseFile(root));
  }

  /** True if students have two bases, and can run the reference. */
  public boolean offersReference() {
    return isHandedOut && isTaught;
  }

  /** The rule as a sentence about a lab. */
  public String sentence(Assignment lab) {
    String name = (lab.part() == null ? "Lab " : "Part ") + lab.name();
    return "%s is %s.".formatted(name, base.inWords(protocol));
  }
}
