package paxoslab.course.grading;

import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Estimates the time left in a grading round from the submissions tested so far. It ignores
 * rejected submissions, which take a second, and those that have only just started.
 */
public final class TimeLeft {
  /** A running submission counts towards the estimate once this fraction of it is done. */
  private static final double MIN_PROGRESS = 0.3;

  private TimeLeft() {}

  /**
   * A submission that is being graded.
   *
   * @param done the fraction finished, from 0 to 1
   */
  public record Running(Duration elapsed, double done) {}

  /**
   * Estimates the time left; empty until there is enough data.
   *
   * @param finished the durations of the finished submissions whose tests ran
   * @param waiting the number of submissions not yet started
   * @param jobs the number graded in parallel
   */
  public static Optional<Duration> estimate(
      Collection<Duration> finished, Collection<Running> running, int waiting, int jobs) {
    Collection<Running> farEnough =
        running.stream().filter(submission -> submission.done() >= MIN_PROGRESS).toList();
    double submissionsMeasured =
        finished.size() + farEnough.stream().mapToDouble(Running::done).sum();
    if (submissionsMeasured == 0) {
      return Optional.empty();
    }
    long millis =
        Stream.concat(finished.stream(), farEnough.stream().map(Running::elapsed))
            .mapToLong(Duration::toMillis)
            .sum();
    double meanSeconds = millis / 1000.0 / submissionsMeasured;
    double[] remainingSeconds =
        running.stream().mapToDouble(submission -> meanSeconds * (1 - submission.done())).toArray();
    double totalSeconds = waiting * meanSeconds + DoubleStream.of(remainingSeconds).sum();
    double longest = DoubleStream.of(remainingSeconds).max().orElse(0);
    return Optional.of(Duration.ofSeconds(Math.round(Math.max(totalSeconds / jobs, longest))));
  }
}
