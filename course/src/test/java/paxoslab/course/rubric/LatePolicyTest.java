package paxoslab.course.rubric;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.course.DateNotes;
import paxoslab.course.Student;

class LatePolicyTest {
  private static final Instant DUE = Instant.parse("2026-10-01T21:59:00Z");

  private final LatePolicy policy = policy(1, 10, 5, 15);

  private static LatePolicy policy(int freeDays, int percent, int maxDays, int graceMinutes) {
    return new LatePolicy(
        freeDays, BigDecimal.valueOf(percent), maxDays, graceMinutes, ZoneOffset.UTC, List.of());
  }

  @Test
  void partOfADayCountsAsAWholeLateDay() {
    assertThat(policy.daysLate(DUE, DUE)).isZero();
    assertThat(policy.daysLate(DUE.plusSeconds(15 * 60), DUE)).isZero();
    assertThat(policy.daysLate(DUE.plusSeconds(15 * 60 + 1), DUE)).isEqualTo(1);
    assertThat(policy.daysLate(DUE.plusSeconds(86_400), DUE)).isEqualTo(1);
    assertThat(policy.daysLate(DUE.plusSeconds(86_401), DUE)).isEqualTo(2);
  }

  @Test
  void changeOfClocksCostsNoDay() {
    LatePolicy local = policy.inZone(ZoneId.of("America/New_York"));
    Instant autumn = Instant.parse("2026-10-31T23:59:00-04:00");
    assertThat(local.daysLate(Instant.parse("2026-11-01T23:59:00-05:00"), autumn)).isEqualTo(1);
    assertThat(local.daysLate(Instant.parse("2026-11-01T23:59:01-05:00"), autumn)).isEqualTo(2);
    assertThat(local.daysLate(Instant.parse("2026-11-03T23:30:00-05:00"), autumn)).isEqualTo(3);
    assertThat(local.closingTime(autumn, 0)).isEqualTo("2026-11-06T04:59:00Z");

    Instant spring = Instant.parse("2026-03-07T23:59:00-05:00");
    assertThat(local.daysLate(spring.plusSeconds(86_400), spring)).isEqualTo(1);
    assertThat(local.daysLate(spring.plusSeconds(86_401), spring)).isEqualTo(2);
  }

  @Test
  void submissionWithoutATimeIsNotLate() {
    assertThat(policy.daysLate(null, DUE)).isZero();
    assertThat(policy.daysLate(DUE, null)).isZero();
  }

  @Test
  void eachDayBeyondTheFreeDaysCostsItsPercentage() {
    assertThat(policy.pointsAfterPenalty(655, 1, 1)).isEqualByComparingTo("655");
    assertThat(policy.pointsAfterPenalty(655, 2, 1)).isEqualByComparingTo("589.5");
    assertThat(policy.pointsAfterPenalty(655, 2, 0)).isEqualByComparingTo("524");
    assertThat(policy.pointsAfterPenalty(655, 5, 1)).isEqualByComparingTo("393");
  }

  @Test
  void submissionBeyondTheMaximumDaysEarnsNothing() {
    assertThat(policy.pointsAfterPenalty(655, 6, 1)).isZero();
  }

  @Test
  void latenessCostsNothingWithoutAPolicy() {
    assertThat(LatePolicy.NONE.pointsAfterPenalty(7, 100, 0)).isEqualByComparingTo("7");
  }

  @Test
  void closesAfterTheLastDayThatEarnsSomething() {
    assertThat(policy.closingTime(DUE, 1)).as("mostDays").isEqualTo(DUE.plus(Duration.ofDays(5)));
    assertThat(policy(0, 25, 99, 0).closingTime(DUE, 1))
        .as("the fourth that isn't free takes the rest")
        .isEqualTo(DUE.plus(Duration.ofDays(4)));
    assertThat(policy(0, 0, 3, 0).closingTime(DUE, 0)).isEqualTo(DUE.plus(Duration.ofDays(3)));
    assertThat(policy(0, 100, 9, 15).closingTime(DUE, 0)).isEqualTo(DUE.plusSeconds(15 * 60));
    assertThat(LatePolicy.NONE.closingTime(DUE, 0)).isEqualTo(DUE);
  }

  @Test
  void aPenaltyNeverTakesMoreThanWasEarned() {
    assertThat(policy(0, 40, 99, 0).pointsAfterPenalty(655, 3, 0)).isZero();
  }

  @Test
  void eitherAPercentageOrALimitMakesLatenessCost() {
    assertThat(policy(0, 1, Integer.MAX_VALUE, 0).hasPenalty()).isTrue();
    assertThat(policy(0, 0, 3, 0).hasPenalty()).isTrue();
    assertThat(policy(2, 0, Integer.MAX_VALUE, 15).hasPenalty()).isFalse();
  }

  @Test
  void aStudentsOwnFreeDaysReplaceTheCourses() {
    assertThat(policy.freeDaysOf(Student.of("ada"))).isEqualTo(1);
    assertThat(policy.freeDaysOf(withFreeDays(3))).isEqualTo(3);
    assertThat(policy.freeDaysOf(withFreeDays(0))).isZero();
  }

  private static Student withFreeDays(int days) {
    return Student.undated("ada", "Ada", "", "", "", "", "")
        .withDetails(null, null, days, "", DateNotes.NONE);
  }

  @Test
  void theDescriptionHasOnlyTheTermsThatApply() {
    assertThat(policy(2, 10, 5, 0).describe())
        .containsSubsequence("2 days", "further", "10 %", "5 days");
    assertThat(policy(0, 10, Integer.MAX_VALUE, 0).describe())
        .contains("10 %")
        .doesNotContain("further", "days");
    assertThat(policy(0, 0, 5, 0).describe()).contains("5 days").doesNotContain("%");
    assertThat(LatePolicy.NONE.describe()).isEmpty();
  }
}
