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
import paxoslab.course.people.CoursePeople;

/**
 * The versions and personal deadlines of one lab, in the order in which they arrived.
 *
 * @param overruled the deadlines that another table has replaced
 * @param rosters by a roster's file name and a download's key, a digest of what it last said
 */
record LabFacts(
    List<SubmittedVersion> versions,
    List<PersonalDeadline> deadlines,
    Set<PersonalDeadline> overruled,
    Map<String, Map<String, String>> rosters) {
  LabFacts() {
    this(new ArrayList<>(), new ArrayList<>(), new LinkedHashSet<>(), new TreeMap<>());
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
        SubmittedVersion first = ofSubmission.get(0);
        SubmittedVersion copy = first.copyFor(author);
        versions.add(versions.indexOf(first), copy);
        ofAuthors.add(copy);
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
