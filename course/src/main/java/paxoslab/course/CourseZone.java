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
import paxoslab.os.RegionalSettings;

/**
 * The course's time zone, used for the zoneless times that learning platforms write. If the rubric
 * names no zone, such a time is stored as it was written and holds its grade, and pages show times
 * with the offset of the nearest due date.
 *
 * @param zoneId the zone in the rubric, or null
 * @param dueDates all of the course's due dates, with the offsets that the rubric gives them
 */
public record CourseZone(@Nullable ZoneId zoneId, List<OffsetDateTime> dueDates) {
  /** This machine's zone, for a course without dates. */
  public static final CourseZone MACHINE_DEFAULT = new CourseZone(null, List.of());

  private static final DateTimeFormatter DATE_AND_TIME =
      DateTimeFormatter.ofPattern("EEEE d MMMM yyyy, HH:mm", Locale.ENGLISH);

  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.ENGLISH);

  /** True for one of the course's due dates. Ignores their seconds, because platforms omit them. */
  public boolean isDueDate(Instant moment) {
    return dueDates.stream()
        .anyMatch(due -> due.toInstant().truncatedTo(ChronoUnit.MINUTES).equals(moment));
  }

  /** Says what to write instead of a deadline whose offset the zone doesn't have at that time. */
  public Optional<String> describeContradiction(OffsetDateTime due) {
    if (zoneId == null || zoneId.getRules().isValidOffset(due.toLocalDateTime(), due.getOffset())) {
      return Optional.empty();
    }
    return Optional.of(
        "that offset contradicts the zone %s; write %s for that time of day, or %s for that moment"
            .formatted(
                zoneId, due.toLocalDateTime(), due.atZoneSameInstant(zoneId).toLocalDateTime()));
  }

  /** Converts a local time in the course's zone to an instant. */
  public Instant toInstant(LocalDateTime time) {
    return time.atZone(zone(due -> Duration.between(due.toLocalDateTime(), time).abs()))
        .toInstant();
  }

  /**
   * Formats a time, such as {@code Thursday 8 October 2026, 23:59 (Europe/Berlin)}. Without a named
   * zone, it ends in an offset, such as {@code (UTC+02:00)}.
   */
  public String format(Instant moment) {
    OffsetDateTime time = toLocalTime(moment);
    String offset = time.getOffset().equals(ZoneOffset.UTC) ? "" : time.getOffset().getId();
    return "%s (%s)"
        .formatted(DATE_AND_TIME.format(time), zoneId == null ? "UTC" + offset : zoneId);
  }

  /** Formats a day, such as {@code 8 October 2026}. */
  public String formatDay(Instant moment) {
    return DAY.format(toLocalTime(moment));
  }

  /** Converts an instant to the course's local time. */
  public OffsetDateTime toLocalTime(Instant moment) {
    return moment
        .atZone(zone(due -> Duration.between(due.toInstant(), moment).abs()))
        .toOffsetDateTime();
  }

  private ZoneId zone(Function<OffsetDateTime, Duration> distance) {
    return Optional.ofNullable(zoneId)
        .or(() ->
            dueDates.stream().min(Comparator.comparing(distance)).map(OffsetDateTime::getOffset))
        .orElse(RegionalSettings.USER_ZONE);
  }
}
