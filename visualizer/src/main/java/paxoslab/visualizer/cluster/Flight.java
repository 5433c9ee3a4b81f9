package paxoslab.visualizer.cluster;

import java.util.List;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;

/**
 * The animation of one message across the ring. Times are virtual microseconds.
 *
 * @param end when it arrives or is lost; infinite if the run ends first
 * @param crossingMicros the time that it would need to reach its receiver without pausing
 * @param routine true for a heartbeat or the like, which is drawn smaller and moves faster
 */
public record Flight(
    Arrow arrow, double start, double end, double crossingMicros, boolean routine) {
  /** A message that takes this many times the usual latency waits halfway, instead of crawling. */
  private static final double MAX_LATENCY_FACTOR = 20;

  private static final double HALF = 0.5;

  static Flight of(Arrow arrow, Timeline run, double usualLatency, boolean routine) {
    double start = run.time(arrow.start());
    double end = arrow.end() < 0 ? Double.POSITIVE_INFINITY : run.time(arrow.end());
    if (arrow.isLost()) {
      // A message that is lost as it is sent still flies halfway, so that it can be seen.
      double lostAt = end == start ? start + HALF * usualLatency : end;
      return new Flight(arrow, start, lostAt, usualLatency, routine);
    } else if (end - start > MAX_LATENCY_FACTOR * usualLatency) {
      return new Flight(arrow, start, end, usualLatency, routine);
    }
    double latency = Math.max(1, end - start);
    return new Flight(arrow, start, start + latency, latency, routine);
  }

  /** A motionless trail for a message that has already arrived or been lost. */
  static Flight past(Arrow arrow) {
    return new Flight(arrow, 0, 0, 0, false);
  }

  /** The flight of an arrow among those on the screen, or else its trail. */
  static Flight find(Arrow arrow, List<Flight> flights) {
    return flights.stream()
        .filter(flight -> flight.arrow.equals(arrow))
        .findAny()
        .orElse(past(arrow));
  }

  boolean isPast() {
    return crossingMicros == 0;
  }

  Flight withRoutine(boolean isRoutine) {
    return new Flight(arrow, start, end, crossingMicros, isRoutine);
  }

  /** True if the message ends in a cross, because it is dropped or nobody receives it. */
  boolean endsUnreceived() {
    return arrow.end() >= 0 && !arrow.isHeard();
  }

  /** True if the message pauses halfway. */
  boolean pausesHalfway() {
    return end - start > crossingMicros;
  }

  /**
   * True while it pauses halfway. A message that is in flight when the run ends counts only once it
   * is overdue.
   */
  boolean isWaiting(double now) {
    boolean isKnownToBeLate = Double.isFinite(end) || now - start > crossingMicros;
    return isKnownToBeLate && pausesHalfway() && progress(now) == HALF && now < end;
  }

  /** The time at which it leaves the screen; a cross stays for a moment. */
  double disappearsAt() {
    return endsUnreceived() ? end + HALF * crossingMicros : end;
  }

  /** The time at which it is halfway, where its label is easiest to read. */
  double halfwayAt() {
    return Math.min(end, start + HALF * crossingMicros);
  }

  /** The fraction of its path that the message has covered, from 0 to 1. */
  double progress(double now) {
    if (isPast()) {
      return arrow.isLost() ? HALF : 1;
    }
    double time = Math.min(now, end);
    double covered = (time - start) / crossingMicros;
    if (!pausesHalfway()) {
      return covered;
    }
    double arriving = arrow.isLost() ? 0 : 1 - (end - time) / crossingMicros;
    return Math.max(Math.min(covered, HALF), arriving);
  }

  /** True if it can still be dropped or delayed. */
  public boolean isInFlight(PlaybackMoment now) {
    return arrow.isUnderWay(now.index());
  }
}
