package paxoslab.trace;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Formats the simulator's virtual time, which is in microseconds, for reports, diagrams and pages.
 */
public final class VirtualTime {
  // How far the decimal point moves when microseconds are converted to each unit.
  private static final int MILLI_DIGITS = 3;
  private static final int SECOND_DIGITS = 6;

  /** Times below this are shown in microseconds, since they would round to 0 or 0.1 ms. */
  private static final int MIN_MICROS_FOR_MILLIS = 100;

  private VirtualTime() {}

  /** Rounds a time for use in a sentence: {@code 0 s}, {@code 40 ms}, {@code 28.5 s}. */
  public static String format(long micros) {
    return micros == 0 ? "0 s" : formatRounded(micros, 0, 1);
  }

  static String format(Duration length) {
    return format(TimeUnit.MICROSECONDS.convert(length));
  }

  /** A length of time, rounded as {@link #format(long)} shows it. */
  public static Duration rounded(long micros) {
    long millis = toUnit(micros, MILLI_DIGITS, 0).longValue();
    return Duration.ofMillis(
        millis < 1_000
            ? millis
            : toUnit(micros, SECOND_DIGITS, 1).movePointRight(MILLI_DIGITS).longValue());
  }

  /**
   * Formats a time precisely enough to tell a diagram's events apart: {@code 40 µs}, {@code 2.1
   * ms}.
   */
  public static String formatPrecise(long micros) {
    return 0 < micros && micros < MIN_MICROS_FOR_MILLIS
        ? micros + " µs"
        : formatRounded(micros, 1, 3);
  }

  /**
   * Formats a time without rounding, so that readers can compare it: {@code 0.000042 s}, {@code 4.2
   * s}.
   */
  public static String formatExact(long micros) {
    return toUnit(micros, SECOND_DIGITS, SECOND_DIGITS).toPlainString() + " s";
  }

  /**
   * True if two RPC timeouts have passed since {@code micros}, so that every call made then has
   * ended.
   */
  public static boolean isLongAgo(long micros, long now) {
    return now - micros >= 2 * Header.RPC_TIMEOUT_MICROS;
  }

  private static String formatRounded(long micros, int decimalsOfMillis, int decimalsOfSeconds) {
    BigDecimal millis = toUnit(micros, MILLI_DIGITS, decimalsOfMillis);
    return millis.longValue() < 1_000
        ? millis.toPlainString() + " ms"
        : toUnit(micros, SECOND_DIGITS, decimalsOfSeconds).toPlainString() + " s";
  }

  private static BigDecimal toUnit(long micros, int digitsOfUnit, int decimals) {
    return BigDecimal.valueOf(micros, digitsOfUnit)
        .setScale(decimals, RoundingMode.HALF_UP)
        .stripTrailingZeros();
  }
}
