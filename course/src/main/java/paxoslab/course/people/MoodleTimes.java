package paxoslab.course.people;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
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
 * Reads submission times and personal deadlines from Moodle's grading worksheet, a table with one
 * row per student.
 *
 * <p>Moodle can give a student a personal deadline in two ways. An <i>extension</i> appears in the
 * text of the status cell, and can only postpone the course's deadline. An <i>override</i> appears
 * in the due date column, and can also be earlier.
 *
 * <p>The headers are in the exporting user's language. A column is found by its English header if
 * possible, and otherwise by its content and position. The columns always come in this order,
 * though others may lie between the items:
 *
 * <ol>
 *   <li>the student's id;
 *   <li>the status;
 *   <li>when submissions open, are due and close (only if some student has an override);
 *   <li>the grade, its maximum, and whether it can be changed;
 *   <li>the submission time;
 *   <li>the grading time.
 * </ol>
 *
 * @param gradeColumn the index of the grade column
 * @see <a
 *     href="https://github.com/moodle/moodle/blob/main/public/mod/assign/gradingtable.php">Moodle's
 *     table</a>
 */
record MoodleTimes(RosterTable table, int gradeColumn) {
  /** The index of a column that the table doesn't have. */
  private static final int NO_COLUMN = -1;

  private static final int FIRST_COLUMN_AFTER_ID = 1;

  /**
   * A time of day, such as 23:59, 9.30, 14h05 or 23:59:10, but no part of a date such as 1.10.2026.
   */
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

