package paxoslab.course.versions;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import paxoslab.course.people.CoursePeople;

/**
 * What was stated about one lab.
 *
 * @param versions in the order in which they were given
 * @param teamTables the rows, as mentions, of the staff's tables that have listed this lab's teams,
 *     oldest first
 */
record LabFacts(
    List<SubmittedVersion> versions,
    PersonalStatements<StatedDate> deadlines,
    PersonalStatements<Integer> freeDays,
    List<List<Integer>> teamTables) {

  LabFacts() {
    this(
        new ArrayList<>(),
        new PersonalStatements<>(),
        new PersonalStatements<>(),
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
                .orElse(ofSubmission.getFirst());
        SubmittedVersion copy = first.copyFor(author);
        versions.add(versions.indexOf(first), copy);
        ofAuthors.add(copy);
        // The dates of a submission without names were given for whoever made it.
        int former = people.personOf(first.author);
        if (people.student(former).namesOnlySubmission()) {
          deadlines.copy(former, people.personOf(author), people);
          freeDays.copy(former, people.personOf(author), people);
        }
      }
    }
    for (SubmittedVersion removed : ofFormerAuthors) {
      versions.remove(removed);
      // A result that no version names would be taken for a new student's.
      ofAuthors.stream()
          .filter(version -> version.resultName == null)
          .forEach(version -> version.resultName = removed.resultName);
    }
    return ofAuthors;
  }
}
