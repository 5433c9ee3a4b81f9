package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.course.Submission;
import paxoslab.course.grading.GradingRound;
import paxoslab.course.grading.GradingSettings;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.results.ResultInputs;
import paxoslab.course.versions.InspectedSubmission;

/**
 * Gets results by running the submissions that have no valid one.
 *
 * @param paths the submitted files, by name
 * @param again the names of the submissions to run in any case
 * @param jobs how many run in parallel
 */
record WorkerResults(
    Map<String, Path> paths, Set<String> again, int jobs, PipelineListener listener)
    implements ResultSource {
  @Override
  public void check(CourseLab lab) throws IOException {
    GradingSettings job = lab.options().job();
    lab.results().requireReplaceable(job.graded(), job.basis(""), lab.options().knownTests());
  }

  @Override
  public boolean has(CourseLab lab, InspectedSubmission submission) {
    return paths.containsKey(submission.name());
  }

  @Override
  public boolean runsTests() {
    return true;
  }

  @Override
  public boolean supply(CourseLab lab, ResultFolder into, Map<String, InspectedSubmission> wanted)
      throws IOException, InterruptedException {
    GradingSettings job = lab.options().job();
    Map<Submission, String> all = new LinkedHashMap<>();
    Set<String> forced = new HashSet<>();
    wanted.forEach(
        (place, one) -> {
          all.put(
              new Submission(place, Objects.requireNonNull(paths.get(one.name()))), one.digest());
          if (again.contains(one.name())) {
            forced.add(place);
          }
        });
    GradingRound round = new GradingRound(job, into, lab.options().workers(), listener.round());
    List<Submission> open = round.open(all, forced);
    if (open.size() < all.size()) {
      listener.note("%d of %d are already graded".formatted(all.size() - open.size(), all.size()));
    }
    explainRegrades(into, open, job);
    return round.grade(open, Math.min(jobs, Math.max(1, open.size())));
  }

  private void explainRegrades(ResultFolder folder, List<Submission> open, GradingSettings job)
      throws IOException {
    Map<String, Integer> reasons = new TreeMap<>();
    for (Submission submission : open) {
      GradeResult old = folder.read(submission.name()).orElse(null);
      if (old != null && old.status() != GradeResult.Status.CRASHED) {
        ResultInputs now = job.basis(submission);
        List<String> why = old.basis().differencesTo(now);
        if (!old.basis().submission().equals(now.submission())) {
          why.add("a new version was submitted");
        }
        if (!why.isEmpty()) {
          reasons.merge(String.join(", ", why), 1, Integer::sum);
        }
      }
    }
    reasons.forEach((why, n) -> listener.note(n + " to be graded again: " + why));
  }
}
