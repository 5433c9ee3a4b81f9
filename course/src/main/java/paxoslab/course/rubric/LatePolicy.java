package paxoslab.course.rubric;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Student;

/**
 * The penalty for a late submission.
 *
 * @param freeDays late days that cost nothing, unless the student has their own number
 * @param percentPerDay the percentage of the earned points that each further day costs, 0 to 100
 * @param maxDays a submission that is more days late, including free days, earns nothing
 * @param graceMinutes minutes after the due date that don't count as late
 * @param zone the zone whose clocks may change on a late day
 * @param ambiguities a message with location and remedy for each rubric field that leaves the
 *     policy or the due date ambiguous
 */
public record LatePolicy(
    int freeDays,
    BigDecimal percentPerDay,
    int maxDays,
    int graceMinutes,
    ZoneId zone,
    List<String> ambiguities) {
  /** Lateness costs nothing. */
  public static final LatePolicy NONE =
      new LatePolicy(0, BigDecimal.ZERO, Integer.MAX_VALUE, 0, ZoneOffset.UTC, List.of());

  private static final long DAY_SECONDS = 24 * 60 * 60;
  private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

  public LatePolicy {
    percentPerDay = percentPerDay.stripTrailingZeros();
  }

  public LatePolicy inZone(ZoneId other) {
    return new LatePolicy(freeDays, percentPerDay, maxDays, graceMinutes, other, ambiguities);
  }

  /** True if lateness can cost points. */
  public boolean hasPenalty() {
    return percentPerDay.signum() > 0 || maxDays < NONE.maxDays;
  }

  /** Describes the policy for students; empty if lateness costs nothing. */
  public String describe() {
    List<String> terms = new ArrayList<>();
    if (freeDays > 0) {
      terms.add(freeDays == 1 ? "one day costs nothing" : freeDays + " days cost nothing");
    }
    if (percentPerDay.signum() > 0) {
      terms.add(
          "each%s day costs %s %%"
              .formatted(freeDays > 0 ? " further" : "", percentPerDay.toPlainString()));
    }
    if (maxDays < NONE.maxDays) {
      String days = maxDays == 1 ? "one day" : maxDays + " days";
      terms.add("work that is more than " + days + " late earns nothing");
    }
    return terms.isEmpty() ? "" : "Late work: " + String.join("; ", terms) + ".";
  }

  /** The days late, rounded up; 0 if either time is unknown. */
  public int daysLate(@Nullable Instant submitted, @Nullable Instant due) {
    if (submitted == null || due == null) {
      return 0;
    }
    long seconds = Duration.between(due, submitted).toSeconds();
    if (seconds <= graceMinutes * 60L) {
      return 0;
    }
    int days = (int) ((seconds + DAY_SECONDS - 1) / DAY_SECONDS);
    return Duration.between(endOfDay(due, days - 1), submitted).toSeconds() > 0 ? days : days - 1;
  }

  /**
   * The end of a late day. If the clocks have changed, it is the deadline's time of day, or a
   * multiple of 24 hours, whichever is later.
   */
  private Instant endOfDay(Instant due, long day) {
    return Collections.max(
        List.of(due.plusSeconds(day * DAY_SECONDS), due.atZone(zone).plusDays(day).toInstant()));
  }

  public int freeDaysOf(Student student) {
    return Objects.requireNonNullElse(student.lateDays(), freeDays);
  }

  /**
   * The last moment at which a submission can earn points. With no penalty and no limit, that is
   * the end of the free days.
   */
  Instant closingTime(Instant due, int studentFreeDays) {
    int lastEarningDay;
    if (percentPerDay.signum() > 0) {
      int daysToZero = HUNDRED.divide(percentPerDay, 0, RoundingMode.CEILING).intValueExact();
      lastEarningDay = studentFreeDays + daysToZero - 1;
    } else {
      lastEarningDay = maxDays == NONE.maxDays ? studentFreeDays : maxDays;
    }
    long days = Math.min(maxDays, lastEarningDay);
    return Collections.max(List.of(endOfDay(due, days), due.plusSeconds(graceMinutes * 60L)));
  }

  /** True if a submission is so late that it earns nothing. */
  public boolean isTooLate(Instant submitted, Instant due, int studentFreeDays) {
    return hasPenalty()
        && pointsAfterPenalty(Integer.MAX_VALUE, daysLate(submitted, due), studentFreeDays).signum()
            == 0;
  }

  /** The points that remain after the penalty, with at most two decimals. */
  public BigDecimal pointsAfterPenalty(int earned, int daysLate, int studentFreeDays) {
    if (daysLate > maxDays) {
      return BigDecimal.ZERO;
    }
    BigDecimal percent = HUNDRED.subtract(percentLost(Math.max(0, daysLate - studentFreeDays)));
    return percent
        .multiply(BigDecimal.valueOf(earned))
        .divide(HUNDRED, 2, RoundingMode.HALF_UP)
        .stripTrailingZeros();
  }

  /** The percentage that so many days beyond the free ones cost. */
  public BigDecimal percentLost(int days) {
    return percentPerDay.multiply(BigDecimal.valueOf(days)).min(HUNDRED).stripTrailingZeros();
  }

  /** Parses a number from 0 to 100 with at most six decimals; empty for any other text. */
  static Optional<BigDecimal> parsePercent(String text) {
    try {
      return Optional.of(new BigDecimal(text))
          .filter(percent -> percent.signum() >= 0 && percent.compareTo(HUNDRED) <= 0)
          .filter(percent -> percent.stripTrailingZeros().scale() <= 6);
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }
}
