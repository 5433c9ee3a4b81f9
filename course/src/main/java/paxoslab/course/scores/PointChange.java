package paxoslab.course.scores;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import paxoslab.course.CourseException;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.Roster;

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
   * Precedes the number in the name of a team's second result, if different versions count for its
   * members.
   */
  public static final String SPLIT_TEAM = "~";

  /** A row of {@link ChangesFile}, with its file and line as {@code location}. */
  public record Row(String student, PointChange change, String location) {}

  /** The difference with its sign, such as {@code +15} or {@code −2.5}. */
  public String signed() {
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
      for (Student student : students(row.student, roster, people, lab, row.location + ": ")) {
        changes.computeIfAbsent(student, key -> new ArrayList<>()).add(row.change);
      }
    }
    return changes;
  }

  /** The students that a row refers to: all authors of a submission, or one person. */
  private static List<Student> students(
      String named, Roster roster, CoursePeople people, String lab, String place) {
    List<Student> graded =
        roster.students().stream().filter(one -> !one.submission().isEmpty()).toList();
    String plain = RosterColumn.plain(named);
    Set<Integer> team = people.works().by(lab, named);
    Set<Integer> called = people.named(named);
    List<Student> found =
        Stream.<Predicate<Student>>of(
                one ->
                    one.submission().equals(named)
                        || (one.submission().startsWith(named + SPLIT_TEAM)
                            && team.contains(one.person())),
                one -> team.contains(one.person()),
                one -> RosterColumn.plain(one.submission()).equals(plain),
                one -> called.contains(one.person()),
                // A group's name, to which the learning platform has added a number.
                one ->
                    RosterColumn.plain(one.submission().replaceFirst("_\\d+$", "")).equals(plain))
            .map(test -> graded.stream().filter(test).toList())
            .filter(some -> !some.isEmpty())
            .findFirst()
            .orElse(List.of());
    if (found.isEmpty() && people.isMixedUp(lab, named)) {
      return found;
    } else if (found.isEmpty()) {
      throw new CourseException(
          place
              + (called.isEmpty()
                      ? "there is no submission or student %s; write a name, an address or a login"
                      : "%s has handed in nothing; to give points anyway, grade an empty folder with their name")
                  .formatted(named));
    }
    boolean isOneWork = found.stream().map(Student::submission).distinct().count() == 1;
    // Students with an unclear identity have no grade yet, so they must not cause an error that
    // blocks everyone else.
    boolean isOpen = found.stream().noneMatch(one -> one.doubt().isEmpty());
    if (team.isEmpty()
        && !isOpen
        && (!isOneWork
            || found.stream().filter(one -> called.contains(one.person())).count() > 1)) {
      List<String> all = found.stream().map(Student::inFull).toList();
      throw new CourseException(
          "%s%s may be %s; write an id or address that is unique"
              .formatted(place, named, String.join(" or ", all)));
    }
    return found;
  }
}
