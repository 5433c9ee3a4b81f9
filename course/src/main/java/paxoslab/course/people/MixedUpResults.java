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
import paxoslab.course.people.SamePerson.Question;
import paxoslab.course.people.SubmissionIndex.Work;

/**
 * Tracks the submissions of people who were once treated as one person, so that one's result
 * replaced or blocked the other's. These must be regraded, because a result doesn't record whose it
 * is.
 */
final class MixedUpResults {
  /** A submission, by its name in the download. */
  record Entry(String lab, String folder) {}

  final Set<Entry> entries = new LinkedHashSet<>();

  private final KnownPeople known;
  private final SubmissionIndex works;

  MixedUpResults(KnownPeople known, SubmissionIndex works) {
    this.known = known;
    this.works = works;
  }

  /**
   * Finds submissions that were ignored as a late resubmission by someone with a similar id. They
   * occur only in lists from versions that didn't distinguish such ids.
   */
  void findIgnored() {
    for (Work work : works.all()) {
      if (work.place().isEmpty()) {
        Set<Integer> graded = works.results(work.lab()).keySet();
        if (Collections.disjoint(graded, known.people(work.by()))
            && !Collections.disjoint(graded, known.sharingAKey(work.by()))) {
          entries.add(new Entry(work.lab(), work.folder()));
        }
      }
    }
  }

  /**
   * Takes each result that unrelated people share away from them; returns the names of those
   * results.
   */
  Set<String> separate(String lab) {
    Map<String, List<Work>> places =
        works.all().stream()
            .filter(work -> work.lab().equals(lab) && !work.place().isEmpty())
            .collect(Collectors.groupingBy(Work::place, TreeMap::new, Collectors.toList()));
    places.values().removeIf(this::areOfOneTeam);
    for (Work work : places.values().stream().flatMap(List::stream).toList()) {
      entries.add(new Entry(lab, work.folder()));
      works.place(lab, work.folder(), "");
    }
    return new HashSet<>(places.keySet());
  }

  /** True if shared members or unanswered questions connect all these submissions. */
  private boolean areOfOneTeam(List<Work> all) {
    if (all.size() == 1) {
      return true;
    }
    List<Set<Integer>> links = new ArrayList<>();
    all.forEach(work -> links.add(known.people(work.by())));
    for (Question open : known.same().questions()) {
      links.add(Set.of(open.one(), open.other()));
    }
    Set<Integer> team = new HashSet<>(links.get(0));
    int before;
    do {
      before = team.size();
      links.stream().filter(link -> !Collections.disjoint(team, link)).forEach(team::addAll);
    } while (team.size() > before);
    return all.stream().allMatch(work -> team.containsAll(known.people(work.by())));
  }

  /** Forgets the submissions of a lab whose students have results again. */
  void forgetGraded(String lab) {
    entries.removeIf(entry -> entry.lab.equals(lab) && waiting(entry).isEmpty());
  }

  /** The authors of a submission who have no result in its lab. */
  Set<Integer> waiting(Entry entry) {
    Set<Integer> people = new LinkedHashSet<>(works.by(entry.lab, entry.folder));
    people.removeAll(works.results(entry.lab).keySet());
    return people;
  }
}
