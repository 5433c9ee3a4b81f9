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
 * Reads submission times, due dates and extensions from Moodle's grading worksheet. The column
 * names are in the exporting user's language, but their order is fixed: the assignment's dates (if
 * any student has an override), the grade, the submission time, the grading time, and comments.
 *
 * @param grade the index of the grade column
 * @see <a
 *     href="https://github.com/moodle/moodle/blob/main/public/mod/assign/gradingtable.php">Moodle's
 *     table</a>
 */
record MoodleTimes(RosterTable table, int grade) {
  private static final Pattern CLOCK =
      Pattern.compile(
          "(?<![\\d.:])\\d{1,2}[:.h]\\d\\d(?::\\d\\d)?(?![\\d.:])",
          Pattern.UNICODE_CHARACTER_CLASS);

  private static final Pattern NUMBER = Pattern.compile("\\p{Nd}+");

  /**
   * The dash between the parts of a submission's status. Moodle 4.5 and later also end with one.
   */
  private static final Pattern BESIDE = Pattern.compile("\\h\\p{Pd}\\h");

  /** The number of date columns: when submissions open, are due and close. */
  private static final int DATES = 3;

  /** The submission time's offset from the grade, past the maximum and "can be changed". */
  private static final int TO_SUBMITTED = 3;

  /** One student's date; {@code unread} describes its cell if that is unreadable. */
  private record Read(@Nullable Instant moment, String unread) {
    static final Read NONE = new Read(null, "");

    Read or(Read other) {
      return equals(NONE) ? other : this;
    }
  }

  /**
   * Adds the dates to the students. The staff's own columns, {@code submitted} and {@code due},
   * take precedence over Moodle's.
   *
   * @param students one per row
   */
  List<Student> dated(List<Student> students, CourseZone zone) {
    List<Read> ownTimes = read(RosterColumn.SUBMITTED.in(table.header()), zone);
    List<Read> times = read(submitted(), zone);
    List<Read> ownDue = read(called("due"), zone);
    List<Read> overrides = overrides(zone);
    int status = status();
    // Moodle writes the assignment's own date for all students without an override.
    Instant usual =
        overrides.stream()
            .flatMap(date -> Stream.ofNullable(date.moment))
            .filter(zone::isDueDate)
            .min(Comparator.naturalOrder())
            .orElse(null);
    List<Student> dated = new ArrayList<>();
    for (int i = 0; i < students.size(); i++) {
      Read time = ownTimes.get(i).or(times.get(i));
      Read extension = status < 0 ? Read.NONE : extension(table.rows().get(i), status, zone);
      Instant date = overrides.get(i).moment;
      Read override = date != null && date.equals(usual) ? Read.NONE : overrides.get(i);
      // If no row has the course's date, this may be an outdated one, so let it only extend.
      boolean onlyExtends =
          override.moment != null && (usual == null || usual.isBefore(override.moment));
      boolean isExtension =
          ownDue.get(i).equals(Read.NONE) && (!extension.equals(Read.NONE) || onlyExtends);
      Read due = ownDue.get(i).or(extension).or(override);
      String delivered = ownTimes.get(i).equals(Read.NONE) ? Objects.toString(time.moment, "") : "";
      DateNotes notes = new DateNotes(isExtension, time.unread, due.unread, delivered);
      dated.add(students.get(i).withDates(time.moment, due.moment, notes));
    }
    return dated;
  }

  /** The dates in a column; all absent if the index is -1. */
  private List<Read> read(int column, CourseZone zone) {
    if (column < 0) {
      return Collections.nCopies(table.rows().size(), Read.NONE);
    }
    DateColumn times = DateColumn.of(cells(column), zone);
    return IntStream.range(0, table.rows().size())
        .mapToObj(
            i ->
                times.unread().contains(i)
                    ? unread(table.rows().get(i), column)
                    : new Read(times.moments().get(i), ""))
        .toList();
  }

  private Read unread(Row row, int column) {
    return new Read(null, DateNotes.cell(table, row, column));
  }

  /** The column with the submission times; -1 if the assignment takes no submissions. */
  private int submitted() {
    int named = called("Last modified (submission)");
    if (named >= 0 || called("Last modified (grade)") >= 0) {
      return named;
    }
    // The columns before it have no digits. Its own cells may be unreadable as dates.
    int first =
        next(
            grade + TO_SUBMITTED,
            column ->
                isMoodles(column)
                    && cells(column).stream()
                        .anyMatch(cell -> cell.equals("-") || NUMBER.matcher(cell).find()));
    return first < 0 || next(first + 1, this::isTimes) < 0 ? -1 : first;
  }

