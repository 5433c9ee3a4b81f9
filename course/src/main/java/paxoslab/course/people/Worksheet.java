package paxoslab.course.people;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterTable;
import paxoslab.course.RosterTable.Row;
import paxoslab.course.Student;

/**
 * A grade table exported from Moodle or Canvas. It serves as a roster, and the grader fills it in
 * for upload.
 *
 * @param grade the index of the grade column; for Canvas, valid only once the assignment is chosen
 * @param hasShares true if grades are scaled to the platform's maximum, whatever the lab's points
 */
public record Worksheet(Platform platform, RosterTable table, int grade, boolean hasShares) {
  private static final Pattern LAST_NUMBER = Pattern.compile("^\\D*(\\d+)$");

  /** A Canvas assignment's column name, such as {@code Paxos (4711)}. */
  private static final Pattern ASSIGNMENT = Pattern.compile("(.+) \\(\\d+\\)");

  /** Canvas's student columns, in the order that its import requires. */
  private static final List<String> CANVAS_COLUMNS =
      List.of(
          ("Student,LastName,FirstName,ID,SIS User ID,SIS Login ID,Integration ID,Root Account,"
                  + "Section")
              .split(","));

  /** The dummy student that Canvas creates for a teacher's preview of the course. */
  private static final String CANVAS_TEST = "Student, Test";

  private static final Pattern TOTAL =
      Pattern.compile("(?:Current|Final|Override) (?:Score|Points|Grade)");

  static final Pattern NUMBER = Pattern.compile("\\d+(?:[.,]\\d+)?");

  /** The platforms that export and import a grade table. */
  public enum Platform {
    /** The assignment's grading worksheet. */
    MOODLE("Moodle"),
    /** The gradebook's export. */
    CANVAS("Canvas");

    private final String title;

    Platform(String title) {
      this.title = title;
    }

    public String title() {
      return title;
    }
  }

  public static Optional<Worksheet> read(Path file) throws IOException {
    return file.toString().endsWith(".json") ? Optional.empty() : of(Roster.table(file));
  }

  static Optional<Worksheet> of(RosterTable table) {
    // Canvas finds its own columns only in their exact spelling.
    List<String> header =
        table.header().stream()
            .map(n -> CANVAS_COLUMNS.stream().filter(n::equalsIgnoreCase).findFirst().orElse(n))
            .toList();
    if (header.containsAll(List.of("ID", "Section"))
        && (header.contains("Student") || header.contains("LastName"))) {
      RosterTable exact = new RosterTable(table.file(), header, table.rows());
      return Optional.of(new Worksheet(Platform.CANVAS, exact, 0, false));
    }
    RosterTable tidy = MoodleLayout.asExported(table);
    return MoodleLayout.grade(tidy).stream()
        .mapToObj(grade -> new Worksheet(Platform.MOODLE, tidy, grade, false))
        .findFirst();
  }

  public boolean isMoodles() {
    return platform == Platform.MOODLE;
  }

  /**
   * Selects the grade column for an assignment.
   *
   * @param assignment its name in the rubric, which may be part of the column's name
   * @throws CourseException if no single column matches
   */
  public Worksheet of(String assignment) {
    if (isMoodles()) {
      return this;
    }
    List<String> columns = assignments();
    Optional<String> column = called(assignment).or(() -> likely(assignment));
    if (column.isPresent()) {
      return at(column.get());
    }
    throw new CourseException(
        "%s: no column is clearly that of \"%s\"; write one of these as \"assignment\" in the rubric: %s"
            .formatted(
                table.file(),
                assignment,
                columns.isEmpty()
                    ? "none, as the export has no assignment"
                    : String.join(", ", columns)));
  }

  /** Selects one of Canvas's grade columns. */
  public Worksheet at(String column) {
    return new Worksheet(platform, table, table.header().indexOf(column), hasShares);
  }

  /** The name of the grade column. */
  public String column() {
    return table.header().get(grade);
  }

  /**
   * This worksheet with grades scaled to its maximum, for course labs whose points depend on
   * weights.
   */
  public Worksheet withShares() {
    return new Worksheet(platform, table, grade, true);
  }

  /** The Canvas column with exactly this name, with or without its number. */
  public Optional<String> called(String assignment) {
    String wanted = RosterColumn.plain(assignment);
    return only(name -> RosterColumn.plain(name).equals(wanted))
        .or(() -> only(name -> RosterColumn.plain(title(name)).equals(wanted)));
  }

