package paxoslab.course.people;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.DateNotes;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;

/**
 * Combines the roster, the download and earlier runs to give one lab's students and their dates.
 */
public final class LabStudents {
  public final CoursePeople people;
  private final String lab;

  /** This run's roster, if its dates are for this lab. */
  final @Nullable RosterFile table;

  /** The columns in this run's roster. */
  private final Set<RosterColumn> givenColumns;

  /** True if that roster is a Moodle worksheet, which has all of its students' dates. */
  private final boolean isMoodles;

  // Each person's entries in the roster and in the download.
  private final Map<Integer, List<Student>> rows = new HashMap<>();
  final Map<Integer, List<Student>> download = new HashMap<>();

  /** The names of this run's submissions. */
  private final Set<String> folders = new HashSet<>();

  private final Set<Integer> postponed = new HashSet<>();

  /** The last run's roster, by person and then by result name. */
  private final Map<Integer, Map<String, Student>> before = new HashMap<>();

  /**
   * Looks up the students.
   *
   * @param lab the lab's name in the list of people
   * @param given this run's roster, or null
   * @param handedIn this run's students, as the download names them
   * @param earlier the lab's roster as the last run wrote it
   */
  public LabStudents(
      CoursePeople people,
      String lab,
      @Nullable RosterFile given,
      List<Student> handedIn,
      Roster earlier) {
    this.people = people;
    this.lab = lab;
    givenColumns = given == null ? Set.of() : given.givenColumns();
    isMoodles = given != null && given.source() == RosterFile.Source.MOODLE;
    table = given != null && people.works().isOf(lab, handedIn, given) ? given : null;
    if (table != null) {
      List<Integer> who = people.people(table);
      for (int i = 0; i < who.size(); i++) {
        rows.computeIfAbsent(who.get(i), w -> new ArrayList<>()).add(table.rows().get(i).student());
      }
    }
    for (Student one : handedIn) {
      folders.add(one.submission());
      for (int who : people.works().by(lab, one.submission())) {
        download.computeIfAbsent(who, w -> new ArrayList<>()).add(one);
      }
    }
    Map<String, Set<Integer>> owners = new HashMap<>();
    people
        .works()
        .results(lab)
        .forEach(
            (who, its) ->
                its.forEach(one -> owners.computeIfAbsent(one, o -> new TreeSet<>()).add(who)));
    for (Student one : earlier.students()) {
      Set<Integer> its = owners.getOrDefault(one.submission(), Set.of());
      int named = people.person(one);
      // Namesakes without an id can only be distinguished by their results.
      int who = named == Student.NOBODY && its.size() == 1 ? its.iterator().next() : named;
      before.computeIfAbsent(who, w -> new HashMap<>()).put(one.submission(), one);
    }
  }

  /**
   * A person with their dates for this lab.
   *
   * @param result the name of the person's result
   * @param isNow true to use this run's dates, false to use the earlier ones
   */
  public Student dated(int person, String result, boolean isNow) {
    Student is = people.student(person);
    Map<String, Student> olds = before.getOrDefault(person, Map.of());
    Student old = olds.getOrDefault(result, olds.values().stream().findFirst().orElse(is));
    if (!isNow) {
      return is.dated(old, Set.of());
    }
    boolean isListed = rows.containsKey(person);
    Set<RosterColumn> meant = isListed ? givenColumns : Set.of();
    if (isListed && isMoodles) {
      old = old.withDates(old.submitted(), old.due(), old.dateNotes().withoutUnread());
    }
    Student delivered = about(person, result, download.get(person)).orElse(is);
    if (delivered.dateNotes().delivered().equals(old.dateNotes().delivered())
        && old.submitted() != null
        && !meant.contains(RosterColumn.SUBMITTED)) {
      // The download's time is unchanged, so keep the saved one, which the staff may have
      // corrected.
      delivered = delivered.withDates(null, null, DateNotes.NONE);
    }
    return is.dated(about(person, result, rows.get(person)).orElse(is), Set.of())
        .dated(delivered, Set.of())
        .dated(about(person, result, pending(person)).orElse(is), meant)
        .dated(old, meant);
  }

  /** The dates that an earlier roster gave for the submission that a person makes now. */
  private List<Student> pending(int person) {
    return people.pending.of(person, download.getOrDefault(person, List.of()));
  }

  /** Picks, from a person's entries for several submissions, the one that best matches a result. */
  private Optional<Student> about(int person, String result, @Nullable List<Student> entries) {
    Comparator<Student> fit =
        Comparator.comparing((Student one) -> folders.contains(one.submission()))
            .thenComparing(one -> people.place(lab, one.submission()).equals(result))
            .thenComparing(one -> one.submission().equals(result))
            .thenComparing(one -> people.person(one) == person);
    return Stream.ofNullable(entries).flatMap(List::stream).max(fit);
  }

  /** True if a roster or this run's download has the time of a person's current submission. */
  public boolean hasTime(int person) {
    return Stream.of(rows.get(person), download.get(person), pending(person))
        .filter(Objects::nonNull)
        .flatMap(List::stream)
        .anyMatch(one -> one.submitted() != null);
  }

  /**
   * True if a person's submission is from Moodle, whose worksheet has the latest version's time.
   */
  public boolean isFromMoodle(int person) {
    return download.getOrDefault(person, List.of()).stream().anyMatch(Student::isFromMoodle);
  }

  /** Treats these submissions as not yet delivered, so that their dates keep waiting for them. */
  public void postpone(Set<String> submissions) {
    submissions.forEach(name -> postponed.addAll(people.works().by(lab, name)));
    download.keySet().removeAll(postponed);
  }

  public boolean hasPostponed() {
    return !postponed.isEmpty();
  }

  /** The students with this run's dates. */
  public Roster now() {
    return now(who -> !postponed.contains(who));
  }

  /**
   * The students in the most recent roster, in its order, followed by all others who have a result.
   * Each student's submission is set to the name of their result.
   *
   * @param isNow true for the people who get this run's dates; the others keep theirs
   */
  public Roster now(IntPredicate isNow) {
    Map<Integer, Set<String>> results = people.works().results(lab);
    Map<Integer, String> doubts = people.doubts();
    Set<Integer> all = new LinkedHashSet<>(people.listed());
    results.entrySet().stream()
        .sorted(Comparator.comparing(one -> String.join("/", one.getValue())))
        .forEach(one -> all.add(one.getKey()));
    List<Student> students = new ArrayList<>();
    for (int person : all) {
      Set<String> its = results.getOrDefault(person, Set.of(""));
      String doubt =
          its.size() > 1
              ? "handed in several times: " + String.join(" and ", its)
              : doubts.getOrDefault(person, "");
      for (String result : its) {
        Student is = dated(person, result, isNow.test(person));
        students.add(is.as(result, is.name()).in(person, doubt));
      }
    }
    return new Roster(students, true);
  }
}
