package paxoslab.course.people;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseZone;
import paxoslab.course.DateColumn;
import paxoslab.course.DateNotes;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterTable;
import paxoslab.course.RosterTable.Row;
import paxoslab.course.Student;

/**
 * Reads submission times, due dates and extensions from Moodle's grading worksheet.
 *
 * <p>Moodle can give a student a personal deadline in two ways. An <i>extension</i> appears in the
 * text of the status cell. An <i>override</i> appears in the due date column.
 *
 * <p>The headers are in the exporting user's language. A column is found by its English header if
 * possible, and otherwise by its content and position. The order is fixed: the status; when
 * submissions open, are due and close (only if some student has an override); the grade; the
 * submission time; the grading time; and comments. A method that looks for a column returns -1 if
 * there is none.
 *
 * @param gradeColumn the index of the grade column
 * @see <a
 *     href="https://github.com/moodle/moodle/blob/main/public/mod/assign/gradingtable.php">Moodle's
 *     table</a>
 */
record MoodleTimes(RosterTable table, int gradeColumn) {
  private static final Pattern CLOCK =
      Pattern.compile(
          "(?<![\\d.:])\\d{1,2}[:.h]\\d\\d(?::\\d\\d)?(?![\\d.:])",
          Pattern.UNICODE_CHARACTER_CLASS);

  private static final Pattern NUMBER = Pattern.compile("\\p{Nd}+");

  /**
   * The dash between the parts of a status, as in "Submitted - 2 days late". From Moodle 4.5 on, a
   * status also ends with a dash.
   */
  private static final Pattern STATUS_SEPARATOR = Pattern.compile("\\h\\p{Pd}\\h");

  /** The number of date columns: when submissions open, are due and close. */
  private static final int DATE_COLUMNS = 3;

  /** The submission time's offset from the grade, past the maximum and "can be changed". */
  private static final int SUBMITTED_OFFSET = 3;

  /** A full date has a day, a year, an hour and a minute. Its month may be a word. */
  private static final int MIN_NUMBERS_IN_DATE = 4;

  /**
   * One student's date.
   *
   * @param moment null if the date is absent or unreadable
   * @param unreadable the cell's location and text if it is unreadable; otherwise empty, as in
   *     {@link DateNotes}
   */
  private record DateCell(@Nullable Instant moment, String unreadable) {
    static final DateCell NONE = new DateCell(null, "");

    boolean isAbsent() {
      return equals(NONE);
    }

    DateCell or(DateCell fallback) {
      return isAbsent() ? fallback : this;
    }
  }

  /**
   * Adds the dates to the students. The staff's own columns, {@code submitted} and {@code due},
   * take precedence over Moodle's.
   *
   * @param students one per row
   */
  List<Student> addDates(List<Student> students, CourseZone zone) {
    List<DateCell> staffTimes = readColumn(RosterColumn.SUBMITTED.indexIn(table.header()), zone);
    List<DateCell> moodleTimes = readColumn(submittedColumn(), zone);
    List<DateCell> staffDueDates = readColumn(columnNamed("due"), zone);
    List<DateCell> moodleDueDates = readDueDates(zone);
    int statusColumn = statusColumn();
    Instant courseDue = findCourseDue(moodleDueDates, zone);
    List<Student> dated = new ArrayList<>();
    for (int i = 0; i < students.size(); i++) {
      DateCell time = staffTimes.get(i).or(moodleTimes.get(i));
      String platformTime = staffTimes.get(i).isAbsent() ? Objects.toString(time.moment, "") : "";

      DateCell extension =
          statusColumn < 0 ? DateCell.NONE : readExtension(table.rows().get(i), statusColumn, zone);
      boolean hasCourseDue = courseDue != null && courseDue.equals(moodleDueDates.get(i).moment);
      DateCell override = hasCourseDue ? DateCell.NONE : moodleDueDates.get(i);
      DateCell due = staffDueDates.get(i).or(extension).or(override);
      boolean isExtension =
          staffDueDates.get(i).isAbsent()
              && (!extension.isAbsent() || countsAsExtension(override, courseDue));

      DateNotes notes = new DateNotes(isExtension, time.unreadable, due.unreadable, platformTime);
      dated.add(students.get(i).withDates(time.moment, due.moment, notes));
    }
    return dated;
  }

  /**
   * Moodle writes the assignment's due date for all students without an override. Returns that
   * date, or null if no row has one of the due dates in the course's rubric.
   */
  private static @Nullable Instant findCourseDue(List<DateCell> dueDates, CourseZone zone) {
    return dueDates.stream()
        .flatMap(date -> Stream.ofNullable(date.moment))
        .filter(zone::isDueDate)
        .min(Comparator.naturalOrder())
        .orElse(null);
  }

  /**
   * True if an override may only extend the deadline. If no row has the course's due date, Moodle's
   * dates may be outdated, so they must not shorten it.
   */
  private static boolean countsAsExtension(DateCell override, @Nullable Instant courseDue) {
    return override.moment != null && (courseDue == null || courseDue.isBefore(override.moment));
  }

  /** The dates in a column; all absent if the index is -1. */
  private List<DateCell> readColumn(int column, CourseZone zone) {
    if (column < 0) {
      return Collections.nCopies(table.rows().size(), DateCell.NONE);
    }
    DateColumn times = DateColumn.parse(cells(column), zone);
    return IntStream.range(0, table.rows().size())
        .mapToObj(
            i ->
                times.unreadableIndexes().contains(i)
                    ? unreadableCell(table.rows().get(i), column)
                    : new DateCell(times.times().get(i), ""))
        .toList();
  }

  private DateCell unreadableCell(Row row, int column) {
    return new DateCell(null, DateNotes.describeCell(table, row, column));
  }

