package paxoslab.course.people;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import paxoslab.course.Hold;
import paxoslab.course.RosterColumn;
import paxoslab.course.people.PersonGrouping.Question;
import paxoslab.course.people.SubmissionIndex.LabSubmission;

/**
 * Tracks the submissions of people who were once treated as one person, so that one's result
 * replaced or blocked the other's. These must be regraded, because a result doesn't record whose it
 * is.
 */
public final class MixedUpResults {
  /** A submission, by its name in the download. */
  record Entry(String lab, String folder) {}

  final Set<Entry> entries = new LinkedHashSet<>();

  private final KnownPeople known;
  private final SubmissionIndex index;

  MixedUpResults(KnownPeople known, SubmissionIndex index) {
    this.known = known;
    this.index = index;
  }

  /**
   * Finds the results that are assigned to several unrelated people. Unassigns them, marks the
   * submissions for regrading, and returns the results' names.
   */
  public Set<String> separate(String lab) {
    Map<String, List<LabSubmission>> byResultName =
        index.inLab(lab).stream()
            .filter(LabSubmission::hasResult)
            .collect(
                Collectors.groupingBy(
                    LabSubmission::resultName, TreeMap::new, Collectors.toList()));
    byResultName.values().removeIf(this::areOfOneTeam);
    for (LabSubmission submission : byResultName.values().stream().flatMap(List::stream).toList()) {
      entries.add(new Entry(lab, submission.name()));
      index.clearResult(lab, submission.name());
    }
    return new HashSet<>(byResultName.keySet());
  }

  /** True if shared members or unanswered questions connect all these submissions. */
  private boolean areOfOneTeam(List<LabSubmission> submissions) {
    if (submissions.size() == 1) {
      return true;
    }
    List<Set<Integer>> links = new ArrayList<>();
    submissions.forEach(submission -> links.add(known.peopleOf(submission.authors())));
    for (Question question : known.grouping().questions()) {
      links.add(Set.of(question.first(), question.second()));
    }
    Set<Integer> team = new HashSet<>(links.getFirst());
    int sizeBefore;
    do {
      sizeBefore = team.size();
      links.stream().filter(link -> !Collections.disjoint(team, link)).forEach(team::addAll);
    } while (team.size() > sizeBefore);
    return submissions.stream()
        .allMatch(submission -> team.containsAll(known.peopleOf(submission.authors())));
  }

  /** Forgets the submissions of a lab whose students have results again. */
  void forgetGraded(String lab) {
    entries.removeIf(entry -> entry.lab.equals(lab) && authorsWithoutResult(entry).isEmpty());
  }

  /** By person, the hold of each student who is waiting for a regrade. */
  public Map<Integer, Hold> holds(String lab) {
    Map<Integer, Hold> holds = new TreeMap<>();
    for (Entry entry : entries) {
      if (entry.lab.equals(lab)) {
        authorsWithoutResult(entry)
            .forEach(person -> holds.put(person, new Hold(Hold.Reason.NO_RESULT, entry.folder)));
      }
    }
    return holds;
  }

  /**
   * True if the name refers to one of these submissions, or to a student who is waiting for its
   * regrade.
   */
  public boolean includes(String lab, String name) {
    return entries.stream()
        .filter(entry -> entry.lab.equals(lab))
        .anyMatch(entry ->
            RosterColumn.foldCase(entry.folder).equals(RosterColumn.foldCase(name))
                || !Collections.disjoint(authorsWithoutResult(entry), known.findByNameOrId(name)));
  }

  /** The authors of a submission who have no result in its lab. */
  private Set<Integer> authorsWithoutResult(Entry entry) {
    Set<Integer> people = new LinkedHashSet<>(index.authorPeople(entry.lab, entry.folder));
    people.removeAll(index.resultsByPerson(entry.lab).keySet());
    return people;
  }
}
