package paxoslab.visualizer.drawing.layout;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Operations;

/**
 * Builds the time axis for one page (screenful) of a replay. It places the events in order, each as
 * far left as possible. Simultaneous events of different nodes may share a position, so a broadcast
 * is no wider than one message. Lengths are in columns.
 */
public final class PageAxis {
  /** The least length of a page, so that a single message isn't stretched over all of it. */
  private static final double MIN_LENGTH = 7;

  private static final double MARGIN = 2;
  private static final double MESSAGE_WIDTH = 2;
  private static final double NUMBER_WIDTH = 3;
  private static final double STEP_GAP = 0.5;
  private static final double WIDE_GAP = 1.5;

  private static final double MIN_OPERATION_WIDTH = 5;

  /** A wait of at least this much virtual time always gets a break in the lanes. */
  private static final long LONG_WAIT_MICROS = 50_000;

  private PageAxis() {}

  /**
   * Places a page's events.
   *
   * @param last the event of the page's step. Later ones are only the ends of messages that stay in
   *     flight, which need little room
   */
  public static Axis layOut(BitSet events, int last, Set<Integer> numbered, Timeline run) {
    double[] positions = new double[run.columnCount()];
    Map<Integer, Double> nextFreeByLane = new HashMap<>();
    Map<Integer, Double> callPositionByLane = new HashMap<>();
    List<Pause> pauses = new ArrayList<>();
    long minPauseMicros = minPauseMicros(events, run);
    double minCallPosition = 0;
    double position = MARGIN;
    int previous = -1;
    for (int index : events.stream().toArray()) {
      int lane = run.lane(index);
      int column = run.column(index);
      TraceEvent event = run.event(index);

      if (previous < 0) {
        // The rest of the run lies out of sight.
        Arrays.fill(positions, 0, column, -MARGIN);
      } else if (column > run.column(previous)) {
        Arrays.fill(positions, run.column(previous), column, position);
        boolean isLater = column > run.column(last);
        long elapsed = run.time(index) - run.time(previous);
        if (elapsed >= minPauseMicros) {
          pauses.add(new Pause(previous, index));
        }
        if (isLater && run.column(previous) > run.column(last)) {
          position += STEP_GAP;

        } else if (elapsed >= minPauseMicros
            || run.lane(previous) < 0
            || (lane < 0 && (elapsed > 0 || run.event(previous) instanceof TraceEvent.Drop))) {
          position += WIDE_GAP;
        } else if (elapsed == 0 && lane != run.lane(previous) && run.isClient(lane)) {
          position += 2 * STEP_GAP; // The clients' messages would lie on top of each other.
        } else if (elapsed > 0 || lane < 0) {
          position += STEP_GAP;
        }
        position =
            Math.max(
                position, nextFreeByLane.getOrDefault(lane, 0.0) + overhang(index, numbered, run));
        if (run.sent(index) >= 0 && events.get(run.sent(index))) {
          position = Math.max(position, positions[run.column(run.sent(index))] + MESSAGE_WIDTH);
        }
      }
      // A client's operation needs room for its bar, and starts clear of the completed ones.
      if (event instanceof TraceEvent.Invoke) {
        position = Math.max(position, minCallPosition);
        callPositionByLane.put(lane, position);
      } else if (Operations.isCallOrResult(event)) {
        position =
            Math.max(position, callPositionByLane.getOrDefault(lane, 0.0) + MIN_OPERATION_WIDTH);
        minCallPosition = position + WIDE_GAP;
      }
      boolean hasWideSymbol =
          Origins.isCrashOrRestart(event)
              || event instanceof TraceEvent.Drop
              || event instanceof TraceEvent.Call;
      // A store's proposals and diamonds have their instance's number after them.
      boolean hasNumber =
          Acceptors.of(run).learns(index)
              || (event instanceof TraceEvent.Call && Acceptors.of(run).instance(index) >= 0);
      nextFreeByLane.merge(
          lane,
          position
              + (hasNumber
                  ? NUMBER_WIDTH + (event instanceof TraceEvent.Call ? MESSAGE_WIDTH : 0)
                  : hasWideSymbol ? MESSAGE_WIDTH : STEP_GAP + overhang(index, numbered, run)),
          Math::max);
      positions[column] = position;
      previous = index;
    }
    double length = Math.max(MIN_LENGTH, position + MARGIN);
    if (previous >= 0) {
      // What is too short to fill the lanes lies in their middle.
      double shift = (length - position - MARGIN) / 2;
      for (int column = run.column(events.nextSetBit(0));
          column <= run.column(previous);
          column++) {
        positions[column] += shift;
      }
    }
    Arrays.fill(
        positions, previous < 0 ? 0 : run.column(previous) + 1, positions.length, length + MARGIN);
    return new Axis(run, positions, length, pauses);
  }

  /**
   * How much wider than a dot a number, a diamond or the end of a dropped message is, on either
   * side.
   */
  private static double overhang(int index, Set<Integer> numbered, Timeline run) {
    return numbered.contains(index)
        ? MESSAGE_WIDTH
        : Acceptors.of(run).learns(index) || run.event(index) instanceof TraceEvent.Drop
            ? STEP_GAP
            : 0;
  }

  /** A shorter wait gets a break if it is far longer than the page's median. */
  private static long minPauseMicros(BitSet events, Timeline run) {
    long[] times = events.stream().mapToLong(run::time).distinct().toArray();
    long[] waits =
        IntStream.range(1, times.length).mapToLong(i -> times[i] - times[i - 1]).sorted().toArray();
    long median = waits.length == 0 ? 0 : waits[(waits.length - 1) / 2];
    return Math.min(
        LONG_WAIT_MICROS, Math.max(Pause.MIN_MICROS, Pause.MIN_RATIO_TO_TYPICAL * median));
  }
}
