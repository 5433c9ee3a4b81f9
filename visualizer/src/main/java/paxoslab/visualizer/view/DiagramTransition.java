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
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.RunPalette;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.view.widgets.CanvasPainter;

/**
 * Animates a space-time diagram between two slides, as a sequence of beats. In one beat, a group of
 * concurrent messages moves along its arrows. Each shows its label, even if that has no room in the
 * finished diagram.
 */
final class DiagramTransition implements Transition {
  private static final double BEAT_SECONDS = 1.0;

  /** A beat without messages is shorter, because there is nothing to read. */
  private static final double EMPTY_BEAT_SECONDS = 0.4;

  /** A longer animation is sped up, so that the class doesn't wait. */
  private static final double MAX_SECONDS = 16;

  /** The fraction of a beat in which messages move. They then rest at their ends. */
  private static final double MOVING_FRACTION = 0.8;

  private final Timeline run;
  private final BiFunction<DrawingOptions, Integer, DiagramLayout> slideLayout;
  private final int toIndex;
  private final List<Beat> beats = new ArrayList<>();
  private final Memo<List<Object>, DiagramLayout> layouts = new Memo<>();

  /** Messages that move together, drawn over the diagram at the event with this index. */
  private record Beat(int index, List<Arrow> arrows) {}

  /**
   * Plans the animation between two events.
   *
   * @param drawnEvents the indexes of the events that the lecture draws
   * @param slideLayout lays out the slide at an event
   */
  DiagramTransition(
      Timeline run,
      int fromIndex,
      int toIndex,
      BitSet drawnEvents,
      DrawingOptions frame,
      BiFunction<DrawingOptions, Integer, DiagramLayout> slideLayout) {
    this.run = run;
    this.slideLayout = slideLayout;
    this.toIndex = toIndex;
    List<Arrow> unscheduled = new ArrayList<>();
    for (Route route : layout(frame, toIndex).animatedRoutes()) {
      Arrow arrow = route.arrow();
      boolean endsInRange = arrow.end() > fromIndex && arrow.end() <= toIndex;
      if (!arrow.loopback() && (arrow.start() > fromIndex || endsInRange)) {
        unscheduled.add(arrow);
      }
    }
    unscheduled.sort(Comparator.comparingInt(this::endIndex));
    int backgroundIndex = fromIndex;
    while (!unscheduled.isEmpty()) {
      Arrow first = unscheduled.getFirst();
      List<Arrow> together =
          unscheduled.stream().filter(other -> travelsWith(other, first)).toList();
      unscheduled.removeAll(together);
      for (Arrow arrow : together) {
        backgroundIndex =
            Math.max(backgroundIndex, Math.min(run.firstOfStep(arrow.start()), arrow.start() - 1));
      }
      beats.add(new Beat(backgroundIndex, together));
    }
    if (beats.isEmpty()) {
      // No message moves, so reveal the events step by step instead.
      drawnEvents.stream()
          .map(run::lastOfStep)
          .filter(i -> i > fromIndex && i < toIndex)
          .distinct()
          .forEach(i -> beats.add(new Beat(i, List.of())));
    }
  }

  /**
   * The index at which a message arrives or is lost, or the target slide's index if it is still in
   * flight there.
   */
  private int endIndex(Arrow arrow) {
    return arrow.end() < 0 ? toIndex : Math.min(arrow.end(), toIndex);
  }

  /** True if a message is in flight together with the first, and doesn't arrive much later. */
  private boolean travelsWith(Arrow other, Arrow first) {
    long arrival = run.time(endIndex(first));
    long tolerance = Math.max(Milestone.SIMULTANEOUS_MICROS, arrival - run.time(first.start()));
    boolean isAlreadySent =
        other.start() < endIndex(first) || other.start() <= run.lastOfStep(first.start());
    return isAlreadySent && run.time(endIndex(other)) - arrival <= tolerance;
  }

  private DiagramLayout layout(DrawingOptions frame, int index) {
    return layouts.get(List.of(frame, index), () -> slideLayout.apply(frame, index));
  }

  @Override
  public double seconds() {
    return Math.min(
        MAX_SECONDS,
        beats.stream()
            .mapToDouble(beat -> beat.arrows.isEmpty() ? EMPTY_BEAT_SECONDS : BEAT_SECONDS)
            .sum());
  }

  @Override
  public Drawing draw(DrawingOptions frame, double second) {
    double elapsedBeats = second / seconds() * beats.size();
    int currentBeat = Math.min((int) elapsedBeats, beats.size() - 1);
    Sketch sketch = new Sketch(frame, CanvasPainter.measure());
    sketch.marks().addAll(layout(frame, beats.get(currentBeat).index).drawing().marks());
    RunPalette palette = new RunPalette(run, frame.theme());
    List<Route> moving = new ArrayList<>();
    for (Route route : layout(frame, toIndex).animatedRoutes()) {
      Arrow arrow = route.arrow();
      if (beats.get(currentBeat).arrows.contains(arrow)) {
        moving.add(route);
      } else if (endIndex(arrow) > beats.get(currentBeat).index && hasMoved(arrow, currentBeat)) {
        // The underlying diagram doesn't include its arrival yet.
        sketch.add(new Mark.Path(route.points(), sketch.px(2), 0, palette.arrowInk(arrow)));
      }
    }
    double progress = Math.min(1, (elapsedBeats - currentBeat) / MOVING_FRACTION);
    for (Route route : moving) {
      int colour = palette.arrowInk(route.arrow());
      sketch.add(new Mark.Path(route.until(progress), sketch.px(3), 0, colour));
      boolean lost = progress == 1 && route.arrow().isLost() && route.arrow().end() <= toIndex;
      sketch.add(
          lost
              ? new Mark.Cross(route.along(1), sketch.px(6), sketch.px(3), colour)
              : new Mark.Disc(route.along(progress), sketch.px(6), colour));
    }
    List<Box> placedLabels = new ArrayList<>();
    moving.forEach(
        route -> drawLabel(sketch, route, progress, palette.arrowInk(route.arrow()), placedLabels));
    return sketch.finish();
  }

  private boolean hasMoved(Arrow arrow, int currentBeat) {
    return beats.subList(0, currentBeat).stream().anyMatch(beat -> beat.arrows.contains(arrow));
  }

  /** Writes a label beside the head of its message, below any that are there already. */
  private void drawLabel(
      Sketch sketch, Route route, double progress, int colour, List<Box> placedLabels) {
    Mark.Font font = sketch.font(15, true);
    String text = MessageLabel.of(route.arrow(), run).text();
    double width = sketch.width(text, font) + sketch.px(14);
    double height = sketch.px(24);
    Point head = route.along(progress);
    double left = head.x() + sketch.px(12);
    if (left + width > sketch.frame().width()) {
      left = head.x() - sketch.px(12) - width;
    }
    Box box = new Box(left, head.y() - height / 2, width, height);
    while (placedLabels.stream().anyMatch(box::overlaps)) {
      box = new Box(left, box.y() + sketch.px(2), width, height);
    }
    placedLabels.add(box);
    sketch.box(box.grown(sketch.px(1.5)), 5, colour);
    sketch.box(box, 4, sketch.theme().ground());
    sketch.centred(box.centre(), text, font, sketch.theme().text());
  }
}
