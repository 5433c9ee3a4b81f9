package paxoslab.visualizer.view;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import paxoslab.visualizer.drawing.DiagramLayout;
import paxoslab.visualizer.drawing.Route;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Memo;
import paxoslab.visualizer.drawing.canvas.Palette;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.view.widgets.CanvasPainter;

/**
 * Animates a space-time diagram between two slides, as a sequence of beats. In one beat, a group of
 * concurrent messages moves along its arrows. Each shows its label, even if that has no room in the
 * finished diagram.
 */
final class DiagramTransition implements Transition {
  private static final double BEAT = 1.0;

  /** In seconds. A beat without messages is shorter, because there is nothing to read. */
  private static final double QUIET_BEAT = 0.4;

  /** In seconds. A longer animation is sped up, so that the class doesn't wait. */
  private static final double LONGEST = 16;

  /** The fraction of a beat in which messages move. They then rest at their ends. */
  private static final double MOVING = 0.8;

  private final Timeline run;
  private final BiFunction<DrawingOptions, Integer, DiagramLayout> slides;
  private final int to;
  private final List<Beat> beats = new ArrayList<>();
  private final Memo<List<Object>, DiagramLayout> layouts = new Memo<>();

  /** Messages that move together, drawn over the diagram at the event with this index. */
  private record Beat(int index, List<Arrow> arrows) {}

  /**
   * Plans the animation between two events.
   *
   * @param kept the indexes of the events that the lecture draws
   * @param slides lays out the slide at an event
   */
  DiagramTransition(
      Timeline run,
      int from,
      int to,
      BitSet kept,
      DrawingOptions frame,
      BiFunction<DrawingOptions, Integer, DiagramLayout> slides) {
    this.run = run;
    this.slides = slides;
    this.to = to;
    List<Arrow> waiting = new ArrayList<>();
    for (Route route : layout(frame, to).routes()) {
      Arrow arrow = route.arrow();
      boolean ends = arrow.end() > from && arrow.end() <= to;
      if (!arrow.loopback() && (arrow.start() > from || ends)) {
        waiting.add(arrow);
      }
    }
    waiting.sort(Comparator.comparingInt(this::end));
    int shown = from;
    while (!waiting.isEmpty()) {
      Arrow first = waiting.get(0);
      List<Arrow> together = waiting.stream().filter(other -> travelsWith(other, first)).toList();
      waiting.removeAll(together);
      for (Arrow arrow : together) {
        shown = Math.max(shown, Math.min(run.firstOfStep(arrow.start()), arrow.start() - 1));
      }
      beats.add(new Beat(shown, together));
    }
    if (beats.isEmpty()) {
      kept.stream()
          .map(run::lastOfStep)
          .filter(i -> i > from && i < to)
          .distinct()
          .forEach(i -> beats.add(new Beat(i, List.of())));
    }
  }

  private int end(Arrow arrow) {
    return arrow.end() < 0 ? to : Math.min(arrow.end(), to);
  }

  /** True if a message is in flight together with the first, and doesn't arrive much later. */
  private boolean travelsWith(Arrow other, Arrow first) {
    long arrival = run.time(end(first));
    long tolerance = Math.max(Milestone.SIMULTANEOUS_MICROS, arrival - run.time(first.start()));
    boolean left = other.start() < end(first) || other.start() <= run.lastOfStep(first.start());
    return left && run.time(end(other)) - arrival <= tolerance;
  }

  private DiagramLayout layout(DrawingOptions frame, int index) {
    return layouts.get(List.of(frame, index), () -> slides.apply(frame, index));
  }

  @Override
  public double seconds() {
    return Math.min(
        LONGEST,
        beats.stream().mapToDouble(beat -> beat.arrows.isEmpty() ? QUIET_BEAT : BEAT).sum());
  }

  @Override
  public Drawing draw(DrawingOptions frame, double second) {
    double place = second / seconds() * beats.size();
    int now = Math.min((int) place, beats.size() - 1);
    Sketch sketch = new Sketch(frame, CanvasPainter.measure());
    sketch.marks().addAll(layout(frame, beats.get(now).index).drawing().marks());
    Palette palette = new Palette(run, frame.theme());
    List<Route> moving = new ArrayList<>();
    for (Route route : layout(frame, to).routes()) {
      Arrow arrow = route.arrow();
      if (beats.get(now).arrows.contains(arrow)) {
        moving.add(route);
      } else if (end(arrow) > beats.get(now).index && hasMoved(arrow, now)) {
        // The underlying diagram doesn't include its arrival yet.
        sketch.add(new Mark.Path(route.points(), sketch.px(2), 0, palette.arrow(arrow)));
      }
    }
    double share = Math.min(1, (place - now) / MOVING);
    for (Route route : moving) {
      int ink = palette.arrow(route.arrow());
      sketch.add(new Mark.Path(route.until(share), sketch.px(3), 0, ink));
      boolean lost = share == 1 && route.arrow().isLost() && route.arrow().end() <= to;
      sketch.add(
          lost
              ? new Mark.Cross(route.along(1), sketch.px(6), sketch.px(3), ink)
              : new Mark.Disc(route.along(share), sketch.px(6), ink));
    }
    List<Box> taken = new ArrayList<>();
    moving.forEach(route -> label(sketch, route, share, palette.arrow(route.arrow()), taken));
    return sketch.finish();
  }

  private boolean hasMoved(Arrow arrow, int now) {
    return beats.subList(0, now).stream().anyMatch(beat -> beat.arrows.contains(arrow));
  }

  /** Writes a label beside the head of its message, below any that are there already. */
  private void label(Sketch sketch, Route route, double share, int ink, List<Box> taken) {
    Mark.Font font = sketch.font(15, true);
    String text = Protocol.of(run).label(route.arrow()).text();
    double width = sketch.width(text, font) + sketch.px(14);
    double height = sketch.px(24);
    Point head = route.along(share);
    double left = head.x() + sketch.px(12);
    if (left + width > sketch.frame().width()) {
      left = head.x() - sketch.px(12) - width;
    }
    Box box = new Box(left, head.y() - height / 2, width, height);
    while (taken.stream().anyMatch(box::overlaps)) {
      box = new Box(left, box.y() + sketch.px(2), width, height);
    }
    taken.add(box);
    sketch.box(box.grown(sketch.px(1.5)), 5, ink);
    sketch.box(box, 4, sketch.theme().ground());
    sketch.centred(
        new Point(left + width / 2, box.y() + height / 2), text, font, sketch.theme().text());
  }
}
