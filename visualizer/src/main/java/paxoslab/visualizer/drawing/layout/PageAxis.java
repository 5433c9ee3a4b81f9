package paxoslab.visualizer.drawing.layout;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Operations;

/**
 * Places the events of a page of steps in their order, as far left as possible. Simultaneous events
 * of different nodes may share a place, so a broadcast is no wider than one message. Lengths are in
 * columns.
 */
public final class PageAxis {
  /** The least length of a page, so that a few steps aren't stretched over all of it. */
  private static final double LENGTH = 7;

  private static final double MARGIN = 2;
  private static final double FLIGHT = 2;
  private static final double SAME_LANE = 0.5;
  private static final double WAIT = 1.5;
  private static final double OPERATION = 5;

  /** In virtual microseconds. A longer wait gets a break in the lanes. */
  private static final long MIN_PAUSE = 50_000;

  private PageAxis() {}

  public static Axis of(BitSet events, Timeline run) {
    double[] places = new double[run.columnCount()];
    Map<Integer, Double> free = new HashMap<>();
    Map<Integer, Double> called = new HashMap<>();
    List<Pause> pauses = new ArrayList<>();
    double afterReturn = 0;
    double end = MARGIN;
    int before = -1;
    for (int index : events.stream().toArray()) {
      int lane = run.lane(index);
      int column = run.column(index);
      TraceEvent event = run.event(index);
      if (before < 0) {
        // The rest of the run lies out of sight.
        Arrays.fill(places, 0, column, -MARGIN);
      } else if (column > run.column(before)) {
        Arrays.fill(places, run.column(before), column, end);
        long elapsed = run.time(index) - run.time(before);
        if (elapsed >= MIN_PAUSE) {
          pauses.add(new Pause(before, index));
        }
        if (elapsed >= MIN_PAUSE || lane < 0 || run.lane(before) < 0) {
          end += WAIT;
        } else if (elapsed > 0) {
          end += SAME_LANE;
        }
        end = Math.max(end, free.getOrDefault(lane, 0.0));
        if (run.sent(index) >= 0) {
          end = Math.max(end, places[run.column(run.sent(index))] + FLIGHT);
        }
      }
      if (event instanceof TraceEvent.Call call && call.isStores()) {
        end = Math.max(end, afterReturn);
        called.put(lane, end);
      } else if (Operations.isAskedOrDone(event)) {
        end = Math.max(end, called.getOrDefault(lane, 0.0) + OPERATION);
        afterReturn = end + WAIT;
      }
      boolean wide =
          Origins.isCrash(event)
              || event instanceof TraceEvent.Drop
              || event instanceof TraceEvent.Call;
      free.merge(lane, end + (wide ? FLIGHT : SAME_LANE), Math::max);
      places[column] = end;
      before = index;
    }
    double length = Math.max(LENGTH, end + MARGIN);
    Arrays.fill(places, before < 0 ? 0 : run.column(before) + 1, places.length, length + MARGIN);
    return new Axis(run, places, length, pauses);
  }
}
