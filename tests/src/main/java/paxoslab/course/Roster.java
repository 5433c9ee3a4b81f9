package paxoslab.course;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVPrinter;

/**
 * The students of one lab, each with the submission that has the result, and with the lab's dates.
 * Several students may share a submission.
 */
public final class Roster {
  public static final Roster EMPTY = new Roster(List.of(), false);

  /** Columns that a roster may have, and whose content the lab keeps in others. */
  private static final Set<RosterColumn> READ_ONLY =
      EnumSet.of(RosterColumn.FIRST_NAME, RosterColumn.LAST_NAME, RosterColumn.GROUP);

  private final List<Student> students;
  private final Map<String, List<Student>> bySubmission;
  private final boolean isWhole;

  /**
   * Makes a roster.
   *
   * @param isWhole true if any other submission is nobody's, as its students have handed in another
   *     one since
   */
  Roster(List<Student> students, boolean isWhole) {
    this.students = students;
    this.isWhole = isWhole;
    bySubmission = students.stream().collect(Collectors.groupingBy(Student::submission));
  }

  public List<Student> students() {
    return students;
  }

  /** The students who share a submission. */
  public List<Student> students(String submission) {
    List<Student> unknown = isWhole ? List.of() : List.of(Student.of(submission));
    return bySubmission.getOrDefault(submission, unknown);
  }

  /** This roster and others, such as those of several machines. */
  public Roster and(Roster other) {
    return new Roster(Stream.concat(students.stream(), other.students.stream()).toList(), false);
  }

  /** The students by the numbers that a worksheet has for them, whatever others they had since. */
  public Roster numbered(Worksheet sheet, CoursePeople people) {
    Map<Integer, String> numbers = new HashMap<>();
    sheet.people().forEach(listed -> numbers.put(people.person(listed), listed.id()));
    return new Roster(
        students.stream().map(is -> is.withId(numbers.getOrDefault(is.person(), is.id()))).toList(),
        isWhole);
  }

  public byte[] csv() throws IOException {
    StringBuilder text = new StringBuilder();
    try (CSVPrinter rows = new CSVPrinter(text, CSVFormat.DEFAULT)) {
      rows.printRecord(
          Stream.of(RosterColumn.values())
              .filter(column -> !READ_ONLY.contains(column))
              .map(column -> column.name().toLowerCase(Locale.ROOT)));
      for (Student student : students) {
        rows.printRecord(
            student.submission(),
            student.name(),
            student.email(),
            student.id(),
            student.sisId(),
            student.login(),
            student.section(),
            student.submitted(),
            student.due(),
            student.lateDays(),
            student.replyTo());
      }
    }
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  /** Reads a table that lies in a platform's download. */
  static Roster read(String name, byte[] table, List<Student> handedIn, CourseZone zone) {
    RosterFile read = RosterFile.own(RosterTable.read(name, table, Roster::isColumn), zone);
    return new CoursePeople().lookUp(read, handedIn);
  }

  private static boolean isColumn(String name) {
    return RosterColumn.named(name).isPresent();
  }

  /** Reads what {@link #csv} wrote. */
  public static Roster written(Path file) throws IOException {
    List<Listed> rows = RosterFile.own(table(file), CourseZone.HERE).rows();
    return new Roster(rows.stream().map(Listed::student).toList(), false);
  }

  static RosterTable table(Path file) throws IOException {
    return RosterTable.read(file, Roster::isColumn);
  }

  /** Refuses a long number that a spreadsheet has rounded. */
  static String number(String text, String place) {
    if (text.matches("\\d([.,]\\d+)?E\\+\\d+")) {
      throw new CourseException(
          place
              + text
              + " is a number that a spreadsheet has rounded; take the file as it was exported");
    }
    return text;
  }
}
