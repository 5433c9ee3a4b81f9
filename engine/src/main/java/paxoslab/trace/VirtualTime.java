package paxoslab.trace;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Formats the simulator's microseconds for reports, diagrams and pages. */
public final class VirtualTime {
  private static final int MILLI_DIGITS = 3;
  private static final int SECOND_DIGITS = 6;

  /** Times below this are shown in microseconds, since they would round to 0 or 0.1 ms. */
  private static final int SHOWN_IN_MICROS = 100;

  private VirtualTime() {}

  /** Rounded for a sentence: {@code 0 s}, {@code 40 ms}, {@code 28.5 s}. */
  public static String of(long micros) {
    return micros == 0 ? "0 s" : rounded(micros, 0, 1);
  }

  /** Precise enough to tell the events of a diagram apart: {@code 40 µs}, {@code 2.1 ms}. */
  public static String precise(long micros) {
    return 0 < micros && micros < SHOWN_IN_MICROS ? micros + " µs" : rounded(micros, 1, 3);
  }

  /** Not rounded, for times that the reader compares: {@code 0.000042 s}, {@code 4.2 s}. */
  public static String exact(long micros) {
    return number(micros, SECOND_DIGITS, SECOND_DIGITS).toPlainString() + " s";
  }

  /** True if every call made at that time has ended by now, and can have no further effect. */
  public static boolean isLongAgo(long micros, long now) {
    return now - micros >= 2 * Header.RPC_TIMEOUT_MICROS;
  }

  private static String rounded(long micros, int decimalsOfMillis, int decimalsOfSeconds) {
    BigDecimal millis = number(micros, MILLI_DIGITS, decimalsOfMillis);
    return millis.longValue() < 1_000
        ? millis.toPlainString() + " ms"
        : number(micros, SECOND_DIGITS, decimalsOfSeconds).toPlainString() + " s";
  }

  private static BigDecimal number(long micros, int digitsOfUnit, int decimals) {
    return BigDecimal.valueOf(micros, digitsOfUnit)
        .setScale(decimals, RoundingMode.HALF_UP)
        .stripTrailingZeros();
  }
}
