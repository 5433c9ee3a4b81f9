package paxoslab.course;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The course's time zone. Learning platforms write times without one. Where the rubric names no
 * zone either, a time has the offset of the due date that is nearest to it, so that every machine
 * reads it alike.
 *
 * @param named the zone in the rubric; null if there is none
 * @param dueDates all due dates of the course, as the rubric writes them
 */
public record CourseZone(@Nullable ZoneId named, List<OffsetDateTime> dueDates) {
  /** That of this machine, for a course without dates. */
  public static final CourseZone HERE = new CourseZone(null, List.of());

  private static final DateTimeFormatter TEXT =
      DateTimeFormatter.ofPattern("EEEE d MMMM yyyy, HH:mm", Locale.ENGLISH);

  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.ENGLISH);

  /** How times are read, for the staff; empty if the rubric says it. */
  public String notice() {
    if (named != null) {
      return "";
    }
    return dueDates.isEmpty()
        ? "times without a zone are read in this machine's, " + ZoneId.systemDefault()
        : "times without a zone have the offset of the nearest due date;"
            + " course.json can name your \"zone\": \"Europe/Berlin\"";
  }

  /** True for one of the course's due dates, to the minute, as platforms write no seconds. */
  public boolean isDueDate(Instant moment) {
    return dueDates.stream()
        .anyMatch(due -> due.toInstant().truncatedTo(ChronoUnit.MINUTES).equals(moment));
  }

  /** The moment at which the course's clocks show this time. */
  public Instant moment(LocalDateTime time) {
    return time.atZone(zone(due -> Duration.between(due.toLocalDateTime(), time).abs()))
        .toInstant();
  }

  /** The time for people, such as {@code Thursday 8 October 2026, 23:59 (UTC+02:00)}. */
  public String text(Instant moment) {
    OffsetDateTime time = at(moment);
    String name = time.getOffset().equals(ZoneOffset.UTC) ? "" : time.getOffset().getId();
    return TEXT.format(time) + " (UTC" + name + ")";
  }

  /** The same for a due date as a valid rubric writes it. */
  public String text(String due) {
    return text(DateColumn.withOffset(due).orElseThrow().toInstant());
  }

  /** The day for people, such as {@code 8 October 2026}. */
  public String day(Instant moment) {
    return DAY.format(at(moment));
  }

  /** The time that the course's clocks show at a moment. */
  public OffsetDateTime at(Instant moment) {
    return moment
        .atZone(zone(due -> Duration.between(due.toInstant(), moment).abs()))
        .toOffsetDateTime();
  }

  private ZoneId zone(Function<OffsetDateTime, Duration> distance) {
    return Optional.ofNullable(named)
        .or(
            () ->
                dueDates.stream()
                    .min(Comparator.comparing(distance))
                    .map(OffsetDateTime::getOffset))
        .orElseGet(ZoneId::systemDefault);
  }
}
