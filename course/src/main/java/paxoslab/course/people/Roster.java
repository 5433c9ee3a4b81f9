package paxoslab.course.people;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.CsvTable;
import paxoslab.course.DateNotes;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterTable;
import paxoslab.course.Student;

/**
 * The students of one lab, each with the name of their result and their dates for that lab. Several
 * students may share a submission.
 */
public record Roster(List<Student> students) {
  /** Columns that are accepted in a roster but not written to the saved one. */
  private static final Set<RosterColumn> READ_ONLY =
      EnumSet.of(RosterColumn.FIRST_NAME, RosterColumn.LAST_NAME, RosterColumn.GROUP);

  /** The students who share a submission. */
  public List<Student> students(String submission) {
    return students.stream().filter(student -> student.submission().equals(submission)).toList();
  }

  /** Returns this roster with each student's id replaced by the one in a worksheet. */
  public Roster withIdsFrom(Worksheet sheet, CoursePeople people) {
    Map<Integer, String> idsByPerson = new HashMap<>();
    sheet.people().forEach(listed -> idsByPerson.put(people.findPerson(listed), listed.id()));
    Set<String> taken = new HashSet<>(idsByPerson.values());
    List<Student> numbered = new ArrayList<>();
    for (Student student : students) {
      // A student without a row must not get the row of another student with a similar id.
      String fallbackId = taken.contains(student.idNumber()) ? "" : student.id();
      numbered.add(student.withId(idsByPerson.getOrDefault(student.person(), fallbackId)));
    }
    return new Roster(numbered);
  }

  public byte[] toCsv() {
    Stream<String> columns =
        Stream.of(RosterColumn.values())
            .filter(column -> !READ_ONLY.contains(column))
            .map(column -> column.name().toLowerCase(Locale.ROOT));
    CsvTable table =
        new CsvTable().row(Stream.concat(columns, DateNotes.COLUMNS.stream()).toList());
    for (Student student : students) {
      Stream<String> cells =
          Stream.of(
              student.submission(),
              student.name(),
              student.email(),
              student.id(),
              student.sisId(),
              student.login(),
              student.section(),
              Objects.toString(student.submitted(), ""),
              Objects.toString(student.due(), ""),
              Objects.toString(student.lateDays(), ""),
              student.replyTo());
      table.row(Stream.concat(cells, student.dateNotes().cells().stream()).toList(), _ -> true);
    }
    return table.bytes();
  }

  /** Reads what {@link #toCsv} wrote; empty if there is no such file. */
  public static Roster readSaved(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return new Roster(List.of());
    }
    RosterTable table = readTable(file);
    List<RosterEntry> rows = RosterFile.fromStaffTable(table, CourseZone.MACHINE_DEFAULT).rows();
    List<Student> students = new ArrayList<>();
    for (RosterTable.Row row : table.rows()) {
      Student student = rows.get(students.size()).student();
      DateNotes notes = DateNotes.read(column -> table.cell(row, column));
      students.add(student.withDates(student.submitted(), student.due(), notes));
    }
    return new Roster(students);
  }

  static RosterTable readTable(Path file) throws IOException {
    return RosterTable.readHandEdited(file, RosterColumn::isKnownHeader);
  }

  /** Reads an id, which a spreadsheet may have saved as 17.0 instead of 17. */
  static String parseId(String cell, String location) {
    return requireUnrounded(cell, location).replaceFirst("^(\\d+)[.,]0$", "$1");
  }

  /** Rejects a long number that a spreadsheet has rounded to scientific notation. */
  static String requireUnrounded(String text, String location) {
    if (text.matches("\\d([.,]\\d+)?E\\+\\d+")) {
      throw new CourseException(
          location
              + text
              + " is a number that a spreadsheet has rounded; take the file as it was exported");
    }
    return text;
  }
}
