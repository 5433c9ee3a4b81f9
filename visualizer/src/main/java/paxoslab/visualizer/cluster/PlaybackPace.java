package paxoslab.visualizer.cluster;

import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * Maps virtual time to screen time and back. Messages take a millisecond and timeouts hundreds, so
 * no single speed shows both. The mapping is piecewise linear, and each piece runs at the lowest
 * speed limit that covers it.
 */
final class PlaybackPace {
  /** Virtual microseconds per screen second while nothing moves. */
  private static final double IDLE_SPEED = 200_000;

  /** The longest that a period without movement lasts, in screen seconds. */
  private static final double MAX_IDLE_SECONDS = 2;

  /** The virtual times at which the speed changes, and the screen second of each. */
  private final double[] micros;

  private final double[] seconds;

  /** A speed limit between two virtual times, in virtual microseconds per screen second. */
  record Limit(double from, double to, double speed) {}

  PlaybackPace(List<Limit> limits) {
    DoubleStream ends =
        limits.stream().flatMapToDouble(limit -> DoubleStream.of(limit.from, limit.to));
    micros = DoubleStream.concat(DoubleStream.of(0), ends).sorted().distinct().toArray();
    double[] speeds = new double[micros.length - 1];
    Arrays.setAll(
        speeds, i -> Math.max(IDLE_SPEED, (micros[i + 1] - micros[i]) / MAX_IDLE_SECONDS));
    for (Limit limit : limits) {
      for (int i = Arrays.binarySearch(micros, limit.from); micros[i] < limit.to; i++) {
        speeds[i] = Math.min(speeds[i], limit.speed);
      }
    }
    seconds = new double[micros.length];
    for (int i = 0; i < speeds.length; i++) {
      seconds[i + 1] = seconds[i] + (micros[i + 1] - micros[i]) / speeds[i];
    }
  }

  double seconds(double virtualMicros) {
    return interpolate(virtualMicros, micros, seconds, 1 / IDLE_SPEED);
  }

  double micros(double screenSeconds) {
    return interpolate(screenSeconds, seconds, micros, IDLE_SPEED);
  }

  private static double interpolate(double x, double[] xs, double[] ys, double slopeAfterLast) {
    int found = Arrays.binarySearch(xs, x);
    if (found >= 0) {
      return ys[found];
    }
    int i = -found - 2;
    if (i < 0) {
      return 0;
    }
    double slope = i + 1 < xs.length ? (ys[i + 1] - ys[i]) / (xs[i + 1] - xs[i]) : slopeAfterLast;
    return ys[i] + (x - xs[i]) * slope;
  }
}
