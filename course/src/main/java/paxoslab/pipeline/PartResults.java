package paxoslab.pipeline;

import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.grading.Repricing;
import paxoslab.course.results.GradeResult;
import paxoslab.course.versions.InspectedSubmission;
import paxoslab.course.versions.SubmissionId;

/**
 * The results that the parts of one download have in one lab, with the points of this run's rubric.
 */
final class PartResults {
  final CourseLab lab;
  final Map<SubmissionId, StoredResult> found = new LinkedHashMap<>();

  /** The first result of a listed submission. All others must have the same inputs. */
  private @Nullable GradeResult sample;

  PartResults(CourseLab lab) {
    this.lab = lab;
  }

  Optional<GradeResult> sample() {
    return Optional.ofNullable(sample);
  }

  /** Takes a part's results of these submissions. */
  void addListed(FolderContents part, List<InspectedSubmission> submissions) throws IOException {
    read(part, lab.select(submissions))
        .forEach(
            (files, stored) -> {
              if (sample == null) {
                sample = stored.result();
              } else if (!fits(stored.result())) {
                throw new CourseException(
                    "%s and %s were graded with different labs, rubrics, secret seeds or tests; grade one again"
                        .formatted(sample.submission(), files.name()));
              }
              found.merge(
                  files,
                  stored,
                  (first, second) -> second.completeness() > first.completeness() ? second : first);
            });
  }

  /** Takes the results of a folder's other versions, whatever they were graded with. */
  void addRemaining(FolderContents part) throws IOException {
    read(part, part.facts.submissions(lab.key()).keySet()).forEach(found::putIfAbsent);
  }

  /** True if a result was made with the same grader, tests and secret as these. */
  boolean fits(GradeResult result) {
    return sample == null || sample.basis().differencesTo(result.basis()).isEmpty();
  }

  private Map<SubmissionId, StoredResult> read(FolderContents part, Collection<SubmissionId> wanted)
      throws IOException {
    ResultStore store = part.store(lab);
    Map<SubmissionId, StoredResult> known = store.all();
    Map<SubmissionId, StoredResult> results = new LinkedHashMap<>();
    for (SubmissionId files : wanted) {
      Optional<StoredResult> stored =
          known.containsKey(files) ? Optional.of(known.get(files)) : store.findByName(files);
      stored.ifPresent(result -> results.put(files, result));
    }
    if (!results.isEmpty()) {
      Repricing points = lab.repricing(lab.in(part.top), Repricing.Scope.ALL);
      if (points.changesOnlyPoints()) {
        results.replaceAll((files, stored) -> stored.repriced(points));
      }
    }
    return results;
  }
}
