package paxoslab.course.grading;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimeLeftTest {
  private static Duration seconds(long seconds) {
    return Duration.ofSeconds(seconds);
  }

  @Test
  void thereIsNoEstimateWithoutData() {
    assertThat(TimeLeft.estimate(List.of(), List.of(), 10, 2)).isEmpty();
    assertThat(TimeLeft.estimate(List.of(), List.of(new TimeLeft.Running(seconds(1), 0)), 10, 2))
        .isEmpty();
  }

  @Test
  void waitingSubmissionsAreDividedAmongTheWorkers() {
    assertThat(TimeLeft.estimate(List.of(seconds(10), seconds(20)), List.of(), 8, 2))
        .contains(seconds(60));
  }

  @Test
  void runningSubmissionCountsByItsFinishedFraction() {
    List<TimeLeft.Running> running = List.of(new TimeLeft.Running(seconds(5), 0.5));

    assertThat(TimeLeft.estimate(List.of(), running, 0, 1)).contains(seconds(5));
    assertThat(TimeLeft.estimate(List.of(), running, 3, 1)).contains(seconds(35));
  }

  /** It may have waited for a compiler, or be slow only at first. */
  @Test
  void submissionThatHasJustStartedIsNotUsedForTheEstimate() {
    TimeLeft.Running begun = new TimeLeft.Running(seconds(9), 0.01);

    assertThat(TimeLeft.estimate(List.of(), List.of(begun), 30, 1)).isEmpty();
    assertThat(TimeLeft.estimate(List.of(seconds(10)), List.of(begun), 9, 1))
        .contains(seconds(100));
  }

  @Test
  void estimateIsAtLeastTheTimeLeftForTheSlowestRunningSubmission() {
    List<TimeLeft.Running> running = List.of(new TimeLeft.Running(seconds(0), 0));

    assertThat(TimeLeft.estimate(List.of(seconds(10)), running, 0, 8)).contains(seconds(10));
  }
}
