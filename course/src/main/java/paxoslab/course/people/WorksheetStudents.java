package paxoslab.course.people;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseZone;
import paxoslab.course.DateNotes;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterTable;
import paxoslab.course.RosterTable.Row;
import paxoslab.course.Student;

/** Reads the students of a {@link Worksheet} from the columns that its platform exports. */
final class WorksheetStudents {
  /** The dummy student that Canvas creates for a teacher's preview of the course. */
  private static final String CANVAS_TEST_STUDENT = "Student, Test";

  // The first positions at which Moodle's table can have these columns. Column 0 has the id.
  private static final int MOODLE_NAME_INDEX = 1;
  private static final int MOODLE_EMAIL_INDEX = 2;
  private static final int MOODLE_GROUP_INDEX = 3;

  private final Worksheet sheet;
  private final RosterTable table;
  private final int gradeColumn;

  WorksheetStudents(Worksheet sheet) {
    this.sheet = sheet;
    this.table = sheet.table();
    this.gradeColumn = sheet.gradeColumn();
  }

  /** The students of a Moodle worksheet, without their dates, which are slow to read. */
  List<Student> moodleStudents() {
    return table.rows().stream().map(this::moodleStudent).toList();
  }

  /** Adds Moodle's groups to the students, who must be in the order of the rows. */
  List<RosterEntry> withGroups(List<Student> students) {
    List<RosterEntry> entries = new ArrayList<>();
    for (Row row : table.rows()) {
      List<String> groups = candidateCells(row, RosterColumn.GROUP, MOODLE_GROUP_INDEX);
      entries.add(new RosterEntry(students.get(entries.size()), groups));
    }
    return entries;
  }

  /** False for anonymous marking, where the status or the email takes the position of the name. */
  private boolean hasMoodleNames() {
    if (RosterColumn.NAME.indexIn(table.header()) >= 0) {
      return true;
    }
    return gradeColumn > MOODLE_NAME_INDEX + 1
        && !table.header().get(MOODLE_NAME_INDEX).equalsIgnoreCase("Status")
        && RosterColumn.EMAIL.indexIn(table.header()) != MOODLE_NAME_INDEX;
  }

  private Student moodleStudent(Row row) {
    boolean hasNames = hasMoodleNames();
    String name =
        hasNames
            ? candidateCells(row, RosterColumn.NAME, MOODLE_NAME_INDEX).getFirst().strip()
            : "";
    // Search after the name, which may contain "@" too.
    int firstEmailIndex = hasNames ? MOODLE_EMAIL_INDEX : MOODLE_NAME_INDEX;
    String email =
        candidateCells(row, RosterColumn.EMAIL, firstEmailIndex).stream()
            .filter(cell -> cell.contains("@"))
            .findFirst()
            .orElse("");
    return Student.undated(
            /* submission= */ "",
            name,
            email.strip(),
            sheet.id(row),
            /* sisId= */ "",
            /* login= */ "",
            /* section= */ "")
        .withDetails(null, null, lateDays(row), /* replyPrefix= */ "", DateNotes.NONE);
  }

  /**
   * The cells that may hold a column's value. That is a single cell if the column's header is
   * recognized. Otherwise, as in most of Moodle's languages, it is every cell from the column's
   * first possible position up to the grade.
   */
  private List<String> candidateCells(Row row, RosterColumn column, int firstPossibleIndex) {
    int namedIndex = column.indexIn(table.header());
    return namedIndex < 0
        ? row.cells().subList(Math.min(firstPossibleIndex, gradeColumn), gradeColumn)
        : List.of(row.cells().get(namedIndex));
  }

  List<RosterEntry> canvasStudents(CourseZone zone) {
    List<RosterEntry> students = new ArrayList<>();
    for (Row row : table.rows()) {
      String location = table.location(row) + ": ";
      if (!Roster.requireUnrounded(table.cell(row, "ID"), location).isEmpty()
          && !sheet.id(row).isEmpty()
          && !table.cell(row, "Student").equals(CANVAS_TEST_STUDENT)) {
        students.add(canvasStudent(row, location, zone));
      }
    }
    return students;
  }

  private RosterEntry canvasStudent(Row row, String location, CourseZone zone) {
    // The column "Student" has "Doe, Jane", which becomes "Jane Doe".
    String name =
        table.header().contains("LastName")
            ? table.cell(row, "FirstName") + " " + table.cell(row, "LastName")
            : table.cell(row, "Student").replaceFirst("^([^,]+), (.+)$", "$2 $1");
    String sisId = Roster.parseId(table.cell(row, "SIS User ID"), location);
    String login = table.cell(row, "SIS Login ID");
    String section = table.cell(row, "Section");
    Instant submitted =
        RosterFile.parseTime(addedCell(row, RosterColumn.SUBMITTED), location + "submitted", zone);
    Instant due = RosterFile.parseTime(addedCell(row, RosterColumn.DUE), location + "due", zone);
    return new RosterEntry(
        Student.undated(
                /* submission= */ "", name, /* email= */ "", sheet.id(row), sisId, login, section)
            .withDetails(submitted, due, lateDays(row), /* replyPrefix= */ "", DateNotes.NONE),
        /* groups= */ List.of());
  }

  private @Nullable Integer lateDays(Row row) {
    return RosterFile.parseLateDays(
        addedCell(row, RosterColumn.LATE_DAYS), table.location(row) + ": ");
  }

  /** The cell in a roster column that the staff may have added to the platform's table. */
  private String addedCell(Row row, RosterColumn column) {
    int index = column.indexIn(table.header());
    return index < 0 ? "" : row.cells().get(index).strip();
  }
}
