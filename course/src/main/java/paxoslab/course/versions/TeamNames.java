package paxoslab.course.versions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.course.RosterColumn;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.GroupSpellings;
import paxoslab.course.people.SubmissionIndex;

/** Finds the submission that the staff mean by a name, as {@code changes.csv} does. */
final class TeamNames {
  private final CoursePeople people;

  // The active versions by each way to name their submission, most exact first.
  private final Map<String, List<SubmittedVersion>> byName = new HashMap<>();
  private final Map<String, List<SubmittedVersion>> bySimilarName = new HashMap<>();
  private final Map<String, List<SubmittedVersion>> byResult = new HashMap<>();
  private final Map<String, List<SubmittedVersion>> byGroup = new HashMap<>();

  TeamNames(CourseFacts facts, String lab) {
    this.people = facts.people;
    for (SubmittedVersion version : facts.lab(lab).versions()) {
      if (version.isActive()) {
        String name = version.files.name();
        add(byName, name, version);
        add(bySimilarName, RosterColumn.normalize(name), version);
        // Gradescope's table of grades has 123 for the folder submission_123.
        if (name.startsWith("submission_")) {
          add(bySimilarName, name.substring("submission_".length()), version);
        }
        add(byGroup, SubmissionIndex.normalizedGroup(name), version);
        if (version.wasCounting() && version.resultName != null) {
          add(byResult, RosterColumn.normalize(version.resultName), version);
        }
      }
    }
  }

  private static void add(
      Map<String, List<SubmittedVersion>> index, String text, SubmittedVersion version) {
    if (!text.isEmpty()) {
      index.computeIfAbsent(text, _ -> new ArrayList<>()).add(version);
    }
  }

  /** The versions of the submission with exactly this name. */
  List<SubmittedVersion> findExactly(String name) {
    return byName.getOrDefault(name, List.of());
  }

  /** The versions of the submission that a name means; empty if it may mean none, or several. */
  List<SubmittedVersion> find(String name) {
    String normalized = RosterColumn.normalize(name);
    return Stream.concat(
            Stream.of(byName.get(name), bySimilarName.get(normalized), byResult.get(normalized)),
            GroupSpellings.normalized(name).stream().map(byGroup::get))
        .filter(Objects::nonNull)
        .findFirst()
        .map(this::ofOneTeam)
        .orElse(List.of());
  }

  /**
   * The versions with the newest name, or none if the names are different teams'. On Canvas, a
   * group's name changes with its uploader.
   */
  private List<SubmittedVersion> ofOneTeam(List<SubmittedVersion> found) {
    Map<String, Set<Integer>> authorsByName = new HashMap<>();
    for (SubmittedVersion version : found) {
      authorsByName
          .computeIfAbsent(version.files.name(), _ -> new HashSet<>())
          .add(people.personOf(version.author));
    }
    boolean isOneTeam =
        authorsByName.size() == 1
            || (Set.copyOf(authorsByName.values()).size() == 1
                && found.stream().allMatch(version -> version.uploadNumber != null));
    String newest = found.getLast().files.name();
    return isOneTeam
        ? found.stream().filter(version -> version.files.name().equals(newest)).toList()
        : List.of();
  }
}
