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
   * @param took the durations of the finished submissions whose tests ran
   * @param waiting the number of submissions not yet started
   * @param jobs the number graded in parallel
   */
  public static Optional<Duration> of(
      Collection<Duration> took, Collection<Running> running, int waiting, int jobs) {
    Collection<Running> farEnough =
        running.stream().filter(each -> each.done() >= MIN_PROGRESS).toList();
    double known = took.size() + farEnough.stream().mapToDouble(Running::done).sum();
    if (known == 0) {
      return Optional.empty();
    }
    long millis =
        Stream.concat(took.stream(), farEnough.stream().map(Running::elapsed))
            .mapToLong(Duration::toMillis)
            .sum();
    double mean = millis / 1000.0 / known;
    double[] rests = running.stream().mapToDouble(each -> mean * (1 - each.done())).toArray();
    double work = waiting * mean + DoubleStream.of(rests).sum();
    double longest = DoubleStream.of(rests).max().orElse(0);
    return Optional.of(Duration.ofSeconds(Math.round(Math.max(work / jobs, longest))));
  }
}
