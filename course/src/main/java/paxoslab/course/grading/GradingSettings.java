package paxoslab.course.grading;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.Digests;
import paxoslab.course.Submission;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradedPart;
import paxoslab.course.results.ResultInputs;
import paxoslab.course.rubric.Base;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.LabPoints;
import paxoslab.course.rubric.LabPoints.PartPlan;
import paxoslab.intake.LeftOut;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.InstalledLab;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.Solution;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;

/**
 * The grading settings that all submissions of a course share.
 *
 * @param graderVersion the grader's version, from {@link Digests#ofLab}
 * @param points the tests to run, in order
 * @param secret the secret seed, or null to use only the visible seeds
 * @param limitSeconds the wall-clock limit for one submission
 * @param peers the consensus implementation that the submitted servers run on; null for the
 *     submission's own
 * @param alsoOnOwnPeers true to also grade on the submission's own consensus implementation, and
 *     keep the better result
 */
public record GradingSettings(
    String graderVersion,
    CourseRubric rubric,
    LabPoints points,
    @Nullable String secret,
    int limitSeconds,
    @Nullable Solution peers,
    boolean alsoOnOwnPeers) {
  public GradingSettings {
    if (secret != null && secret.isEmpty()) {
      throw new CourseException("the secret seed is empty; give a long random string");
    }
  }

  /** These settings for the submission's own consensus implementation, with a new time limit. */
  GradingSettings onOwnPeers(int seconds) {
    return new GradingSettings(
        graderVersion,
        rubric,
        points,
        secret,
        seconds,
        /* peers= */ null,
        /* alsoOnOwnPeers= */ false);
  }

  public List<LessonMethod> lessons() {
    return points.lessons();
  }

  List<PartPlan> parts() {
    return points.parts(secret != null);
  }

  /** The lab of the tests. If they are from several parts of Paxos, it is the last of those. */
  Assignment assignment() {
    if (!lessons().isEmpty() && Assignment.of(lessons().getFirst()) instanceof LabAssignment lab) {
      return lab;
    }
    return lessons().stream().map(Part::of).max(Comparator.naturalOrder()).orElse(Part.A);
  }

  public GradedPart gradedPart() {
    return switch (assignment()) {
      case Part.A -> GradedPart.A;
      case Part.B -> new GradedPart(Part.B.name(), consensusName());
      case Part.D -> GradedPart.D;
      case LabAssignment(InstalledLab lab) ->
          lab.kit().hasReplicatedServers()
              ? new GradedPart(lab.name(), consensusName(), ConsensusProtocol.baseOf(lab).title())
              : new GradedPart(lab.name(), /* paxos= */ null);
    };
  }

  private String consensusName() {
    return peers == null ? GradedPart.OWN : peers.name();
  }

  public ResultInputs inputs(Submission submission) {
    return inputs(Digests.ofSubmission(submission.path()));
  }

  /** The inputs of a result, given the submission's digest. */
  public ResultInputs inputs(String submission) {
    return new ResultInputs(
        graderVersion,
        points.digest(rubric),
        secret == null ? "" : new SecretSeeds(secret).fingerprint(),
        lessons().stream().map(LessonMethod::id).collect(Collectors.joining(" ")),
        submission,
        baseName());
  }

  private @Nullable String baseName() {
    if (alsoOnOwnPeers) {
      return Base.BETTER.toString();
    }
    return peers == null ? null : peers.name();
  }

  /** A result for a submission on which no test was run. */
  public GradeResult notRun(Submission submission, GradeResult.Status status, String reason) {
    return notRun(submission, status, reason, null, List.of());
  }

  /**
   * A result for a submission whose sources were read but not tested, with their digest and notes
   * on the files.
   */
  GradeResult notRun(
      Submission submission,
      GradeResult.Status status,
      String reason,
      @Nullable String sha256,
      List<LeftOut> leftOut) {
    return new GradeResult(
        submission.name(),
        inputs(submission),
        gradedPart(),
        status,
        reason,
        sha256,
        leftOut.stream().map(LeftOut::toString).toList(),
        null,
        0,
        partsNotRun(),
        List.of(),
        /* leftOutTests= */ null);
  }

  public List<GradeResult.PartResult> partsNotRun() {
    return parts().stream().map(GradingSettings::notRun).toList();
  }

  static GradeResult.PartResult notRun(PartPlan plan) {
    LessonMethod lesson = plan.test();
    return new GradeResult.PartResult(
        lesson.id(),
        lesson.title(),
        lesson.topic(),
        plan.seedKind(),
        lesson.points(),
        0,
        false,
        List.of(),
        List.of(),
        null,
        List.of(),
        lesson.attested(),
        lesson.topicTitle(),
        /* hardViolations= */ null,
        /* notedViolations= */ null);
  }
}
