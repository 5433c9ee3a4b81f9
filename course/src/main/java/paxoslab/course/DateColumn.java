package paxoslab.course;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.DateVocabulary.Meridiem;

/**
 * Parses the times in one column of a table. Platforms format them for people, in the language of
 * whoever exports the table and without a zone.
 *
 * @param times one per cell; null for an empty or unreadable cell
 * @param unreadableIndexes the indexes of the cells that are unreadable or ambiguous
 * @see <a href="https://github.com/moodle/moodle/blob/main/public/lib/classes/date.php">how Moodle
 *     writes dates</a>
 */
public record DateColumn(List<@Nullable Instant> times, Set<Integer> unreadableIndexes) {
  private static final Pattern CLOCK =
      Pattern.compile(
          "(?<![\\d.:])(\\d{1,2})[:.h](\\d\\d)(?:[:.](\\d\\d)(?:\\.\\d+)?)?(?![\\d.:])");

  /** An all-numeric date, with the year first or last. */
  private static final Pattern NUMERIC_DATE =
      Pattern.compile("(\\d{1,4})([-/.]) ?(\\d{1,2})\\2 ?(\\d{1,4})[t, ]*");

  private static final Pattern WITH_OFFSET =
      Pattern.compile(
          "(\\d{4})[-/.](\\d\\d)[-/.](\\d\\d)[T ](\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d+)?)?)"
              + "\\s?(Z|[+-]\\d\\d(?::?\\d\\d)?)",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern OFFSET = Pattern.compile("([+-]\\d\\d):?(\\d\\d)$");

  /** The order of day and month in an all-numeric date such as 10/09/2026. */
  public enum DateOrder {
    DAY_FIRST,
    MONTH_FIRST
  }

  public static DateColumn parse(List<String> cells, CourseZone zone) {
    List<Optional<Instant>> dayFirst =
        cells.stream().map(cell -> parseCell(cell, DateOrder.DAY_FIRST, zone)).toList();
    List<Optional<Instant>> monthFirst =
        cells.stream().map(cell -> parseCell(cell, DateOrder.MONTH_FIRST, zone)).toList();
    // A date that parses in only one day/month order decides the order for the whole column.
    boolean isDayFirst = readsMore(dayFirst, monthFirst);
    boolean isMonthFirst = readsMore(monthFirst, dayFirst);
    List<@Nullable Instant> moments = new ArrayList<>();
    Set<Integer> unread = new TreeSet<>();
    for (int i = 0; i < cells.size(); i++) {
      Set<Instant> readings = new HashSet<>();
      if (isDayFirst || !isMonthFirst) {
        dayFirst.get(i).ifPresent(readings::add);
      }
      if (isMonthFirst || !isDayFirst) {
        monthFirst.get(i).ifPresent(readings::add);
      }
      moments.add(readings.size() == 1 ? readings.iterator().next() : null);
      if (readings.size() != 1 && !isEmptyCell(cells.get(i))) {
        unread.add(i);
      }
    }
    return new DateColumn(moments, unread);
  }

  /** True if some cell has a time in {@code readings} but none in {@code others}. */
  private static boolean readsMore(
      List<Optional<Instant>> readings, List<Optional<Instant>> others) {
    return IntStream.range(0, readings.size())
        .anyMatch(i -> readings.get(i).isPresent() && others.get(i).isEmpty());
  }

  /** Parses a single time; empty if there is none or it is ambiguous. */
  public static Optional<Instant> parseTime(String text, CourseZone zone) {
    return Optional.ofNullable(parse(List.of(text), zone).times.getFirst());
  }

  /** What a time without an offset may mean: nothing, one time, or two if it is ambiguous. */
  public static List<LocalDateTime> localReadings(String text) {
    return Stream.of(DateOrder.values())
        .flatMap(order -> parseLocal(text, order).stream())
        .distinct()
        .toList();
  }

  /** Says what a time such as 10/2/2026 10:00 may mean; empty unless it is ambiguous. */
  public static Optional<String> describeAmbiguity(String text) {
    List<LocalDateTime> readings = localReadings(text);
    return readings.size() < 2
        ? Optional.empty()
        : Optional.of(
            "ambiguous: it may be %s or %s"
                .formatted(readings.getFirst().toLocalDate(), readings.getLast().toLocalDate()));
  }

  static boolean isEmptyCell(String cell) {
    return cell.isBlank() || cell.strip().equals("-");
  }

  private static Optional<Instant> parseCell(String cell, DateOrder order, CourseZone zone) {
    return parseWithOffset(cell)
        .map(OffsetDateTime::toInstant)
        .or(() -> parseLocal(cell, order).map(zone::toInstant));
  }

  /**
   * Parses a time with an offset. Gradescope writes 2026-09-25 17:58:22 -0500, and spreadsheets
   * change the separators.
   */
  public static Optional<OffsetDateTime> parseWithOffset(String text) {
    Matcher time = WITH_OFFSET.matcher(text.strip());
    String iso =
        time.matches()
            ? OFFSET.matcher(time.replaceFirst("$1-$2-$3T$4$5")).replaceFirst("$1:$2")
            : text;
    try {
      return Optional.of(OffsetDateTime.parse(iso));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  /** Parses a local time without an offset. */
  public static Optional<LocalDateTime> parseLocal(String cell, DateOrder order) {
    String text = DateVocabulary.normalize(cell);
    MatchResult clock = CLOCK.matcher(text).results().reduce((_, later) -> later).orElse(null);
    if (clock == null) {
      return Optional.empty();
    }
    String before = text.substring(0, clock.start()).strip();
    Optional<Meridiem> meridiem =
        DateVocabulary.meridiem(before, text.substring(clock.end()).strip());
    Matcher numbers = NUMERIC_DATE.matcher(before);
    Optional<LocalDate> date =
        numbers.matches() ? numericDate(numbers, order) : DateVocabulary.parseDate(before);
    int hour = Integer.parseInt(clock.group(1));
    // Some languages have no AM/PM marker, which makes 9:05 ambiguous.
    boolean looksLike24HourClock = numbers.matches() || clock.group(1).length() == 2;
    if (date.isEmpty()
        || meridiem.isEmpty()
        || (meridiem.get() == Meridiem.NONE && !looksLike24HourClock)) {
      return Optional.empty();
    }
    int hours = meridiem.get().hourOfDay(hour);
    int seconds = clock.group(3) == null ? 0 : Integer.parseInt(clock.group(3));
    try {
      return Optional.of(date.get().atTime(hours, Integer.parseInt(clock.group(2)), seconds));
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }

  private static Optional<LocalDate> numericDate(MatchResult numbers, DateOrder order) {
    int first = Integer.parseInt(numbers.group(1));
    int second = Integer.parseInt(numbers.group(3));
    int last = Integer.parseInt(numbers.group(4));
    // Dates with dots always have the day first.
    boolean startsWithMonth = order == DateOrder.MONTH_FIRST && !numbers.group(2).equals(".");
    try {
      if (numbers.group(1).length() == 4) {
        return Optional.of(LocalDate.of(first, second, last));
      }
      int year = last < 100 ? 2000 + last : last;
      return Optional.of(
          startsWithMonth ? LocalDate.of(year, first, second) : LocalDate.of(year, second, first));
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }
}
