package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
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
import paxoslab.course.versions.Delivery;
import paxoslab.course.versions.LabOutcome;
import paxoslab.course.versions.SubmissionId;
import paxoslab.course.versions.VersionVerdict;
import paxoslab.pipeline.ResultStore.Slot;

/**
 * Runs the tests on the delivered submissions that have no valid result. Its methods return false
 * if they are interrupted.
 *
 * @param paths the submitted files, by name
 * @param jobs how many run in parallel
 */
record WorkerResults(
    GradingPipeline pipeline, Delivery delivery, Map<String, Path> paths, int jobs) {
  /** Checks that the new results can replace those in the folder. */
  void check() throws IOException {
    for (CourseLab lab : pipeline.begunLabs()) {
      GradingSettings job = lab.options().job();
      lab.results()
          .requireReplaceable(
              pipeline.contents.store(lab).currentResults(),
              job.graded(),
              job.basis(""),
              lab.options().knownTests());
      // Rejects unusable options for the workers, such as too little memory.
      var unused = lab.options().workers();
    }
  }

  boolean gradeAll() throws IOException, InterruptedException {
    for (CourseLab lab : pipeline.begunLabs()) {
      if (!grade(lab, lab.select(delivery.submissions()))) {
        return false;
      }
    }
    return true;
  }

  /** Grades the versions that may count, and late ones, which an extension could make count. */
  boolean gradeNeeded() throws IOException, InterruptedException {
    for (CourseLab lab : pipeline.begunLabs()) {
      Set<SubmissionId> remaining = new LinkedHashSet<>(lab.select(delivery.submissions()));
      // A new result can make a further version relevant, so ask again after each batch.
      while (!remaining.isEmpty()) {
        LabOutcome outcome = pipeline.contents.outcome(lab);
        Set<SubmissionId> needed = outcome.relevantFiles();
        outcome.decisions(VersionVerdict.LATE).forEach(late -> needed.add(late.files()));
        List<SubmissionId> batch = remaining.stream().filter(needed::contains).toList();
        if (batch.isEmpty()) {
          break;
        } else if (!grade(lab, batch)) {
          return false;
        }
        remaining.removeAll(needed);
      }
    }
    return true;
  }

  private boolean grade(CourseLab lab, List<SubmissionId> versions)
      throws IOException, InterruptedException {
    if (versions.isEmpty()) {
      return true;
    }
    pipeline.listener.testsBegin(lab);
    ResultStore store = pipeline.contents.store(lab);
    Map<SubmissionId, Slot> slots = store.prepareSlots(versions);
    Map<GradingRound, List<Submission>> rounds = new LinkedHashMap<>();
    for (ResultFolder folder : slots.values().stream().map(Slot::folder).distinct().toList()) {
      GradingRound round =
          new GradingRound(
              lab.options().job(), folder, lab.options().workers(), pipeline.listener.round());
      rounds.put(round, open(round, folder, slots));
    }
    int done = versions.size() - rounds.values().stream().mapToInt(List::size).sum();
    if (done > 0) {
      pipeline.listener.note("%d of %d are already graded".formatted(done, versions.size()));
    }
    explainRegrades(lab.options().job(), slots.values());
    for (Map.Entry<GradingRound, List<Submission>> round : rounds.entrySet()) {
      List<Submission> open = round.getValue();
      if (!round.getKey().grade(open, Math.min(jobs, Math.max(1, open.size())))) {
        return false;
      }
      store.reload(open.stream().map(Submission::name).toList());
    }
    return true;
  }

  /** The submissions that need a new result in one folder, under the names of their slots. */
  private List<Submission> open(
      GradingRound round, ResultFolder folder, Map<SubmissionId, Slot> slots) throws IOException {
    Map<Submission, String> digests = new LinkedHashMap<>();
    Set<String> regraded = new HashSet<>();
    slots.forEach(
        (files, slot) -> {
          if (slot.folder().equals(folder)) {
            digests.put(
                new Submission(slot.name(), Objects.requireNonNull(paths.get(files.name()))),
                files.digest());
            if (delivery.regraded().contains(files.name())) {
              regraded.add(slot.name());
            }
          }
        });
    return round.open(digests, regraded);
  }

  private void explainRegrades(GradingSettings job, Collection<Slot> slots) throws IOException {
    ResultInputs inputs = job.basis("");
    Map<String, Integer> counts = new TreeMap<>();
    for (Slot slot : slots) {
      GradeResult old = slot.folder().read(slot.name()).orElse(null);
      if (old != null
          && old.status() != GradeResult.Status.CRASHED
          && !old.basis().differencesTo(inputs).isEmpty()) {
        counts.merge(String.join(", ", old.basis().differencesTo(inputs)), 1, Integer::sum);
      }
    }
    counts.forEach(
        (reason, count) -> pipeline.listener.note(count + " to be graded again: " + reason));
  }
}
