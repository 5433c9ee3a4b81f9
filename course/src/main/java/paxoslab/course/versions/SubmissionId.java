package paxoslab.course.versions;

import paxoslab.course.results.GradeResult;
import paxoslab.course.scores.PointChange;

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

  /** True for a result name such as {@code team7~2}. */
  public boolean isNumberedAs(String resultName) {
    return resultName.startsWith(name + PointChange.SPLIT_TEAM_SEPARATOR);
  }
}
