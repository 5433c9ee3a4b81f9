package paxoslab.course.grading;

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
import paxoslab.course.rubric.CourseRubric.PartPlan;
import paxoslab.intake.LeftOut;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.InstalledLab;
import paxoslab.restart.RestartSuite;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.Solution;

/**
 * The settings that all submissions of a course share.
 *
 * @param lab the lab that grades, by its {@link Digests#ofLab}
 * @param lessons the lessons to play, in order
 * @param secret the secret seed; null if there are only visible parts
 * @param limitSeconds real time for one submission
 * @param peers in part B, the peers on which the submissions' servers run; null for their own
 * @param orOwn true if their own peers count instead where they earn more
 */
public record GradingSettings(
    String lab,
    CourseRubric rubric,
    List<LessonMethod> lessons,
    @Nullable String secret,
    int limitSeconds,
    @Nullable Solution peers,
    boolean orOwn) {
  public GradingSettings(
      String lab,
      CourseRubric rubric,
      List<LessonMethod> lessons,
      @Nullable String secret,
      int limitSeconds,
      @Nullable Solution peers) {
    this(lab, rubric, lessons, secret, limitSeconds, peers, false);
  }

  public GradingSettings {
    if (secret != null && secret.isEmpty()) {
      throw new CourseException("the secret seed is empty; give a long random string");
    }
  }

  /** The same job on the submissions' own peers, within so many seconds. */
  GradingSettings onOwnPeers(int seconds) {
    return new GradingSettings(lab, rubric, lessons, secret, seconds, null);
  }

  List<PartPlan> parts() {
    return rubric.parts(lessons, secret != null);
  }

  /** The lab that is graded; null for Paxos and its store. */
  @Nullable InstalledLab other() {
    return lessons.isEmpty() ? null : lessons.get(0).lab();
  }

  public GradedPart graded() {
    InstalledLab other = other();
    if (other != null) {
      return other.kit().needsPeers()
          ? new GradedPart(other.name(), paxos(), ConsensusProtocol.below(other).title())
          : new GradedPart(other.name(), null);
    } else if (lessons.stream().anyMatch(RestartSuite::has)) {
      return GradedPart.D;
    }
    return lessons.stream().anyMatch(LessonMethod::isStore)
        ? new GradedPart("B", paxos())
        : GradedPart.A;
  }

  private String paxos() {
    return peers == null ? GradedPart.OWN : peers.name();
  }

  public ResultInputs basis(Submission submission) {
    return basis(Digests.ofSubmission(submission.path()));
  }

  /** The same for a submission of which only the digest is known. */
  public ResultInputs basis(String submission) {
    return new ResultInputs(
        lab,
        rubric.digest(lessons),
        secret == null ? "" : new SecretSeeds(secret).fingerprint(),
        lessons.stream().map(LessonMethod::id).collect(Collectors.joining(" ")),
        submission,
        orOwn ? Base.BETTER.toString() : peers == null ? null : peers.name());
  }

  /** A result for a submission none of whose lessons was played. */
  public GradeResult unplayed(Submission submission, GradeResult.Status status, String reason) {
    return unplayed(submission, status, reason, null, List.of());
  }

  /** The same for one whose sources were read, with their digest and notes on its files. */
  GradeResult unplayed(
      Submission submission,
      GradeResult.Status status,
      String reason,
      @Nullable String sha256,
      List<LeftOut> leftOut) {
    return new GradeResult(
        submission.name(),
        basis(submission),
        graded(),
        status,
        reason,
        sha256,
        leftOut.stream().map(LeftOut::toString).toList(),
        null,
        0,
        parts().stream().map(GradingSettings::unplayed).toList(),
        List.of());
  }

  static GradeResult.PartResult unplayed(PartPlan plan) {
    LessonMethod lesson = plan.lesson();
    return new GradeResult.PartResult(
        lesson.id(),
        lesson.title(),
        lesson.topic(),
        plan.part(),
        lesson.points(),
        0,
        false,
        List.of(),
        List.of(),
        null,
        List.of(),
        lesson.attested(),
        lesson.topicTitle());
  }
}
