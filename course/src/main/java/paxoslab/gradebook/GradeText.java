package paxoslab.gradebook;

import java.util.List;
import java.util.stream.Collectors;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.Failing;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.GradedMistake;
import paxoslab.course.results.GradedPart;
import paxoslab.course.rubric.Base;
import paxoslab.course.scores.Grade;
import paxoslab.diagnose.Hints;
import paxoslab.report.CodeLines;
import paxoslab.report.PricedMistake;

/** Sentences that several forms share. */
final class GradeText {
  /** The note on mistakes that messages don't show. */
  static final String ATTESTED =
      "This was reported by the process that runs the submission; the grader can't verify it.";

  private GradeText() {}

  /** The part of the lab that was graded, and the peers: a sentence; empty if it isn't known. */
  static String graded(GradeResult result) {
    GradedPart graded = result.graded();
    if (graded == null) {
      return "";
    } else if (graded.paxos() == null) {
      String about = graded.equals(GradedPart.D) ? "crash recovery" : "Paxos";
      return graded.isOther()
          ? "Lab %s was graded.".formatted(graded.part())
          : "Part %s (%s) was graded.".formatted(graded.part(), about);
    }
    String lab =
        graded.isOther() ? "Lab " + graded.part() : "Part %s (the store)".formatted(graded.part());
    // Results of earlier labs don't say on what a lab other than B was built.
    String protocol =
        graded.on() != null ? graded.on() : graded.isOther() ? "consensus protocol" : "Paxos";
    String base =
        graded.isOnOtherPeers()
            ? "the reference %s, so bugs in that layer of the submission cost nothing here"
            : "the submission's own %s";
    String better =
        Base.BETTER.toString().equals(result.basis().base())
            ? " The better result of the two counts."
            : "";
    return "%s was graded on %s.%s".formatted(lab, base.formatted(protocol), better);
  }

  /** The score of students who share a submission: {@code 10 or 8} if one of them was later. */
  static String scores(List<Grade> members) {
    return members.stream().map(Grade::scoreText).distinct().collect(Collectors.joining(" or "));
  }

  static String mistakes(GradeResult result, Hints hints) {
    if (result.parts().stream().noneMatch(PartResult::played)) {
      return "";
    }
    StringBuilder out = new StringBuilder(result.headline()).append('\n');
    int number = 1;
    for (GradedMistake mistake : result.mistakes()) {
      String line = mistake.line(hints);
      out.append("\n%-3d%s\n".formatted(number++, mistake.failure().text()));
      out.append("   ").append(line.isEmpty() ? "" : line + ", ");
      out.append(mistake.cost()).append('\n');
    }
    return out.append('\n').toString();
  }

  static String again(boolean staff, Object lesson, Object seed) {
    String which = staff ? " --solution SUBMISSION" : "";
    return "./lab test --only %s --seed %s%s".formatted(lesson, seed, which);
  }

  /** The reason why a part failed, in one sentence, with no more than the hints allow. */
  static String why(PartResult part, Hints hints) {
    Failing failure = part.failure();
    if (failure == null) {
      return part.passed() ? "" : "not run";
    }
    return CodeLines.located(
        hints.permitted(failure.rule(), failure.text()), failure.where(), hints);
  }

  /** As {@link #why}, with the whole block if this part reports it. */
  static String inFull(PartResult part, Hints hints) {
    Failing failure = part.failure();
    if (failure == null) {
      return why(part, hints);
    }
    StringBuilder out = new StringBuilder(why(part, hints)).append('\n');
    int seeds = part.seeds().size();
    if (seeds > 1) {
      out.append(PricedMistake.seeds(part.failedSeeds().size(), seeds)).append('\n');
    }
    if (failure.sameAs() != null) {
      out.append("The same bug as in ").append(failure.sameAs()).append(".\n");
    }
    if (failure.attested()) {
      out.append(ATTESTED).append('\n');
    }
    String block = failure.told() == null ? null : failure.told().blocks().get(hints.toString());
    if (block != null && !block.strip().equals(failure.text().strip())) {
      out.append('\n').append(block);
    }
    return out.toString();
  }
}
