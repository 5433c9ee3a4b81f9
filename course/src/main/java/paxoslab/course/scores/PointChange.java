package paxoslab.course.scores;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.course.CourseException;
import paxoslab.course.Hold;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.GroupSpellings;
import paxoslab.course.people.PersonName;
import paxoslab.course.people.SubmissionIndex;

/**
 * Points that the staff added or deducted manually. They are stored in a separate file beside the
 * results, so that they survive regrading.
 *
 * @param points the difference, with at most two decimals
 * @param reason the reason, shown to the student
 * @param by who made the change; may be empty
 * @param isExcuse true if the lab doesn't count for the student; the points are then 0
 */
public record PointChange(BigDecimal points, String reason, String by, boolean isExcuse) {
  /** What an excuse has in place of points. */
  public static final String EXCUSED = "excused";

  public PointChange(BigDecimal points, String reason, String by) {
    this(points, reason, by, /* isExcuse= */ false);
  }

  public static PointChange excuse(String reason, String by) {
    return new PointChange(BigDecimal.ZERO, reason, by, /* isExcuse= */ true);
  }

  /**
   * Separates a result's name from a number, as in {@code team7~2}. A team has a second result if
   * different versions count for its members.
   */
  public static final String SPLIT_TEAM_SEPARATOR = "~";

  /**
   * A row of {@link ChangesFile}.
   *
   * @param location its file and line
   * @param mayBeAmbiguous true if {@code student} means the submission even if a person has that
   *     name too
   */
  public record Row(String student, PointChange change, String location, boolean mayBeAmbiguous) {
    /** Identifies the row until the staff edit it. */
    String key() {
      return String.join("\n", student, change.signedPoints(), change.reason, change.by);
    }

    /** The students whom the row most likely names, without any check. */
    List<Student> students(List<Student> roster, CoursePeople people, String lab) {
      return Readings.of(student, roster, people, lab).likeliest();
    }
  }

  /** The difference with its sign, such as {@code +15} or {@code −2.5}, or {@link #EXCUSED}. */
  public String signedPoints() {
    if (isExcuse) {
      return EXCUSED;
    }
    String plain = points.abs().stripTrailingZeros().toPlainString();
    return (points.signum() < 0 ? "\u2212" : "+") + plain;
  }

  /**
   * Finds the students whom the rows name.
   *
   * @param roster the course's students, each with the name of their result in this lab, if any
   * @param lab the lab's name in the list of people
   * @return the changes of each student in the roster who has any
   */
  public static Map<Student, List<PointChange>> byStudent(
      List<Row> rows, List<Student> roster, CoursePeople people, String lab) {
    Map<Student, List<PointChange>> changes = new LinkedHashMap<>();
    for (Row row : rows) {
      for (Student student : findStudents(row, roster, people, lab)) {
        changes.computeIfAbsent(student, _ -> new ArrayList<>()).add(row.change);
      }
    }
    return changes;
  }

  /** The students that a row refers to: all authors of a submission, or one person. */
  private static List<Student> findStudents(
      Row row, List<Student> roster, CoursePeople people, String lab) {
    String reference = row.student;
    String location = row.location + ": ";
    Set<Integer> team = people.submissions().authorPeople(lab, reference);
    Set<Integer> namedPeople = namedPeople(reference, people);
    Readings readings = Readings.of(reference, roster, people, lab);
    // A student without a result is a reading too.
    List<Student> named =
        roster.stream().filter(student -> namedPeople.contains(student.person())).toList();
    List<Student> found = readings.likeliest();
    boolean mayMeanStudentWithoutFiles =
        found.isEmpty() || (readings.authors().isEmpty() && !row.mayBeAmbiguous);
    if (people.mixedUp().includes(lab, reference) && found.isEmpty()) {
      return found;
    } else if (mayMeanStudentWithoutFiles && !named.isEmpty()) {
      found = named;
    } else if (found.isEmpty()) {
      found = formerStudents(namedPeople, people);
    }
    if (found.isEmpty()) {
      throw new CourseException(
          "%sthere is no submission or student %s; write a name, an address or a login"
              .formatted(location, reference));
    }
    // Students with an unclear identity have no grade yet, so they must not cause an error that
    // blocks everyone else.
    if (found.stream().allMatch(PointChange::isInDoubt)) {
      return found;
    }
    boolean isOneSubmission = found.stream().map(Student::submission).distinct().count() == 1;
    boolean hasNamesakes =
        found.stream().filter(student -> namedPeople.contains(student.person())).count() > 1;
    if (team.isEmpty() && (!isOneSubmission || hasNamesakes)) {
      throw new CourseException(
          "%s%s may be %s; write an id or address that is unique"
              .formatted(location, reference, names(found, " or ")));
    }
    List<Student> authors = readings.authors();
    boolean hasTwoReadings =
        !named.isEmpty() && !authors.isEmpty() && !people(named).equals(people(authors));
    if (hasTwoReadings && !row.mayBeAmbiguous) {
      throw new CourseException(
          "%s%s may be %s, or the submission of %s; write a row for each student whom you mean, with a full name, id or address that is only theirs"
              .formatted(location, reference, names(named, " or "), names(authors, " and ")));
    }
    return found;
  }

