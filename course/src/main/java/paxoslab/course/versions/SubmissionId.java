package paxoslab.course.versions;

import paxoslab.course.results.GradeResult;

/**
 * Identifies the files of a submission. The name alone doesn't, because students reuse it.
 *
 * @param digest from {@link paxoslab.course.Digests#ofSubmission}
 */
public record SubmissionId(String name, String digest) {
  /** True if the result was graded from these files. */
  public boolean produced(GradeResult result) {
    return result.inputs().submission().equals(digest);
  }
}
