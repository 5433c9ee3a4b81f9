package paxoslab.cli.explore;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import paxoslab.course.grading.Shard;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The limits on a search's number of runs and on its time. The search ends when it reaches either.
 */
record ExploreBudget(int runs, Duration time) {
  /** Stands for no time limit, because it is longer than any search. */
  static final Duration NO_TIME_LIMIT = Duration.ofDays(365);

  /**
   * Starts the clock, and returns a condition that holds until the time or the shard's share of the
   * runs is used up.
   */
  BooleanSupplier allowsAnotherRun(LongSupplier runsSoFar, Shard shard) {
    BooleanSupplier hasTime = hasTimeLeft();
    int maxRuns = shard.sizeOfShare(runs);
    return () -> runsSoFar.getAsLong() < maxRuns && hasTime.getAsBoolean();
  }

  /** Starts the clock, and returns a condition that holds until the time is used up. */
  BooleanSupplier hasTimeLeft() {
    long startNanos = System.nanoTime();
    return () -> System.nanoTime() - startNanos < time.toNanos();
  }

  /** Reads {@code 5000}, {@code 30s}, {@code 2m} or {@code 1h}. */
  static final class Reader implements ITypeConverter<ExploreBudget> {
    @Override
    public ExploreBudget convert(String text) {
      if (text.matches("[1-9]\\d{0,5}[smh]")) {
        return new ExploreBudget(Integer.MAX_VALUE, Duration.parse("PT" + text));
      } else if (text.matches("[1-9]\\d{0,8}")) {
        return new ExploreBudget(Integer.parseInt(text), NO_TIME_LIMIT);
      }
      throw new TypeConversionException(
          "'%s' is neither a number of runs, such as 5000, nor a time, such as 30s or 2m"
              .formatted(text));
    }
  }
}