  /** The grading time's smallest offset from the grade, past the maximum. */
  private static final int MIN_GRADING_TIME_OFFSET = 2;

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
    static final DateCell NONE = new DateCell(/* moment= */ null, /* unreadable= */ "");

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
    boolean lacksZone =
        submittedColumn() == NO_COLUMN
            || cells(submittedColumn()).stream()
                .allMatch(cell -> DateColumn.parseWithOffset(cell).isEmpty());
    List<Student> dated = new ArrayList<>();
    for (int i = 0; i < students.size(); i++) {
      DateCell time = staffTimes.get(i).or(moodleTimes.get(i));
      boolean isTimeFromMoodle = staffTimes.get(i).isAbsent() && time.moment != null;
      String platformTime = isTimeFromMoodle ? String.valueOf(time.moment) : "";

      DateCell extension =
          statusColumn == NO_COLUMN
              ? DateCell.NONE
              : readExtension(table.rows().get(i), statusColumn, zone);
      boolean hasCourseDue = courseDue != null && courseDue.equals(moodleDueDates.get(i).moment);
      DateCell override = hasCourseDue ? DateCell.NONE : moodleDueDates.get(i);
      DateCell due = staffDueDates.get(i).or(extension).or(override);
      boolean appliesOnlyIfLater =
          staffDueDates.get(i).isAbsent()
              && (!extension.isAbsent() || mayOnlyPostpone(override, courseDue));

      DateNotes notes =
          new DateNotes(
              appliesOnlyIfLater, time.unreadable, due.unreadable, platformTime, lacksZone);
      dated.add(students.get(i).withDates(time.moment, due.moment, notes));
    }
    return dated;
  }

  /**
   * Moodle writes the assignment's due date for all students without an override. Returns that
   * date, recognized as the earliest that is also a due date in the course's rubric (which {@code
   * zone} knows); null if there is none.
   */
  private static @Nullable Instant findCourseDue(List<DateCell> dueDates, CourseZone zone) {
    return dueDates.stream()
        .flatMap(date -> Stream.ofNullable(date.moment))
        .filter(zone::isDueDate)
        .min(Comparator.naturalOrder())
        .orElse(null);
  }

  /**
   * True if an override must never shorten the course's deadline. That holds if it is later than
   * the course's date in this table. It also holds if no row has the course's date, because
   * Moodle's dates may then be outdated.
   */
  private static boolean mayOnlyPostpone(DateCell override, @Nullable Instant courseDue) {
    return override.moment != null && (courseDue == null || courseDue.isBefore(override.moment));
  }

  /** The dates in a column; all absent for {@link #NO_COLUMN}. */
  private List<DateCell> readColumn(int column, CourseZone zone) {
    if (column == NO_COLUMN) {
      return Collections.nCopies(table.rows().size(), DateCell.NONE);
    }
    DateColumn times = DateColumn.parse(cells(column), zone);
    return IntStream.range(0, table.rows().size())
        .mapToObj(i ->
            times.unreadableIndexes().contains(i)
                ? unreadableCell(table.rows().get(i), column)
                : new DateCell(times.times().get(i), /* unreadable= */ ""))
        .toList();
  }

  private DateCell unreadableCell(Row row, int column) {
    return new DateCell(null, DateNotes.describeCell(table, row, column));
  }

  /**
   * The column with the submission times; {@link #NO_COLUMN} if the assignment takes no
   * submissions.
   */
  private int submittedColumn() {
    int englishColumn = columnNamed("Last modified (submission)");
    boolean hasEnglishHeaders =
        englishColumn != NO_COLUMN || columnNamed("Last modified (grade)") != NO_COLUMN;
    if (hasEnglishHeaders) {
      return englishColumn;
    }
    // Look for digits rather than dates, because the times may be unreadable.
    int candidate = findColumn(gradeColumn + SUBMITTED_OFFSET, this::hasDigitsOrDash);
    if (candidate == NO_COLUMN) {
      return NO_COLUMN;
    }
    // The grading time is the last column of times.
    boolean isGradingTime = findColumn(candidate + 1, this::isTimeColumn) == NO_COLUMN;
    return isGradingTime ? NO_COLUMN : candidate;
  }

  /** Moodle writes a dash for a missing time. */
  private boolean hasDigitsOrDash(int column) {
    return isMoodleColumn(column)
        && cells(column).stream().anyMatch(cell -> cell.equals("-") || NUMBER.matcher(cell).find());
  }

  /** The column with the time of each grade; -1 if there is none. */
  int gradingTimeColumn() {
    int englishColumn = columnNamed("Last modified (grade)");
    if (englishColumn != NO_COLUMN) {
      return englishColumn;
    }
    int firstPossible = Math.max(gradeColumn + MIN_GRADING_TIME_OFFSET, submittedColumn() + 1);
    return findColumn(firstPossible, this::isTimeColumn);
  }

  private int findColumn(int from, IntPredicate wanted) {
    return IntStream.range(from, table.header().size())
        .filter(wanted)
        .findFirst()
        .orElse(NO_COLUMN);
  }

  private int columnNamed(String name) {
    return findColumn(
        FIRST_COLUMN_AFTER_ID,
        i -> RosterColumn.normalize(table.header().get(i)).equals(RosterColumn.normalize(name)));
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

  /**
   * The column with the status; {@link #NO_COLUMN} if it has no English name and nobody has an
   * extension.
   */
  private int statusColumn() {
    int englishColumn = columnNamed("Status");
    int column =
        englishColumn != NO_COLUMN
            ? englishColumn
            : findColumn(FIRST_COLUMN_AFTER_ID, this::mentionsExtension);
    return column < gradeColumn ? column : NO_COLUMN;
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
    // Drop trailing dashes and spaces.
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
        return new DateCell(date.get(), /* unreadable= */ "");
      }
    }
    return unreadableCell(row, column);
  }

  /**
   * Each student's due date. Moodle adds the three date columns only if someone has an override.
   */
  private List<DateCell> readDueDates(CourseZone zone) {
    int englishColumn = columnNamed("Due date");
    List<Integer> columnsWithDates =
        IntStream.range(FIRST_COLUMN_AFTER_ID, gradeColumn)
            .filter(column -> isMoodleColumn(column) && column != statusColumn())
            .filter(column -> cells(column).stream().anyMatch(MoodleTimes::isDate))
            .boxed()
            .toList();
    if (englishColumn != NO_COLUMN || columnsWithDates.isEmpty()) {
      return readColumn(englishColumn, zone);
    }
    // The due date is the second of the three date columns. To find the first, walk left past unset
    // dates, whose cells are empty. This stops at the status column, which is never empty.
    int opensColumn = columnsWithDates.getFirst();
    while (cells(opensColumn - 1).stream().allMatch(String::isEmpty)) {
      opensColumn--;
    }
    int afterDateColumns = opensColumn + DATE_COLUMNS;
    boolean hasExpectedLayout =
        columnsWithDates.getFirst() < afterDateColumns && afterDateColumns <= gradeColumn;
    if (hasExpectedLayout) {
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