  /** Those of these people whom an earlier class list had. Their rows outlast that list. */
  private static List<Student> formerStudents(Set<Integer> unlisted, CoursePeople people) {
    Set<Integer> unidentified = people.unidentifiedMentions();
    return unlisted.stream()
        .filter(person -> !unidentified.contains(person))
        .map(people::student)
        .map(student -> student.withSubmissionAndName(/* newSubmission= */ "", student.name()))
        .toList();
  }

  /** Without a roster, a student is known only by the name of their submissions. */
  private static Set<Integer> namedPeople(String reference, CoursePeople people) {
    Set<Integer> named = people.findByNameOrId(reference);
    if (named.isEmpty()) {
      people.submissions().all().stream()
          .filter(submission -> submission.name().equals(reference))
          .flatMap(submission -> people.peopleOf(submission.authors()).stream())
          .filter(person -> people.student(person).namesOnlySubmission())
          .forEach(named::add);
    }
    return named;
  }

  private static boolean isInDoubt(Student student) {
    return student.isHeldFor(Hold.Reason.MAYBE_SAME_PERSON)
        || student.isHeldFor(Hold.Reason.SEVERAL_VERSIONS);
  }

  private static Set<Integer> people(List<Student> students) {
    return students.stream().map(Student::person).collect(Collectors.toSet());
  }

  private static String names(List<Student> students, String separator) {
    return students.stream()
        .map(Student::distinguishingName)
        .distinct()
        .collect(Collectors.joining(separator));
  }

  /**
   * The students with a result whom a row's cell may mean.
   *
   * @param ofSubmission the authors of the submission with this name
   * @param named those with this name, email, login or id
   * @param ofGroup the members of the group with this name
   */
  private record Readings(List<Student> ofSubmission, List<Student> named, List<Student> ofGroup) {
    static Readings of(String reference, List<Student> roster, CoursePeople people, String lab) {
      Set<Integer> team = people.submissions().authorPeople(lab, reference);
      Set<Integer> namedPeople = people.findByNameOrId(reference);
      String normalized = RosterColumn.normalize(reference);
      Set<String> groupSpellings = GroupSpellings.normalized(reference);
      Predicate<Student> isInTeam = student -> team.contains(student.person());
      Predicate<Student> hasExactResult =
          student ->
              student.submission().equals(reference)
                  || (student.submission().startsWith(reference + SPLIT_TEAM_SEPARATOR)
                      && isInTeam.test(student));
      Predicate<Student> hasSimilarResult =
          student -> RosterColumn.normalize(student.submission()).equals(normalized);
      Function<Predicate<Student>, List<Student>> select =
          reading ->
              roster.stream()
                  .filter(student -> !student.submission().isEmpty())
                  .filter(reading)
                  .toList();
      return new Readings(
          firstMatch(Stream.of(hasExactResult, isInTeam, hasSimilarResult).map(select)),
          select.apply(student -> namedPeople.contains(student.person())),
          select.apply(student ->
              groupSpellings.contains(SubmissionIndex.normalizedGroup(student.submission()))));
    }

    private static List<Student> firstMatch(Stream<List<Student>> readings) {
      return readings.filter(students -> !students.isEmpty()).findFirst().orElse(List.of());
    }

    List<Student> likeliest() {
      return firstMatch(Stream.of(ofSubmission, named, ofGroup));
    }

    /** A platform's {@code Jane Doe_12345} is named after a student, and not after a group. */
    List<Student> authors() {
      boolean isStudentsName =
          named.stream()
              .anyMatch(student ->
                  ofGroup.contains(student)
                      && PersonName.areAlike(
                          SubmissionIndex.inferEntry(student.submission()).name(), student.name()));
      return ofSubmission.isEmpty() && !isStudentsName ? ofGroup : ofSubmission;
    }
  }
}
