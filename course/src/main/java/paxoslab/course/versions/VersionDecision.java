package paxoslab.course.versions;

import org.jspecify.annotations.Nullable;
import paxoslab.course.Student;

/**
 * The verdict on one student's version of a lab.
 *
 * @param previousVerdict the verdict when the grades were last written; null for a new version
 * @param resultName the name of the student's result, if these files count or a newer version
 *     replaces them
 */
public record VersionDecision(
    SubmittedVersion version,
    Student student,
    VersionVerdict verdict,
    @Nullable VersionVerdict previousVerdict,
    @Nullable String resultName) {
  public SubmissionId files() {
    return version.files;
  }
}