  /**
   * The Canvas column whose name contains this one, or else the only column if it has no grades
   * yet.
   */
  public Optional<String> likely(String assignment) {
    return only(name -> RosterColumn.plain(name).contains(RosterColumn.plain(assignment)))
        // Another assignment's grades must not be replaced.
        .or(() -> only(name -> true).filter(this::isOpen));
  }

  /** The Canvas column that matches the predicate, if exactly one does. */
  public Optional<String> only(Predicate<String> test) {
    List<String> found = assignments().stream().filter(test).toList();
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }

  /** The name of an assignment without Canvas's number. */
  public static String title(String column) {
    return ASSIGNMENT.matcher(column).replaceFirst("$1");
  }

  /** Canvas's columns for assignments. */
  public List<String> assignments() {
    return table.header().stream()
        .filter(name -> ASSIGNMENT.matcher(name).matches() && !TOTAL.matcher(name).find())
        .toList();
  }

  private boolean isOpen(String column) {
    return table.rows().stream()
        .filter(row -> !id(row).isEmpty())
        .allMatch(row -> table.cell(row, column).isEmpty());
  }

  /**
   * The columns to upload, in order. Other Canvas columns are left out because the import would
   * reset them.
   */
  public List<Integer> columns() {
    IntStream columns =
        isMoodles()
            ? IntStream.range(0, table.header().size())
            : IntStream.concat(
                CANVAS_COLUMNS.stream().mapToInt(table.header()::indexOf).filter(i -> i >= 0),
                IntStream.of(grade));
    return columns.boxed().toList();
  }

  /** The comment column, which follows the grading time; -1 if there is none. */
  public int comments() {
    int graded = isMoodles() ? new MoodleTimes(table, grade).graded() : -1;
    return graded < 0 || graded + 1 == table.header().size() ? -1 : graded + 1;
  }

  /**
   * The students who get a new 0 in the filled table. Moodle's import skips such a grade: always in
   * current versions, and in earlier ones if there was a comment and no grade.
   */
  public List<String> newZeros(Worksheet filled) {
    return changed(filled, (before, now) -> isMoodles() && now.equals("0"));
  }

  /** The students whose existing grade the filled table changes. */
  public List<String> replaced(Worksheet filled) {
    return changed(filled, (before, now) -> !before.isEmpty());
  }

  private List<String> changed(Worksheet filled, BiPredicate<String, String> counts) {
    Map<String, String> before = grades();
    Map<String, String> now = (isMoodles() ? filled : filled.at(column())).grades();
    List<String> names = new ArrayList<>();
    for (Student one : people()) {
      String old = before.getOrDefault(one.id(), "");
      String written = now.getOrDefault(one.id(), old);
      if (!written.equals(old) && counts.test(old, written)) {
        names.add(one.inFull() + (old.isEmpty() ? "" : ", who has " + old));
      }
    }
    return names;
  }

  /** The grades by student id, without trailing zeros. */
  private Map<String, String> grades() {
    Map<String, String> grades = new HashMap<>();
    for (Row row : table.rows()) {
      String cell = row.cells().get(grade).strip().replace(',', '.');
      grades.put(id(row), cell.contains(".") ? cell.replaceFirst("\\.?0*$", "") : cell);
    }
    return grades;
  }

  /** True if the worksheet has a submission time for anyone. */
  public boolean hasSubmissions() {
    return students(CourseZone.HERE).stream()
        .map(RosterEntry::student)
        .anyMatch(one -> one.submitted() != null || !one.dateNotes().unreadTime().isEmpty());
  }

  /** The normalized ids of its students. */
  public Set<String> numbers() {
    return people().stream().map(Student::id).map(PersonLine::number).collect(Collectors.toSet());
  }

  /** The platform's maximum grade; 0 if the table doesn't give it. */
  public BigDecimal maximum() {
    String cell =
        isMoodles()
            ? table.rows().get(0).cells().get(grade + 1)
            : table.rows().stream()
                .filter(
                    row -> RosterColumn.plain(row.cells().toString()).contains("pointspossible"))
                .map(row -> row.cells().get(grade))
                .findFirst()
                .orElse("");
    String number = cell.strip().replace(',', '.');
    return NUMBER.matcher(number).matches() ? new BigDecimal(number) : BigDecimal.ZERO;
  }

