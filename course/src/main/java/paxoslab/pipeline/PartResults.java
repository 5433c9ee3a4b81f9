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
 * Collects one lab's results from the folders ("parts") into which one batch of submissions was
 * graded, so that {@link PartMerge} can copy them. If a part's rubric differs from the current one
 * only in its points, the results' points are recomputed.
 */
final class PartResults {
  final CourseLab lab;

  /** The results collected so far. */
  final Map<SubmissionId, StoredResult> found = new LinkedHashMap<>();

  /**
   * The first result that {@link #addListed} found. All its later ones must have been graded with
   * the same settings.
   */
  @Nullable GradeResult sample;

  PartResults(CourseLab lab) {
    this.lab = lab;
  }

  /**
   * Collects a part's results for these submissions. If two parts graded the same one, the more
   * complete result wins.
   */
  void addListed(FolderContents part, List<InspectedSubmission> submissions) throws IOException {
    readRepriced(part, lab.selectSubmissions(submissions))
        .forEach((version, stored) -> {
          if (sample == null) {
            sample = stored.result();
          } else if (!hasSameSettings(stored.result())) {
            throw new CourseException(
                "%s and %s were graded with different labs, rubrics, secret seeds or tests; grade one again"
                    .formatted(sample.submission(), version.name()));
          }
          found.merge(
              version,
              stored,
              (first, second) -> second.completeness() > first.completeness() ? second : first);
        });
  }

  /**
   * Collects all other results of a part, without checking the settings that they were graded with.
   */
  void addRemaining(FolderContents part, Collection<SubmissionId> versions) throws IOException {
    readRepriced(part, versions).forEach(found::putIfAbsent);
  }

  /** True if a result was graded with the same grader, rubric, tests and secret as the sample. */
  boolean hasSameSettings(GradeResult result) {
    return sample == null || sample.inputs().differencesTo(result.inputs()).isEmpty();
  }

  private Map<SubmissionId, StoredResult> readRepriced(
      FolderContents part, Collection<SubmissionId> wanted) throws IOException {
    ResultStore store = part.store(lab);
    Map<SubmissionId, StoredResult> known = store.resultsByVersion();
    Map<SubmissionId, StoredResult> results = new LinkedHashMap<>();
    for (SubmissionId version : wanted) {
      Optional<StoredResult> stored =
          known.containsKey(version) ? Optional.of(known.get(version)) : store.findByName(version);
      stored.ifPresent(result -> results.put(version, result));
    }
    if (!results.isEmpty()) {
      Repricing repricing = lab.repricing(lab.folderIn(part.topFolder));
      if (repricing.isNeeded()) {
        results.replaceAll((_, stored) -> stored.repriced(repricing));
      }
    }
    return results;
  }
}
