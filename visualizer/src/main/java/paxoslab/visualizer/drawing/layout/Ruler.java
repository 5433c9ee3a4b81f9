package paxoslab.visualizer.drawing.layout;

import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.playback.Timeline;

/**
 * The row of times below the lanes. A time is written at its first event, or not at all, and has
 * the same digits as in the headline.
 *
 * @param row the row's place, whose top touches the lanes
 */
public record Ruler(Sketch sketch, Timeline run, Box row, IntToDoubleFunction eventX) {

  /**
   * Writes the times of some events. That of the event {@code current} takes precedence.
   *
   * @param marked the events that have marks of their own, of which no tick may suggest a wrong
   *     time
   */
  public void draw(int[] events, int[] marked, int current) {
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
          || (i > 0 && text(index).equals(text(events[i - 1])))) {
        continue;
      }
      double left = left(index, font);
      double right = left + sketch.width(text(index), font);
      boolean crowdsFavoured = index < favoured && right + spacing > left(favoured, font);
      if (left >= free - spacing
          && !crowdsFavoured
          && (index == favoured || !misdates(index, right, marked))) {
        Point top = new Point(eventX.applyAsDouble(index), row.y() + sketch.px(2));
        sketch.line(top, top.plus(0, sketch.px(5)), 1, sketch.theme().muted());
        sketch.words(left, row.y() + sketch.px(22), text(index), font, sketch.theme().muted());
        free = right + spacing + sketch.px(10);
      }
    }
  }

  /**
   * True if an event's tick would also seem to be that of a send at another time, or its text would
   * lie below a much later event.
   */
  private boolean misdates(int index, double textEnd, int[] events) {
    double tick = eventX.applyAsDouble(index);
    return IntStream.of(events)
        .anyMatch(other -> {
          double x = eventX.applyAsDouble(other);
          return Math.abs(run.time(other) - run.time(index)) >= Pause.MIN_MICROS
              ? x > tick - sketch.px(10) && x < textEnd
              : run.event(other) instanceof TraceEvent.Send
                  && Math.abs(x - tick) < sketch.px(4)
                  && !text(other).equals(text(index));
        });
  }

  private double left(int index, Font font) {
    return Math.min(
        eventX.applyAsDouble(index) - sketch.px(10), row.right() - sketch.width(text(index), font));
  }

  private String text(int index) {
    return VirtualTime.formatPrecise(run.time(index));
  }
}
