package paxoslab.course.people;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.Digests;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterTable;
import paxoslab.course.RosterTable.Row;
import paxoslab.course.Student;

/**
 * A grade table exported from Moodle or Canvas. It serves as a roster, and the grader fills it in
 * for upload. This class finds its grade column, and reads and writes its grades. {@link
 * WorksheetStudents} reads its students.
 *
 * <p>Moodle exports one table per assignment. Its headers are in the user's language, so columns
 * often have to be found by position (see {@link MoodleLayout}). Canvas exports the whole gradebook
 * with one column per assignment (see {@link CanvasLayout}), of which {@link #withColumnNamed} or
 * {@link #withGradeColumn} selects one.
 *
 * @param gradeColumn the index of the grade column; for Canvas, valid only once the assignment is
 *     chosen
 * @param isScaled false if grades are only scaled down to the platform's maximum, and not up
 * @param isChecked false if every final grade is filled in, whatever the platform has or students
 *     may see
 */
public record Worksheet(
    Platform platform, RosterTable table, int gradeColumn, boolean isScaled, boolean isChecked) {
  /** A student's id with an optional prefix, such as {@code Participant 17}. */
  private static final Pattern LAST_NUMBER = Pattern.compile("^\\D*(\\d+)$");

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

  private Worksheet(Platform platform, RosterTable table, int gradeColumn) {
    this(platform, table, gradeColumn, /* isScaled= */ true, /* isChecked= */ true);
  }

  /** Reads a file; empty if it is not a grade table from one of the platforms. */
  public static Optional<Worksheet> read(Path file) throws IOException {
    return RosterFile.isGradescopeMetadata(file)
        ? Optional.empty()
        : recognize(Roster.readTable(file));
  }

  static Optional<Worksheet> recognize(RosterTable table) {
    RosterTable exact = CanvasLayout.asExported(table);
    if (CanvasLayout.isGradebook(exact)) {
      return Optional.of(new Worksheet(Platform.CANVAS, exact, /* gradeColumn= */ 0));
    }
    RosterTable reordered = MoodleLayout.asExported(table);
    return MoodleLayout.findGradeColumn(reordered)
        .map(grade -> new Worksheet(Platform.MOODLE, reordered, grade));
  }

  public boolean isFromMoodle() {
    return platform == Platform.MOODLE;
  }

  /** Identifies the table's contents. */
  public String digest() {
    return Digests.ofText(table.header() + "\n" + table.rows().stream().map(Row::cells).toList());
  }

  /** Selects one of Canvas's grade columns. */
  public Worksheet withGradeColumn(String column) {
    return new Worksheet(platform, table, table.header().indexOf(column), isScaled, isChecked);
  }

  /** The name of the grade column. */
  public String gradeColumnName() {
    return table.header().get(gradeColumn);
  }

  /** This worksheet, marked so that grades are also scaled up to the platform's maximum. */
  public Worksheet withScaling() {
    return new Worksheet(platform, table, gradeColumn, /* isScaled= */ true, isChecked);
  }

  Worksheet unscaledAndUnchecked() {
    return new Worksheet(
        platform, table, gradeColumn, /* isScaled= */ false, /* isChecked= */ false);
  }

  /**
   * Selects the only Canvas column that has exactly one of these names, in any letter case, with or
   * without its number. An earlier name wins.
   */
  public Optional<Worksheet> withColumnNamed(List<String> names) {
    for (String name : names) {
      List<String> found =
          assignments().stream()
              .filter(column ->
                  isSameName(column, name) || isSameName(CanvasLayout.title(column), name))
              .toList();
      if (!found.isEmpty()) {
        return found.size() == 1
            ? Optional.of(withGradeColumn(found.getFirst()))
            : Optional.empty();
      }
    }
    return Optional.empty();
  }

  private static boolean isSameName(String first, String second) {
    return RosterColumn.foldCase(first.strip()).equals(RosterColumn.foldCase(second.strip()));
  }

  /** Canvas's columns for assignments. */
  public List<String> assignments() {
    return table.header().stream().filter(CanvasLayout::isAssignment).toList();
  }

  /**
   * The columns to upload, in order. Other Canvas columns are left out because the import would
   * reset them.
   */
  public List<Integer> uploadColumns() {
    IntStream columns =
        isFromMoodle()
            ? IntStream.range(0, table.header().size())
            : IntStream.concat(
                CanvasLayout.STUDENT_COLUMNS.stream()
                    .mapToInt(table.header()::indexOf)
                    .filter(i -> i >= 0),
                IntStream.of(gradeColumn));
    return columns.boxed().toList();
  }

  /** A student's cells for an upload, without the edits that would hide them from Canvas. */
  public List<String> uploadCells(Row row) {
    List<String> cells = new ArrayList<>(row.cells());
    if (!isFromMoodle()) {
      cells.replaceAll(String::strip);
      cells.set(table.header().indexOf("ID"), id(row));
    }
    return cells;
  }

  /** The columns that are neither the platform's nor a roster's, so the staff have added them. */
  public List<String> addedUnknownColumns() {
    List<String> header = table.header();
    List<String> candidates =
        isFromMoodle()
            ? header.subList(
                commentColumn() < 0 ? header.size() : commentColumn() + 1, header.size())
            : header.stream().filter(name -> !CanvasLayout.isExported(name)).toList();
    return candidates.stream().filter(name -> !RosterColumn.isKnownHeader(name)).toList();
  }

  /** The comment column, which follows the grading time; -1 if there is none. */
  public int commentColumn() {
    int gradingTime = isFromMoodle() ? new MoodleTimes(table, gradeColumn).gradingTimeColumn() : -1;
    return gradingTime < 0 || gradingTime + 1 == table.header().size() ? -1 : gradingTime + 1;
  }

  /** The grades that the table has, by student id. Numbers are written as in an upload. */
  public Map<String, String> grades() {
    Map<String, String> grades = new HashMap<>();
    for (Row row : table.rows()) {
      String cell = row.cells().get(gradeColumn).strip();
      if (!id(row).isEmpty() && !cell.isEmpty() && !cell.equals("-")) {
        grades.put(id(row), number(cell).map(BigDecimal::toPlainString).orElse(cell));
      }
    }
    return grades;
  }

  /**
   * True for Canvas's marks of a student who is excused, or to whom the work isn't assigned. Moodle
   * exports none, but the staff may have typed one.
   */
  public boolean isExcuse(String grade) {
    return Stream.of("EX", "excused", "N/A").anyMatch(grade::equalsIgnoreCase);
  }

  /** The students whose grade is an excuse. */
  public List<Student> excusedStudents() {
    Map<String, String> grades = isChecked ? grades() : Map.of();
    return people().stream()
        .filter(student -> isExcuse(grades.getOrDefault(student.id(), "")))
        .toList();
  }

  /** Reads a number in any locale. Canvas groups thousands, and always writes decimals. */
  public static Optional<BigDecimal> number(String cell) {
    String plain = cell.replaceAll("[\\h'\u2019]|[.,](?=.*[.,])", "").replace(',', '.');
    return NUMBER.matcher(plain).matches()
        ? Optional.of(new BigDecimal(plain).stripTrailingZeros())
        : Optional.empty();
  }

  /**
   * The cell to upload for a score. Platforms skip a grade above their maximum, which a bonus can
   * cause.
   */
  public String cellFor(BigDecimal score, BigDecimal maxPoints) {
    BigDecimal platformMax = maximum();
    BigDecimal points = score;
    if (platformMax.signum() > 0) {
      if (maxPoints.signum() > 0 && (isScaled || maxPoints.compareTo(platformMax) > 0)) {
        points = score.multiply(platformMax).divide(maxPoints, 2, RoundingMode.HALF_UP);
      }
      points = points.min(platformMax);
    }
    return points.stripTrailingZeros().toPlainString();
  }

  /** The normalized ids of its students. */
  public Set<String> studentIds() {
    return people().stream()
        .map(Student::id)
        .map(PersonMention::normalizeId)
        .collect(Collectors.toSet());
  }

  /** The platform's maximum grade; 0 if the table doesn't give it. */
  public BigDecimal maximum() {
    return number(maximumCell()).orElse(BigDecimal.ZERO);
  }

  /** Throws unless the table gives the maximum to which its grades are scaled. */
  public void requireMaximum() {
    if (number(maximumCell()).isEmpty()) {
      throw new CourseException(
          "%s: the maximum of \"%s\" is '%s', not a number; give the table as %s exports it"
              .formatted(table.file(), gradeColumnName(), maximumCell(), platform.title()));
    }
  }

  private String maximumCell() {
    return isFromMoodle()
        ? table.rows().getFirst().cells().get(gradeColumn + 1)
        : canvasMaximumCell();
  }

  /** Canvas gives the maximums in an extra row, labelled "Points Possible". */
  private String canvasMaximumCell() {
    return table.rows().stream()
        .filter(CanvasLayout::hasMaximums)
        .map(row -> row.cells().get(gradeColumn))
        .findFirst()
        .orElse("");
  }

  /** True for Canvas's rows with the maximums and the posting policies, which name no student. */
  public boolean describesColumns(Row row) {
    return !isFromMoodle()
        && id(row).isEmpty()
        && (CanvasLayout.hasMaximums(row)
            || CanvasLayout.STUDENT_COLUMNS.stream()
                .allMatch(column -> table.cell(row, column).isEmpty()));
  }

  /** The students of a Moodle worksheet with their groups, but without dates. */
  public List<RosterEntry> peopleWithGroups() {
    return new WorksheetStudents(this).withGroups(people());
  }

  /** The id of a row's student; empty if the row is not a student's. */
  public String id(Row row) {
    String cell = isFromMoodle() ? row.cells().getFirst() : table.cell(row, "ID");
    // A spreadsheet may have saved 17 as 17.0.
    Matcher number = LAST_NUMBER.matcher(cell.strip().replaceFirst("[.,]0+$", ""));
    return number.find() ? number.group(1) : "";
  }

  /** The worksheet's students, for callers that need only their names and ids. */
  public List<Student> people() {
    WorksheetStudents students = new WorksheetStudents(this);
    return switch (platform) {
      case MOODLE -> students.moodleStudents();
      case CANVAS ->
          students.canvasStudents(CourseZone.MACHINE_DEFAULT).stream()
              .map(RosterEntry::student)
              .toList();
    };
  }

  /**
   * The worksheet's students, with their dates.
   *
   * @param zone the zone of times that are written without one
   */
  public List<RosterEntry> rosterEntries(CourseZone zone) {
    WorksheetStudents students = new WorksheetStudents(this);
    return switch (platform) {
      case MOODLE ->
          students.withGroups(new MoodleTimes(table, gradeColumn).addDates(people(), zone));
      case CANVAS -> students.canvasStudents(zone);
    };
  }
}
