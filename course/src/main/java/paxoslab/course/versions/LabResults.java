package paxoslab.course.versions;

import java.util.Map;
import paxoslab.course.results.GradeResult;

/**
 * The test results of one lab's versions.
 *
 * @param resultNames for the results in {@code submissions}, the names that they have there
 */
public record LabResults(
    Map<SubmissionId, GradeResult> results, Map<SubmissionId, String> resultNames) {
  public static final LabResults NONE = new LabResults(Map.of(), Map.of());
}
