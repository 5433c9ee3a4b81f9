package paxoslab.course.versions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.course.RosterColumn;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.GroupSpellings;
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

  private final CoursePeople people;

  private final Map<Key, List<SubmittedVersion>> versions = new HashMap<>();

  TeamNames(CourseFacts facts, String lab) {

    this.people = facts.people;

    for (SubmittedVersion version : facts.lab(lab).versions()) {
      if (version.isActive()) {
        String name = version.files.name();
        add(Reading.EXACT, name, version);
        add(Reading.SIMILAR, RosterColumn.normalize(name), version);
        // Gradescope's table of grades has 123 for the folder submission_123.
        if (name.startsWith("submission_")) {
          add(Reading.SIMILAR, name.substring("submission_".length()), version);
        }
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
      for (String text : spellings(reading, name)) {
        List<SubmittedVersion> found = lookUp(reading, text);
        if (!found.isEmpty()) {
          return ofOneTeam(found);
        }
      }
    }
    return List.of();
  }

  private static Set<String> spellings(Reading reading, String name) {
    return switch (reading) {
      case EXACT -> Set.of(name);
      case SIMILAR, RESULT -> Set.of(RosterColumn.normalize(name));
      case GROUP -> GroupSpellings.normalized(name);
    };
  }

  /**
   * The versions with the newest name, or none if the names are different teams'. On Canvas, a
   * group's name changes with its uploader.
   */
  private List<SubmittedVersion> ofOneTeam(List<SubmittedVersion> found) {
    Map<String, Set<Integer>> authorsByName = new HashMap<>();
    for (SubmittedVersion version : found) {
      authorsByName
          .computeIfAbsent(version.files.name(), name -> new HashSet<>())
          .add(people.personOf(version.author));
    }
    boolean isOneTeam =
        authorsByName.size() == 1
            || (Set.copyOf(authorsByName.values()).size() == 1
                && found.stream().allMatch(version -> version.uploadNumber != null));
    String newest = found.get(found.size() - 1).files.name();
    return isOneTeam
        ? found.stream().filter(version -> version.files.name().equals(newest)).toList()
        : List.of();
  }

  private List<SubmittedVersion> lookUp(Reading reading, String text) {
    return text.isEmpty() ? List.of() : versions.getOrDefault(new Key(reading, text), List.of());
  }
}