  /** The id of a row's student; empty if the row is not a student's. */
  public String id(Row row) {
    String cell = isMoodles() ? row.cells().get(0) : table.cell(row, "ID");
    Matcher number = LAST_NUMBER.matcher(cell.strip().replaceFirst("[.,]0+$", ""));
    return number.find() ? number.group(1) : "";
  }

  /** The worksheet's students, with the ids that it gives them. */
  public List<Student> people() {
    // Moodle's dates are slow to read, and no caller needs them.
    return isMoodles()
        ? table.rows().stream().map(this::moodleStudent).toList()
        : canvasStudents(CourseZone.HERE).stream().map(RosterEntry::student).toList();
  }

  /**
   * The worksheet's students, with their dates.
   *
   * @param zone the zone of times that are written without one
   */
  public List<RosterEntry> students(CourseZone zone) {
    return isMoodles() ? moodleStudents(zone) : canvasStudents(zone);
  }

  private List<RosterEntry> canvasStudents(CourseZone zone) {
    List<RosterEntry> students = new ArrayList<>();
    for (Row row : table.rows()) {
      String place = place(row);
      if (!Roster.number(table.cell(row, "ID"), place).isEmpty()
          && !id(row).isEmpty()
          && !table.cell(row, "Student").equals(CANVAS_TEST)) {
        students.add(canvasStudent(row, place, zone));
      }
    }
    return students;
  }

  private List<RosterEntry> moodleStudents(CourseZone zone) {
    List<Student> students =
        new MoodleTimes(table, grade)
            .dated(table.rows().stream().map(this::moodleStudent).toList(), zone);
    List<RosterEntry> listed = new ArrayList<>();
    for (Row row : table.rows()) {
      List<String> groups = candidates(row, RosterColumn.GROUP, 3);
      listed.add(new RosterEntry(students.get(listed.size()), groups));
    }
    return listed;
  }

  private Student moodleStudent(Row row) {
    // With anonymous marking there are no names, and the status comes first.
    boolean hasNames =
        RosterColumn.NAME.in(table.header()) >= 0
            || (grade > 2
                && !table.header().get(1).equalsIgnoreCase("Status")
                && RosterColumn.EMAIL.in(table.header()) != 1);
    String name = hasNames ? candidates(row, RosterColumn.NAME, 1).get(0).strip() : "";
    // A name may contain "@" too.
    String email =
        candidates(row, RosterColumn.EMAIL, hasNames ? 2 : 1).stream()
            .filter(cell -> cell.contains("@"))
            .findFirst()
            .orElse("");
    return new Student("", name, email.strip(), id(row), "", "", "", null, null, lateDays(row), "");
  }

  /**
   * The cell under a column's header. If no header is recognized, as in most of Moodle's languages,
   * all cells from the column's first possible position up to the grade.
   */
  private List<String> candidates(Row row, RosterColumn column, int first) {
    int named = column.in(table.header());
    return named < 0
        ? row.cells().subList(Math.min(first, grade), grade)
        : List.of(row.cells().get(named));
  }

  private RosterEntry canvasStudent(Row row, String place, CourseZone zone) {
    String name =
        table.header().contains("LastName")
            ? table.cell(row, "FirstName") + " " + table.cell(row, "LastName")
            : table.cell(row, "Student").replaceFirst("^([^,]+), (.+)$", "$2 $1");
    String sisId = Roster.number(table.cell(row, "SIS User ID"), place);
    String login = table.cell(row, "SIS Login ID");
    String section = table.cell(row, "Section");
    Instant submitted =
        RosterFile.instant(added(row, RosterColumn.SUBMITTED), place + "submitted", zone);
    Instant due = RosterFile.instant(added(row, RosterColumn.DUE), place + "due", zone);
    return new RosterEntry(
        new Student(
            "", name, "", id(row), sisId, login, section, submitted, due, lateDays(row), ""),
        List.of());
  }

  private @Nullable Integer lateDays(Row row) {
    return RosterFile.lateDays(added(row, RosterColumn.LATE_DAYS), place(row));
  }

  /** The cell in a roster column that the staff may have added to the platform's table. */
  private String added(Row row, RosterColumn column) {
    int index = column.in(table.header());
    return index < 0 ? "" : row.cells().get(index).strip();
  }

  private String place(Row row) {
    return table.file() + ":" + row.line() + ": ";
  }
}
