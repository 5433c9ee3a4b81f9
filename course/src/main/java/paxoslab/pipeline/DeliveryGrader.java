package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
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
import paxoslab.course.versions.Delivery;
import paxoslab.course.versions.SubmissionId;
import paxoslab.pipeline.ResultStore.Slot;

/**
 * Has worker processes run the tests on those of a command's submissions that lack an up-to-date
 * result.
 *
 * @param delivery the submissions that were given to the command
 * @param paths the location of each submission, by name
 * @param jobs the number of submissions that are graded in parallel
 */
record DeliveryGrader(
    GradingPipeline pipeline, Delivery delivery, Map<String, Path> paths, int jobs) {
  /**
   * Throws if the new results may not replace those in the folder, for example because they would
   * cover fewer tests.
   */
  void checkSettings() throws IOException {
    for (CourseLab lab : pipeline.activeLabs()) {
      GradingSettings settings = lab.options().settings();
      lab.results()
          .requireReplaceable(
              pipeline.contents.store(lab).currentResults(),
              settings.gradedPart(),
              settings.inputs(""),
              lab.knownTests());
      // Rejects unusable options for the workers, such as too little memory.
      var unused = lab.options().workers();
    }
  }

  /** Returns false if the user interrupts it. */
  boolean grade(boolean includesOverruled) throws IOException, InterruptedException {
    for (CourseLab lab : pipeline.activeLabs()) {
      List<SubmissionId> versions = new ArrayList<>(lab.selectSubmissions(delivery.submissions()));
      if (!includesOverruled) {
        versions.retainAll(pipeline.contents.computeOutcome(lab).relevantFiles());
      }
      if (!versions.isEmpty() && !grade(lab, versions)) {
        return false;
      }
    }
    return true;
  }

  private boolean grade(CourseLab lab, List<SubmissionId> versions)
      throws IOException, InterruptedException {
    ResultStore store = pipeline.contents.store(lab);
    Map<SubmissionId, Slot> slots = store.prepareSlots(versions);
    // A slot is the place for a version's result. A round writes to one folder, so each folder with
    // slots gets its own round.
    Map<GradingRound, List<Submission>> rounds = new LinkedHashMap<>();
    for (ResultFolder folder : slots.values().stream().map(Slot::folder).distinct().toList()) {
      GradingRound round =
          new GradingRound(
              lab.options().settings(),
              folder,
              lab.options().workers(),
              pipeline.listener.newRoundListener(lab));
      rounds.put(round, pendingSubmissions(round, folder, slots));
    }
    int alreadyGraded = versions.size() - rounds.values().stream().mapToInt(List::size).sum();
    if (alreadyGraded > 0) {
      pipeline.listener.note(
          "%d of %d are already graded".formatted(alreadyGraded, versions.size()));
    }
    explainRegrades(lab.options().settings(), slots.values());
    for (Map.Entry<GradingRound, List<Submission>> round : rounds.entrySet()) {
      List<Submission> pending = round.getValue();
      if (!round.getKey().grade(pending, Math.min(jobs, Math.max(1, pending.size())))) {
        return false;
      }
      store.reload(pending.stream().map(Submission::name).toList());
    }
    return true;
  }

  /** The submissions that need a new result in one folder, under the names of their slots. */
  private List<Submission> pendingSubmissions(
      GradingRound round, ResultFolder folder, Map<SubmissionId, Slot> slots) throws IOException {
    Map<Submission, String> digests = new LinkedHashMap<>();
    Set<String> regraded = new HashSet<>();
    slots.forEach((version, slot) -> {
      if (slot.folder().equals(folder)) {
        digests.put(
            new Submission(slot.name(), Objects.requireNonNull(paths.get(version.name()))),
            version.digest());
        if (delivery.regraded().contains(version.name())) {
          regraded.add(slot.name());
        }
      }
    });
    return round.findUngraded(digests, regraded);
  }

  /** Reports how many existing results are out of date, and why. */
  private void explainRegrades(GradingSettings settings, Collection<Slot> slots)
      throws IOException {
    ResultInputs inputs = settings.inputs("");
    Map<String, Integer> counts = new TreeMap<>();
    for (Slot slot : slots) {
      GradeResult old = slot.folder().read(slot.name()).orElse(null);
      if (old != null
          && old.status() != GradeResult.Status.CRASHED
          && !old.inputs().differencesTo(inputs).isEmpty()) {
        counts.merge(String.join(", ", old.inputs().differencesTo(inputs)), 1, Integer::sum);
      }
    }
    counts.forEach(
        (reason, count) -> pipeline.listener.note(count + " to be graded again: " + reason));
  }
}
