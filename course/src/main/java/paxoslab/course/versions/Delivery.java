package paxoslab.course.versions;

import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.course.DownloadEntry;

/**
 * The submissions and the roster that one grading command brings. Either may be absent.
 *
 * @param students the authors as the download names them, at least one for each submission
 * @param regraded the names given with {@code --regrade}
 * @param firstSeen when the grader, or a shard, listed the files
 * @param origins by submission name
 */
public record Delivery(
    List<InspectedSubmission> submissions,
    List<DownloadEntry> students,
    @Nullable Path roster,
    Set<String> regraded,
    Instant firstSeen,
    Map<String, SubmissionOrigin> origins) {
  public static Delivery rosterOnly(Path roster) {
    return new Delivery(List.of(), List.of(), roster, Set.of(), Instant.now(), Map.of());
  }

  /** Some of these submissions, with another roster. */
  public Delivery subset(Predicate<InspectedSubmission> isIncluded, @Nullable Path otherRoster) {
    return new Delivery(
        submissions.stream().filter(isIncluded).toList(),
        students,
        otherRoster,
        regraded,
        firstSeen,
        origins);
  }

  public Delivery seenFrom(Path results) {
    Map<String, SubmissionOrigin> relative = new HashMap<>(origins);
    relative.replaceAll((name, origin) -> origin.relativeTo(results));
    return new Delivery(submissions, students, roster, regraded, firstSeen, relative);
  }

  @Nullable String rosterName() {
    return roster == null ? null : String.valueOf(roster.getFileName());
  }

  List<InspectedSubmission> submissionsWith(String lab) {
    return submissions.stream().filter(submission -> submission.labs().containsKey(lab)).toList();
  }
}
