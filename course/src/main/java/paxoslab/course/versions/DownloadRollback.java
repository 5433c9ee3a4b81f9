package paxoslab.course.versions;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.course.people.CoursePeople;

/**
 * Completes the return to an earlier download of a named lab, as after the next lab's download was
 * graded with the wrong {@code --lab}.
 */
record DownloadRollback(LabDelivery context) {
  /** Call it after the newer versions are set aside, with the authors by submission name. */
  void record(Map<String, List<Integer>> authors) {
    if (context.setAside.isEmpty() || !context.isLabNamed || context.facts.schedule.isSingleLab()) {
      return;
    }
    Set<String> tables = new HashSet<>();
    Set<String> downloads = new HashSet<>();
    for (SubmittedVersion version : context.setAside) {
      tables.addAll(version.statedTeams.keySet());
      downloads.addAll(version.downloads);
    }
    authors.forEach(
        (submission, team) -> {
          for (int author : team) {
            DeadlineRecorder deadlines = new DeadlineRecorder(context, author);
            deadlines.withdrawThoseOfLaterLabs(tables);
            context.row(author, submission).ifPresent(deadlines::restore);
          }
        });
    // Going back to one student's files says nothing about the others'.
    if (authors.size() > 1) {
      noticeRemaining(downloads);
    }
  }

  private void noticeRemaining(Set<String> downloads) {
    CoursePeople people = context.facts.people;
    for (SubmittedVersion version : context.facts.lab(context.lab).versions()) {
      if (version.isActive()
          && version.wasCounting()
          && !version.downloads.contains(context.downloadKey)
          && !Collections.disjoint(version.downloads, downloads)) {
        context.notice(
            RecordingNotice.Kind.NEWER_FILES_KEPT,
            people.student(people.personOf(version.author)).nameWithIdentifier(),
            version.files.name());
      }
    }
  }
}
