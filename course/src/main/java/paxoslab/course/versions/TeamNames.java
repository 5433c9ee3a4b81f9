package paxoslab.course.versions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.course.RosterColumn;
import paxoslab.course.people.SubmissionIndex;

/** Finds the submission that the staff mean by a name, as {@code changes.csv} does. */
final class TeamNames {
  /** The ways to name a submission, most exact first. */
  private enum Reading {
    EXACT,
    SIMILAR,
    RESULT,
    GROUP
  }

  private record Key(Reading reading, String text) {}

  private final LabSchedule schedule;
  private final String lab;
  private final Map<Key, List<SubmittedVersion>> versions = new HashMap<>();

  TeamNames(CourseFacts facts, String lab) {
    this.schedule = facts.schedule;
    this.lab = lab;
    for (SubmittedVersion version : facts.lab(lab).versions()) {
      if (version.isActive()) {
        String name = version.files.name();
        add(Reading.EXACT, name, version);
        add(Reading.SIMILAR, RosterColumn.normalize(name), version);
        add(Reading.GROUP, SubmissionIndex.normalizedGroup(name), version);
        if (version.wasCounting() && version.resultName != null) {
          add(Reading.RESULT, RosterColumn.normalize(version.resultName), version);
        }
      }
    }
  }

  private void add(Reading reading, String text, SubmittedVersion version) {
    versions.computeIfAbsent(new Key(reading, text), key -> new ArrayList<>()).add(version);
  }

  /** The versions of the submission with exactly this name. */
  List<SubmittedVersion> findExactly(String name) {
    return lookUp(Reading.EXACT, name);
  }

  /** The versions of the submission that a name means; empty if it may mean none, or several. */
  List<SubmittedVersion> find(String name) {
    for (Reading reading : Reading.values()) {
      List<SubmittedVersion> found =
          lookUp(reading, reading == Reading.EXACT ? name : RosterColumn.normalize(name));
      long submissions = found.stream().map(version -> version.files.name()).distinct().count();
      if (submissions > 0) {
        return submissions == 1 ? found : List.of();
      }
    }
    return List.of();
  }

  /** Another lab's team may have the same name, so the files that are for this lab come first. */
  private List<SubmittedVersion> lookUp(Reading reading, String text) {
    List<SubmittedVersion> all = versions.getOrDefault(new Key(reading, text), List.of());
    List<SubmittedVersion> forThisLab =
        all.stream()
            .filter(version -> schedule.mayBeFor(version, lab) && !schedule.isDraft(version, lab))
            .toList();
    return forThisLab.isEmpty() ? all : forThisLab;
  }
}