  /** The column with the time of each grade; -1 if there is none. */
  int graded() {
    int named = called("Last modified (grade)");
    return named >= 0 ? named : next(Math.max(grade + 2, submitted() + 1), this::isTimes);
  }

  private int next(int from, IntPredicate wanted) {
    return IntStream.range(from, table.header().size()).filter(wanted).findFirst().orElse(-1);
  }

  private int called(String name) {
    return next(1, i -> RosterColumn.plain(table.header().get(i)).equals(RosterColumn.plain(name)));
  }

  private List<String> cells(int column) {
    return table.rows().stream().map(row -> row.cells().get(column).strip()).toList();
  }

  /** False for a roster column that a user has added. */
  private boolean isMoodles(int column) {
    return RosterColumn.named(table.header().get(column)).isEmpty();
  }

  private boolean isTimes(int column) {
    return isMoodles(column)
        && cells(column).stream().allMatch(cell -> cell.equals("-") || CLOCK.matcher(cell).find());
  }

  /** The column with the status; -1 if it has no English name and nobody has an extension. */
  private int status() {
    int named = called("Status");
    int column = named >= 0 ? named : next(1, this::mentionsExtension);
    return column < grade ? column : -1;
  }

  private boolean mentionsExtension(int column) {
    for (String cell : cells(column)) {
      String[] parts = BESIDE.split(cell, 2);
      if (parts.length > 1 && hasExtension(parts[1])) {
        return true;
      }
    }
    return false;
  }

  /**
   * True if a status mentions an extension. Its other parts contain at most durations, such as "2
   * days 3 hours late".
   */
  private static boolean hasExtension(String status) {
    List<String> numbers = numbers(status);
    return isDate(status)
        || (numbers.size() > 1 && numbers.stream().anyMatch(number -> number.length() == 4))
        || status.toLowerCase(Locale.ROOT).contains("extension");
  }

  private Read extension(Row row, int column, CourseZone zone) {
    String status = row.cells().get(column).replaceFirst("[\\p{Pd}\\h]+$", "");
    if (!hasExtension(status)) {
      return Read.NONE;
    }
    // The date is the last part, or the last two if the site writes a dash before the time of day.
    List<String> parts = List.of(BESIDE.split(status));
    for (int from = parts.size() - 1; from >= Math.max(0, parts.size() - 2); from--) {
      Optional<Instant> date =
          DateColumn.in(String.join(", ", parts.subList(from, parts.size())), zone);
      if (date.isPresent()) {
        return new Read(date.get(), "");
      }
    }
    return unread(row, column);
  }

  /**
   * Each student's due date. Moodle adds the three date columns only if someone has an override.
   */
  private List<Read> overrides(CourseZone zone) {
    int named = called("Due date");
    List<Integer> filled =
        IntStream.range(1, grade)
            .filter(column -> isMoodles(column) && column != status())
            .filter(column -> cells(column).stream().anyMatch(MoodleTimes::isDate))
            .boxed()
            .toList();
    if (named >= 0 || filled.isEmpty()) {
      return read(named, zone);
    }
    // An unset date is an empty cell. The status column before the dates is never empty.
    int opens = filled.get(0);
    while (cells(opens - 1).stream().allMatch(String::isEmpty)) {
      opens--;
    }
    int end = opens + DATES;
    if (filled.get(0) < end && end <= grade) {
      return read(opens + 1, zone);
    }
    // Columns were deleted or moved, so any of them could hold the due dates.
    return table.rows().stream()
        .map(
            row ->
                filled.stream()
                    .filter(column -> !row.cells().get(column).isBlank())
                    .map(column -> unread(row, column))
                    .findFirst()
                    .orElse(Read.NONE))
        .toList();
  }

  /** True for a full date and time in any language, but not for a group named "Tuesday 14:00". */
  private static boolean isDate(String text) {
    return CLOCK.matcher(text).find() && numbers(text).size() >= 4;
  }

  private static List<String> numbers(String text) {
    return NUMBER.matcher(text).results().map(MatchResult::group).toList();
  }
}
