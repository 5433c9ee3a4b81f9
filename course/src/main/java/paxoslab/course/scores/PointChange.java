package paxoslab.course.scores;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVPrinter;
import paxoslab.course.CourseException;
import paxoslab.course.CsvTable;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterTable;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.Roster;
import paxoslab.course.results.ResultFolder;
import paxoslab.trace.files.WholeFile;

/**
 * Points that the staff added or deducted manually. They are stored in a separate file beside the
 * results, so that they survive regrading.
 *
 * @param points the difference, with at most two decimals
 * @param reason the reason, shown to the student
 * @param by who made the change; may be empty
 */
public record PointChange(BigDecimal points, String reason, String by) {

  private static final List<String> COLUMNS = List.of("student", "points", "reason", "by");

  /** The difference with its sign, such as {@code +15} or {@code −2.5}. */
  public String signed() {
    String plain = points.abs().stripTrailingZeros().toPlainString();
    return (points.signum() < 0 ? "\u2212" : "+") + plain;
  }

  /**
   * Reads {@code changes.csv} in a results folder, creating it if it is missing.
   *
   * @param roster the lab's students, each with the name of their result
   * @param lab the lab's name in the list of people
   * @return the changes of each student in the roster who has any
   */
  public static Map<Student, List<PointChange>> in(
      ResultFolder results, Roster roster, CoursePeople people, String lab) throws IOException {
    Path file = results.root().resolve(ResultFolder.CHANGES);
    if (!Files.isRegularFile(file)) {
      WholeFile.writeSafely(file, new CsvTable().row(COLUMNS).forExcel());
      return Map.of();
    }
    RosterTable table = table(file);
    if (!table.header().containsAll(COLUMNS.subList(0, 3))) {
      throw new CourseException(file + ": the columns must be " + String.join(", ", COLUMNS));
    }
    Map<Student, List<PointChange>> changes = new HashMap<>();
    for (RosterTable.Row row : table.rows()) {
      List<String> cells = COLUMNS.stream().map(column -> table.cell(row, column)).toList();
      String place = file + ":" + row.line() + ": ";
      for (Student one : students(cells.get(0), roster, people, lab, place)) {
        changes.computeIfAbsent(one, o -> new ArrayList<>()).add(change(cells, place));
      }
    }
    return changes;
  }

  /** Concatenates the rows of several {@code changes.csv} files, without escaping their cells. */
  public static byte[] together(List<Path> files) throws IOException {
    StringBuilder text = new StringBuilder();
    try (CSVPrinter rows = new CSVPrinter(text, CSVFormat.DEFAULT)) {
      rows.printRecord(COLUMNS);
      for (Path file : files) {
        RosterTable table = table(file);
        for (RosterTable.Row row : table.rows()) {
          rows.printRecord(COLUMNS.stream().map(column -> table.cell(row, column)));
        }
      }
    }
    return ("\uFEFF" + text).getBytes(StandardCharsets.UTF_8);
  }

  /** Reads the table, ignoring the case of column names. */
  private static RosterTable table(Path file) throws IOException {
    RosterTable read = RosterTable.readTyped(file, name -> COLUMNS.contains(plain(name)));
    return new RosterTable(
        read.file(), read.header().stream().map(PointChange::plain).toList(), read.rows());
  }

  /** Normalizes a column name. The first column may also be called "submission". */
  private static String plain(String column) {
    return column.strip().toLowerCase(Locale.ROOT).replace("submission", COLUMNS.get(0));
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
                one -> one.submission().equals(named),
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

  private static PointChange change(List<String> cells, String place) {
    String points = cells.get(1).replace(',', '.').replace('\u2212', '-');
    if (!points.matches("[+-]?\\d{1,6}(\\.\\d{1,2})?")) {
      throw new CourseException(
          place + "points is '" + cells.get(1) + "'; write the difference, such as +15 or -2.5");
    } else if (cells.get(2).isEmpty()) {
      throw new CourseException(place + "no reason; the student will read it");
    } else if (cells.get(2).matches("\\d+") && !points.contains(".")) {
      // If the last column is empty, a decimal comma leaves no surplus cell.
      throw new CourseException(
          "%spoints is '%s' and reason is '%s'; write %s.%s if that is one number, and a reason in words"
              .formatted(place, points, cells.get(2), points, cells.get(2)));
    }
    return new PointChange(new BigDecimal(points), cells.get(2), cells.get(3));
  }
}
