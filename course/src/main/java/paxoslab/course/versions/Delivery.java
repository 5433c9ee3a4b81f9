package paxoslab.course.versions;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import paxoslab.course.Digests;
import paxoslab.course.DownloadEntry;

/**
 * The submissions and the rosters that one grading command brings. Either may be absent.
 *
 * @param students the authors as the download names them, at least one for each submission
 * @param regraded the names given with {@code --regrade}
 * @param firstSeen when the grader, or a shard, listed the files
 * @param origins by submission name
 */
public record Delivery(
    List<InspectedSubmission> submissions,
    List<DownloadEntry> students,
    List<Path> rosters,
    Set<String> regraded,
    Instant firstSeen,
    Map<String, SubmissionOrigin> origins) {

  public static Delivery withoutFiles(List<Path> rosters) {
    return new Delivery(List.of(), List.of(), rosters, Set.of(), Instant.now(), Map.of());
  }

  /** Some of these submissions, with other rosters. */
  public Delivery subset(Predicate<InspectedSubmission> isIncluded, List<Path> otherRosters) {
    return new Delivery(
        submissions.stream().filter(isIncluded).toList(),
        students,
        otherRosters,
        regraded,
        firstSeen,
        origins);
  }

  /** These submissions as ones of a lab, whatever they contain. */
  public Delivery forLab(String lab) {
    return new Delivery(
        submissions.stream().map(submission -> submission.withLab(lab)).toList(),
        students,
        rosters,
        regraded,
        firstSeen,
        origins);
  }

  /** True also for a shard whose share is empty. */
  public boolean hasFiles() {
    return !students.isEmpty();
  }

  List<InspectedSubmission> submissionsWith(String lab) {
    return submissions.stream().filter(submission -> submission.labs().contains(lab)).toList();
  }

  /** The entries of the submissions that contain a lab. */
  List<DownloadEntry> entriesWith(String lab) {
    return submissionsWith(lab).stream().map(this::entriesOf).flatMap(List::stream).toList();
  }

  List<DownloadEntry> entriesOf(InspectedSubmission submission) {
    return students.stream().filter(entry -> entry.submission().equals(submission.name())).toList();
  }

  SubmissionOrigin originOf(InspectedSubmission submission) {
    return origins.getOrDefault(submission.name(), SubmissionOrigin.PLAIN);
  }

  /** What the student uploaded: these files, or those that they repair. */
  SubmissionId uploadOf(InspectedSubmission submission) {
    String digest =
        Objects.requireNonNullElse(originOf(submission).repairOf(), submission.digest());
    return new SubmissionId(submission.name(), digest);
  }

  /** Identifies the set of submitted files. */
  String key() {
    return Digests.ofText(
            submissions.stream()
                .map(submission -> submission.name() + "/" + submission.digest())
                .collect(Collectors.joining("/")))
        .substring(0, 12);
  }
}