  /** The column with the submission times; -1 if the assignment takes no submissions. */
  private int submittedColumn() {
    int byEnglishName = columnNamed("Last modified (submission)");
    if (byEnglishName >= 0 || columnNamed("Last modified (grade)") >= 0) {
      return byEnglishName;
    }
    // Look for digits rather than dates, because the times may be unreadable.
    int candidate = findColumn(gradeColumn + SUBMITTED_OFFSET, this::hasDigitsOrDash);
    // If no other column of times follows, the candidate is the grading time.
    return candidate < 0 || findColumn(candidate + 1, this::isTimeColumn) < 0 ? -1 : candidate;
  }

  /** Moodle writes a dash for a missing time. */
  private boolean hasDigitsOrDash(int column) {
    return isMoodleColumn(column)
        && cells(column).stream().anyMatch(cell -> cell.equals("-") || NUMBER.matcher(cell).find());
  }

  /** The column with the time of each grade; -1 if there is none. */
  int gradingTimeColumn() {
    int byEnglishName = columnNamed("Last modified (grade)");
    return byEnglishName >= 0
        ? byEnglishName
        : findColumn(Math.max(gradeColumn + 2, submittedColumn() + 1), this::isTimeColumn);
  }

  private int findColumn(int from, IntPredicate wanted) {
    return IntStream.range(from, table.header().size()).filter(wanted).findFirst().orElse(-1);
  }

  private int columnNamed(String name) {
    return findColumn(
        1, i -> RosterColumn.normalize(table.header().get(i)).equals(RosterColumn.normalize(name)));
  }

  private List<String> cells(int column) {
    return table.rows().stream().map(row -> row.cells().get(column).strip()).toList();
  }

  /** False for a roster column that a user has added. */
  private boolean isMoodleColumn(int column) {
    return RosterColumn.forHeader(table.header().get(column)).isEmpty();
  }

  private boolean isTimeColumn(int column) {
    return isMoodleColumn(column)
        && cells(column).stream().allMatch(cell -> cell.equals("-") || CLOCK.matcher(cell).find());
  }

  /** The column with the status; -1 if it has no English name and nobody has an extension. */
  private int statusColumn() {
    int byEnglishName = columnNamed("Status");
    int column = byEnglishName >= 0 ? byEnglishName : findColumn(1, this::mentionsExtension);
    return column < gradeColumn ? column : -1;
  }

  private boolean mentionsExtension(int column) {
    for (String cell : cells(column)) {
      String[] parts = STATUS_SEPARATOR.split(cell, 2);
      if (parts.length > 1 && hasExtension(parts[1])) {
        return true;
      }
    }
    return false;
  }

  /**
   * True if a status mentions an extension. In any language, a date or a year reveals one, because
   * the other parts of a status contain at most durations, such as "2 days 3 hours late".
   */
  private static boolean hasExtension(String status) {
    List<String> numbers = numbers(status);
    boolean hasYear =
        numbers.size() > 1 && numbers.stream().anyMatch(number -> number.length() == 4);
    return isDate(status) || hasYear || status.toLowerCase(Locale.ROOT).contains("extension");
  }

  private DateCell readExtension(Row row, int column, CourseZone zone) {
    String status = row.cells().get(column).replaceFirst("[\\p{Pd}\\h]+$", "");
    if (!hasExtension(status)) {
      return DateCell.NONE;
    }
    // The date is the last part, or the last two if the site writes a dash before the time of day.
    List<String> parts = List.of(STATUS_SEPARATOR.split(status));
    for (int from = parts.size() - 1; from >= Math.max(0, parts.size() - 2); from--) {
      Optional<Instant> date =
          DateColumn.parseTime(String.join(", ", parts.subList(from, parts.size())), zone);
      if (date.isPresent()) {
        return new DateCell(date.get(), "");
      }
    }
    return unreadableCell(row, column);
  }

  /**
   * Each student's due date. Moodle adds the three date columns only if someone has an override.
   */
  private List<DateCell> readDueDates(CourseZone zone) {
    int byEnglishName = columnNamed("Due date");
    List<Integer> columnsWithDates =
        IntStream.range(1, gradeColumn)
            .filter(column -> isMoodleColumn(column) && column != statusColumn())
            .filter(column -> cells(column).stream().anyMatch(MoodleTimes::isDate))
            .boxed()
            .toList();
    if (byEnglishName >= 0 || columnsWithDates.isEmpty()) {
      return readColumn(byEnglishName, zone);
    }
    // The due date is the second of the three date columns. To find the first, walk left past unset
    // dates, whose cells are empty. This stops at the status column, which is never empty.
    int opensColumn = columnsWithDates.get(0);
    while (cells(opensColumn - 1).stream().allMatch(String::isEmpty)) {
      opensColumn--;
    }
    int end = opensColumn + DATE_COLUMNS;
    if (columnsWithDates.get(0) < end && end <= gradeColumn) {
      return readColumn(opensColumn + 1, zone);
    }
    // Columns were deleted or moved, so any date could be the due date. The staff must decide.
    return table.rows().stream().map(row -> firstDateAsUnreadable(row, columnsWithDates)).toList();
  }

  private DateCell firstDateAsUnreadable(Row row, List<Integer> columnsWithDates) {
    for (int column : columnsWithDates) {
      if (!row.cells().get(column).isBlank()) {
        return unreadableCell(row, column);
      }
    }
    return DateCell.NONE;
  }

  /** True for a full date and time in any language, but not for a group named "Tuesday 14:00". */
  private static boolean isDate(String text) {
    return CLOCK.matcher(text).find() && numbers(text).size() >= MIN_NUMBERS_IN_DATE;
  }

  private static List<String> numbers(String text) {
    return NUMBER.matcher(text).results().map(MatchResult::group).toList();
  }
}
