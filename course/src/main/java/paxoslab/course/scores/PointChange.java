package paxoslab.course.scores;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import paxoslab.course.CourseException;
import paxoslab.course.Hold;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.GroupSpellings;
import paxoslab.course.people.Roster;
import paxoslab.course.people.SubmissionIndex;

/**
 * Points that the staff added or deducted manually. They are stored in a separate file beside the
 * results, so that they survive regrading.
 *
 * @param points the difference, with at most two decimals
 * @param reason the reason, shown to the student
 * @param by who made the change; may be empty
 */
public record PointChange(BigDecimal points, String reason, String by) {

  /**
   * Separates a result's name from a number, as in {@code team7~2}. A team has a second result if
   * different versions count for its members.
   */
  public static final String SPLIT_TEAM_SEPARATOR = "~";

  /** A row of {@link ChangesFile}, with its file and line as {@code location}. */
  public record Row(String student, PointChange change, String location) {}

  /** The difference with its sign, such as {@code +15} or {@code −2.5}. */
  public String signedPoints() {
    String plain = points.abs().stripTrailingZeros().toPlainString();
    return (points.signum() < 0 ? "\u2212" : "+") + plain;
  }

  /**
   * Finds the students whom the rows name.
   *
   * @param roster the lab's students, each with the name of their result
   * @param lab the lab's name in the list of people
   * @return the changes of each student in the roster who has any
   */
  public static Map<Student, List<PointChange>> byStudent(
      List<Row> rows, Roster roster, CoursePeople people, String lab) {
    Map<Student, List<PointChange>> changes = new HashMap<>();
    for (Row row : rows) {
      for (Student student : findStudents(row.student, roster, people, lab, row.location + ": ")) {
        changes.computeIfAbsent(student, key -> new ArrayList<>()).add(row.change);
      }
    }
    return changes;
  }

  /** The students that a row refers to: all authors of a submission, or one person. */
  private static List<Student> findStudents(
      String reference, Roster roster, CoursePeople people, String lab, String location) {
    Set<Integer> team = people.submissions().authorPeople(lab, reference);
    Set<Integer> namedPeople = people.findByNameOrId(reference);
    List<Student> found = bestMatches(reference, roster, team, namedPeople);
    if (found.isEmpty() && people.isMixedUp(lab, reference)) {
      return found;
    } else if (found.isEmpty()) {
      throw new CourseException(
          location
              + (namedPeople.isEmpty()
                      ? "there is no submission or student %s; write a name, an address or a login"
                      : "%s has handed in nothing that counts; delete the row, or to give points anyway, grade an empty folder with their name")
                  .formatted(reference));
    }
    boolean isOneSubmission = found.stream().map(Student::submission).distinct().count() == 1;
    // Students with an unclear identity have no grade yet, so they must not cause an error that
    // blocks everyone else.
    boolean areAllInDoubt =
        found.stream()
            .allMatch(
                student ->
                    student.isHeldFor(Hold.Reason.MAYBE_SAME_PERSON)
                        || student.isHeldFor(Hold.Reason.SEVERAL_VERSIONS));
    boolean hasNamesakes =
        found.stream().filter(student -> namedPeople.contains(student.person())).count() > 1;
    if (team.isEmpty() && !areAllInDoubt && (!isOneSubmission || hasNamesakes)) {
      List<String> names = found.stream().map(Student::distinguishingName).toList();
      throw new CourseException(
          "%s%s may be %s; write an id or address that is unique"
              .formatted(location, reference, String.join(" or ", names)));
    }
    return found;
  }

  /**
   * Tries several readings of a row's student cell, from the most exact on, and returns the
   * students of the first that matches anyone.
   *
   * @param team the authors of the submission with exactly this name
   * @param namedPeople the people with this name, email, login or id
   */
  private static List<Student> bestMatches(
      String reference, Roster roster, Set<Integer> team, Set<Integer> namedPeople) {
    String normalized = RosterColumn.normalize(reference);
    Predicate<Student> isInTeam = student -> team.contains(student.person());
    Predicate<Student> hasExactResult =
        student ->
            student.submission().equals(reference)
                || (student.submission().startsWith(reference + SPLIT_TEAM_SEPARATOR)
                    && isInTeam.test(student));
    Predicate<Student> hasSimilarResult =
        student -> RosterColumn.normalize(student.submission()).equals(normalized);
    Predicate<Student> isNamed = student -> namedPeople.contains(student.person());
    Set<String> groupSpellings = GroupSpellings.normalized(reference);
    Predicate<Student> isInGroup =
        student -> groupSpellings.contains(SubmissionIndex.normalizedGroup(student.submission()));

    List<Student> graded =
        roster.students().stream().filter(student -> !student.submission().isEmpty()).toList();
    for (Predicate<Student> reading :
        List.of(hasExactResult, isInTeam, hasSimilarResult, isNamed, isInGroup)) {
      List<Student> matches = graded.stream().filter(reading).toList();
      if (!matches.isEmpty()) {
        return matches;
      }
    }
    return List.of();
  }
}
