package paxoslab.visualizer.drawing.layout;

import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.playback.Timeline;

/**
 * The row of times below the lanes. A time is written at its first event, or not at all.
 *
 * @param row the row's place, whose top touches the lanes
 * @param isCoarse true if the diagram spans so long that the last digits of its times are noise
 */
public record Ruler(
    Sketch sketch, Timeline run, Box row, IntToDoubleFunction eventX, boolean isCoarse) {

  private static final long MILLISECOND = 1_000;
  private static final long SECOND = 1_000_000;

  /** True if at least ten rounded times lie between two times, in microseconds. */
  public static boolean spansLong(long first, long last) {
    return last - first >= 10 * roundingUnit(last);
  }

  private static long roundingUnit(long micros) {
    return micros < SECOND ? MILLISECOND : SECOND / 10;
  }

  /** Writes the times of some events. That of the event {@code current} takes precedence. */
  public void draw(int[] events, int current) {
    Font font = sketch.font(14, /* bold= */ false);
    double spacing = sketch.px(24);
    int favoured =
        IntStream.of(events)
            .filter(index -> current >= 0 && text(index).equals(text(current)))
            .findFirst()
            .orElse(-1);
    double free = -Double.MAX_VALUE;
    for (int i = 0; i < events.length; i++) {
      int index = events[i];
      if (eventX.applyAsDouble(index) < free
          || (i > 0 && time(index) == time(events[i - 1]))
          || (i > 0 && text(index).equals(text(events[i - 1])))) {
        continue;
      }
      double left = left(index, font);
      double right = left + sketch.width(text(index), font);
      boolean crowdsFavoured = index < favoured && right + spacing > left(favoured, font);
      if (left >= free - spacing
          && !crowdsFavoured
          && (index == favoured || !misdates(index, events))) {
        Point top = new Point(eventX.applyAsDouble(index), row.y() + sketch.px(2));
        sketch.line(top, top.plus(0, sketch.px(5)), 1, sketch.theme().muted());
        sketch.words(left, row.y() + sketch.px(22), text(index), font, sketch.theme().muted());
        free = right + spacing + sketch.px(10);
      }
    }
  }

  /** True if an event's tick would also seem to be that of a much later event. */
  private boolean misdates(int index, int[] events) {
    double limit = eventX.applyAsDouble(index) + sketch.px(10);
    return IntStream.of(events)
        .anyMatch(
            later ->
                run.time(later) - run.time(index) >= Pause.MIN_MICROS
                    && eventX.applyAsDouble(later) < limit);
  }

  private double left(int index, Font font) {
    return Math.min(
        eventX.applyAsDouble(index) - sketch.px(10), row.right() - sketch.width(text(index), font));
  }

  private long time(int index) {
    long unit = isCoarse ? roundingUnit(run.time(index)) : 1;
    return (run.time(index) + unit / 2) / unit * unit;
  }

  private String text(int index) {
    return VirtualTime.formatPrecise(time(index));
  }
}
