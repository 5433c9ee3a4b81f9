package paxoslab.course.versions;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import paxoslab.course.people.CoursePeople;

/** The versions and personal deadlines of one lab, in the order in which they arrived. */
record LabFacts(List<SubmittedVersion> versions, List<PersonalDeadline> deadlines) {
  LabFacts() {
    this(new ArrayList<>(), new ArrayList<>());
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
   * CoursePeople}.
   */
  void replaceAuthors(
      List<SubmittedVersion> ofSubmission, List<Integer> authors, CoursePeople people) {
    List<SubmittedVersion> ofFormerAuthors = new ArrayList<>(ofSubmission);
    for (int author : authors) {
      List<SubmittedVersion> ofAuthor =
          ofSubmission.stream()
              .filter(version -> people.personOf(version.author) == people.personOf(author))
              .toList();
      ofAuthor.forEach(version -> version.author = author);
      ofFormerAuthors.removeAll(ofAuthor);
      if (ofAuthor.isEmpty()) {
        SubmittedVersion first = ofSubmission.get(0);
        versions.add(versions.indexOf(first), first.copyFor(author));
      }
    }
    ofFormerAuthors.forEach(versions::remove);
  }
}
