package paxoslab.course.versions;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Student;

/** The verdict on one student's version of a lab. */
public final class VersionDecision {
  public final Student student;
  public final VersionVerdict verdict;

  /** The verdict when the grades were last written; null for a new version. */
  public final @Nullable VersionVerdict previousVerdict;

  /** The name of the student's result, if these files count or once counted. */
  public final @Nullable String resultName;

  public final boolean isDraft;
  final SubmittedVersion version;

  VersionDecision(
      SubmittedVersion version,
      Student student,
      VersionVerdict verdict,
      @Nullable String resultName,
      boolean isDraft) {
    this.version = version;
    this.student = student;
    this.verdict = verdict;
    this.previousVerdict = version.lastVerdict;
    this.resultName = resultName;
    this.isDraft = isDraft;
  }

  public boolean wasGivenWithLab() {
    return version.acceptance == SubmittedVersion.Acceptance.FOR_THIS_LAB;
  }

  public SubmissionId files() {
    return version.files;
  }

  public Optional<Instant> submitted() {
    return Optional.ofNullable(version.time.value());
  }
}
