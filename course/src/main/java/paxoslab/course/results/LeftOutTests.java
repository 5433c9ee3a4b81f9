package paxoslab.course.results;

import java.util.List;
import java.util.Map;
import paxoslab.course.results.GradeResult.PartResult;

/**
 * The tests that a result lacks because the course left them out, with the verdicts that count
 * again if the course puts them back.
 *
 * @param verdictDigests for each test's id, the digest of the seeds and limits that it ran with, or
 *     {@link #NO_VERDICT}
 * @param allParts the parts as they were with these tests. The others are included because their
 *     failures may refer to these tests' reports
 */
public record LeftOutTests(Map<String, String> verdictDigests, List<PartResult> allParts) {
  /** Marks a test that has to be run before it can count. */
  public static final String NO_VERDICT = "";
}
