package paxoslab.course.versions;

import org.jspecify.annotations.Nullable;
import paxoslab.course.Student;

/** The verdict on one student's version of a lab. */
public final class VersionDecision {
  public final Student student;
  public final VersionVerdict verdict;

  /** The verdict when the grades were last written; null for a new version. */
  public final @Nullable VersionVerdict previousVerdict;

  /** The name of the student's result, if these files count or a newer version replaces them. */
  public final @Nullable String resultName;

  final SubmittedVersion version;

  VersionDecision(
      SubmittedVersion version,
      Student student,
      VersionVerdict verdict,
      @Nullable String resultName) {
    this.version = version;
    this.student = student;
    this.verdict = verdict;
    this.previousVerdict = version.lastVerdict;
    this.resultName = resultName;
  }

  public SubmissionId files() {
    return version.files;
  }
}
