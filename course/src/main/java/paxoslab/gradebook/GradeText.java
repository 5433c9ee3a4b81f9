package paxoslab.gradebook;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.PartFailure;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.GradedBug;
import paxoslab.course.results.GradedPart;
import paxoslab.course.rubric.Base;
import paxoslab.course.scores.Grade;
import paxoslab.diagnose.Hints;
import paxoslab.report.CodeLines;
import paxoslab.report.NotedViolation;
import paxoslab.report.ScoredBug;
import paxoslab.wire.Location;

/**
 * Builds the sentences that several export formats share. A {@link PartResult} is the result of one
 * test on either its visible or its secret seeds.
 */
final class GradeText {
  /** The note for violations that the grader can't observe in messages. */
  static final String ATTESTED_NOTE =
      "This was reported by the process that runs the submission; the grader can't verify it.";

  /** The name of the row that takes the points above the limit. */
  static final String UNSAFE_LIMIT = "The limit for an unsafe solution";

  private GradeText() {}

  /**
   * Says which lab was graded and, if it builds on a consensus protocol, on whose implementation.
   * Empty if the result doesn't record that.
   */
  static String describeLab(GradeResult result) {
    GradedPart graded = result.graded();
    if (graded == null) {
      return "";
    } else if (graded.paxos() == null) {
      String subject = graded.equals(GradedPart.D) ? "crash recovery" : "Paxos";
      return graded.isNonPaxosLab()
          ? "Lab %s was graded.".formatted(graded.part())
          : "Part %s (%s) was graded.".formatted(graded.part(), subject);
    }
    String lab =
        graded.isNonPaxosLab()
            ? "Lab " + graded.part()
            : "Part %s (the store)".formatted(graded.part());
    String protocol = graded.on() != null ? graded.on() : "Paxos";
    String base =
        graded.isOnOtherPeers()
            ? "the reference %s, so bugs in that layer of the submission cost nothing here"
            : "the submission's own %s";
    String better =
        Base.BETTER.toString().equals(result.inputs().base())
            ? " The better result of the two counts."
            : "";
    return "%s was graded on %s.%s".formatted(lab, base.formatted(protocol), better);
  }

  /**
   * The score of students who share a submission, such as {@code 10 or 8} if one of them was late.
   * An excused student has none.
   */
  static String scores(List<Grade> members) {
    return members.stream()
        .filter(member -> !member.isExcused())
        .map(Grade::scoreText)
        .distinct()
        .collect(Collectors.joining(" or "));
  }

  /**
   * The result's headline, and a numbered list of the bugs with their locations and costs. Empty if
   * no test ran.
   */
  static String bugList(GradeResult result, Hints hints) {
    if (result.parts().stream().noneMatch(PartResult::wasRun)) {
      return "";
    }
    StringBuilder out = new StringBuilder(result.headline()).append('\n');
    int number = 1;
    for (GradedBug bug : result.bugs()) {
      String location = bug.line(hints).map(Location::toString).orElse("");
      out.append("\n%-3d%s\n".formatted(number++, bug.failure().text()));
      out.append("   ").append(location.isEmpty() ? "" : location + ", ");
      out.append(bug.cost()).append('\n');
    }
    return out.append('\n').toString();
  }

  /**
   * Describes the first violation of each safety rule that failed no test, because no bug's report
   * says why that rule makes the solution unsafe.
   */
  static List<String> notedSafetyViolations(Grade grade, Hints hints) {
    List<PartResult> parts = grade.result().parts();
    Set<String> unexplained = new HashSet<>(grade.safety().violatedRules());
    parts.stream().map(PartResult::violatedHardRules).forEach(unexplained::removeAll);
    List<String> sentences = new ArrayList<>();
    for (PartResult part : parts) {
      for (NotedViolation noted : part.noted()) {
        if (unexplained.remove(noted.rule())) {
          sentences.add(noted.describe(part.label(), hints));
        }
      }
    }
    return sentences;
  }

  /**
   * The command that reruns a test with one seed. The staff's command must also name the
   * submission.
   */
  static String rerunCommand(boolean staff, Object testId, Object seed) {
    String solutionOption = staff ? " --solution SUBMISSION" : "";
    return "./lab test --only %s --seed %s%s".formatted(testId, seed, solutionOption);
  }

  /** Why a part failed, in one sentence that reveals no more than the hint level allows. */
  static String failureSummary(PartResult part, Hints hints) {
    PartFailure failure = part.failure();
    if (failure == null) {
      return part.passed() ? "" : "not run";
    }
    return CodeLines.appendLocation(
        hints.redact(failure.rule(), failure.text()), failure.location(), hints);
  }

  /** Like {@link #failureSummary}, followed by the full report if this part has it. */
  static String failureDetails(PartResult part, Hints hints) {
    PartFailure failure = part.failure();
    if (failure == null) {
      return failureSummary(part, hints);
    }
    StringBuilder out = new StringBuilder(failureSummary(part, hints)).append('\n');
    int seeds = part.seeds().size();
    if (seeds > 1) {
      out.append(ScoredBug.formatFailedSeeds(part.failedSeeds().size(), seeds)).append('\n');
    }
    if (failure.sameAs() != null) {
      out.append("The same bug as in ").append(failure.sameAs()).append(".\n");
    }
    if (failure.attested()) {
      out.append(ATTESTED_NOTE).append('\n');
    }
    String reportText =
        failure.report() == null ? null : failure.report().blocks().get(hints.toString());
    if (reportText != null && !reportText.strip().equals(failure.text().strip())) {
      out.append('\n').append(reportText);
    }
    return out.toString();
  }

  /** Names the maximum if feedback counts only some of the results; otherwise empty. */
  static String withheldResults(GradeResult shown, GradeResult whole) {
    return shown.points() == whole.points()
        ? ""
        : "This feedback counts only the results for %d points. With the others, the maximum is %d."
            .formatted(shown.points(), whole.points());
  }
}
