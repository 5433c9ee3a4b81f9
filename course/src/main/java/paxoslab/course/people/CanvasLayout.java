package paxoslab.course.people;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.course.CourseException;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterTable;
import paxoslab.course.RosterTable.Row;

/**
 * Recognizes Canvas's gradebook and its columns. The students' columns come first, and are followed
 * by one column per assignment, and by computed totals.
 */
final class CanvasLayout {
  /** Canvas's student columns, in the order that its import requires. */
  static final List<String> STUDENT_COLUMNS =
      List.of(
          ("Student,LastName,FirstName,ID,SIS User ID,SIS Login ID,Integration ID,Root Account,"
                  + "Section")
              .split(","));

  /** A Canvas assignment's column name, such as {@code Paxos (4711)}. */
  private static final Pattern ASSIGNMENT = Pattern.compile("(.+) \\(\\d+\\)");

  /** Canvas's computed columns, which are not assignments. */
  private static final Pattern TOTAL =
      Pattern.compile("(?:Current|Final|Override) (?:Score|Points|Grade)");

  private CanvasLayout() {}

  /** Whether a table that {@link #asExported} has returned is a gradebook. */
  static boolean isGradebook(RosterTable table) {
    return missingColumns(table.header()).isEmpty();
  }

  /**
   * Restores the letter case of Canvas's headers, because its import requires the exact spelling.
   */
  static RosterTable asExported(RosterTable table) {
    return table.withHeader(
        name -> STUDENT_COLUMNS.stream().filter(name::equalsIgnoreCase).findFirst().orElse(name));
  }

  private static List<String> missingColumns(List<String> header) {
    String nameColumn = header.contains("LastName") ? "LastName" : "Student";
    return Stream.of(nameColumn, "ID", "Section").filter(name -> !header.contains(name)).toList();
  }

  /**
   * Throws if a table that wasn't recognized has Canvas's row of maximums. As a class list, it
   * would yield no upload, and a student called Points Possible.
   */
  static void rejectIncompleteGradebook(RosterTable unrecognized) {
    if (unrecognized.rows().stream().anyMatch(CanvasLayout::hasMaximums)) {
      List<String> missing = missingColumns(asExported(unrecognized).header());
      throw new CourseException(
          "%s: a Canvas gradebook without the column %s; give the table as Canvas exports it"
              .formatted(unrecognized.file(), String.join(" and ", missing)));
    }
  }

  /** The name of an assignment without Canvas's number. */
  static String title(String column) {
    return ASSIGNMENT.matcher(column).replaceFirst("$1");
  }

  /** True for the extra row in which Canvas gives the maximums. */
  static boolean hasMaximums(Row row) {
    return RosterColumn.normalize(row.cells().toString()).contains("pointspossible");
  }

  static boolean isAssignment(String column) {
    return ASSIGNMENT.matcher(column).matches() && !TOTAL.matcher(column).find();
  }

  /** True for a student's column, and for any column with Canvas's number. */
  static boolean isExported(String column) {
    return STUDENT_COLUMNS.contains(column) || ASSIGNMENT.matcher(column).matches();
  }
}
