package paxoslab.course.versions;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.people.CoursePeople;

/**
 * The versions and personal deadlines of one lab, in the order in which they arrived.
 *
 * @param overruled the deadlines that another table has replaced
 * @param rosters by a roster's file name and a download's key, a digest of what it last said
 * @param freeDays those of students without a version, who may yet submit or join a team
 */
record LabFacts(
    List<SubmittedVersion> versions,
    List<PersonalDeadline> deadlines,
    Set<PersonalDeadline> overruled,
    Map<String, Map<String, String>> rosters,
    List<TeamDeadline> teamDeadlines,
    List<FreeDays> freeDays) {
  /** A student's mention, and their free late days; null for the course's number. */
  record FreeDays(int student, @Nullable Integer days) {}

  LabFacts() {
    this(
        new ArrayList<>(),
        new ArrayList<>(),
        new LinkedHashSet<>(),
        new TreeMap<>(),
        new ArrayList<>(),
        new ArrayList<>());
  }

  Map<Integer, List<SubmittedVersion>> versionsByPerson(CoursePeople people) {
    return versionsBy(version -> people.personOf(version.author));
  }

  <K> Map<K, List<SubmittedVersion>> versionsBy(Function<SubmittedVersion, K> key) {
    return versions.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
  }

  /**
   * Assigns the versions of one submission to other authors, given as indexes of mentions in {@link
   * CoursePeople}, and returns their versions.
   */
  List<SubmittedVersion> replaceAuthors(
      List<SubmittedVersion> ofSubmission, List<Integer> authors, CoursePeople people) {
    List<SubmittedVersion> ofFormerAuthors = new ArrayList<>(ofSubmission);
    List<SubmittedVersion> ofAuthors = new ArrayList<>();
    for (int author : authors) {
      List<SubmittedVersion> ofAuthor =
          ofSubmission.stream()
              .filter(version -> people.personOf(version.author) == people.personOf(author))
              .toList();
      ofAuthor.forEach(version -> version.author = author);
      ofFormerAuthors.removeAll(ofAuthor);
      ofAuthors.addAll(ofAuthor);
      if (ofAuthor.isEmpty()) {
        SubmittedVersion first =
            ofSubmission.stream()
                .filter(SubmittedVersion::isActive)
                .findFirst()
                .orElse(ofSubmission.get(0));
        SubmittedVersion copy = first.copyFor(author);
        // The free days of an anonymous submission were given for whoever made it.
        boolean isAnonymous =
            people.student(people.personOf(first.author)).toRow().namesOnlySubmission();
        if (!isAnonymous || copy.freeDays == null) {
          copy.freeDays = freeDaysOf(people.personOf(author), people);
          copy.statedFreeDays.clear();
        }
        versions.add(versions.indexOf(first), copy);
        ofAuthors.add(copy);
      }
    }
    for (SubmittedVersion removed : ofFormerAuthors) {
      versions.remove(removed);
      keepFreeDays(removed.author, removed.freeDays, people);
      // A result that no version names would be taken for a new student's.
      ofAuthors.stream()
          .filter(version -> version.resultName == null)
          .forEach(version -> version.resultName = removed.resultName);
    }
    return ofAuthors;
  }

  void keepFreeDays(int student, @Nullable Integer days, CoursePeople people) {
    freeDays.removeIf(kept -> people.personOf(kept.student) == people.personOf(student));
    freeDays.add(new FreeDays(student, days));
  }

  @Nullable Integer keptFreeDays(int student, CoursePeople people) {
    return freeDays.stream()
        .filter(kept -> people.personOf(kept.student) == people.personOf(student))
        .findFirst()
        .map(FreeDays::days)
        .orElse(null);
  }

  private @Nullable Integer freeDaysOf(int person, CoursePeople people) {
    List<FreeDays> stated = new ArrayList<>(freeDays);
    versions.forEach(version -> stated.add(new FreeDays(version.author, version.freeDays)));
    stated.removeIf(entry -> people.personOf(entry.student) != person);
    if (stated.isEmpty()) {
      return people.pendingDates.freeDays().get(person);
    }
    return stated.stream()
        .flatMap(entry -> Stream.ofNullable(entry.days))
        .reduce((earlier, later) -> later)
        .orElse(null);
  }
}
