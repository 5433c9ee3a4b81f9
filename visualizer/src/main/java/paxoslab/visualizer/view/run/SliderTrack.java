package paxoslab.visualizer.view.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import paxoslab.trace.Finding;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.steps.Steps;

/**
 * The content of the player bar's slider, which it can also draw. Positions are fractions of the
 * slider's length, from 0 to 1.
 *
 * @param label says where the playhead is, such as {@code step 3 of 9}
 */
public record SliderTrack(double position, String label, List<Sign> signs) {
  private static final double INSET = 12;
  private static final double SYMBOL_RADIUS = 9;

  /** A run with more steps gets no ticks, because they would merge. */
  private static final int MAX_TICKS = 60;

  /**
   * A symbol on the slider. {@code number} is the label of an evidence symbol, and 0 for other
   * kinds.
   */
  public record Sign(double position, Kind kind, int number) {}

  public enum Kind {
    /** A step, or a fault in a live run. */
    TICK,
    /** A lecturer's note. */
    NOTE,
    /** An event at which a violation is detected. */
    VIOLATION,
    /** A numbered event in the proof of a violation. */
    EVIDENCE,
    /** Evidence that is part of the bug, and is therefore red. */
    WRONG_EVIDENCE
  }

  /** The slider at a cursor, with flags for the notes at some event indexes. */
  public static SliderTrack of(StepCursor cursor, Timeline run, Set<Integer> notedEvents) {
    SliderTrack track = of(cursor.steps(), cursor.number(), run);
    List<Sign> signs = new ArrayList<>(track.signs);
    notedEvents.forEach(
        index -> signs.add(new Sign(positionOfEvent(index, cursor.steps()), Kind.NOTE, 0)));
    if (run.size() == 0) {
      return track;
    }
    String event = "event " + cursor.current().index();
    String label =
        cursor.isOnStep() ? track.label + " · " + event : event + " of " + (run.size() - 1);
    return new SliderTrack(track.position, label, signs);
  }

  /** The slider at a step. All steps are equally far apart. */
  public static SliderTrack of(Steps steps, int current, Timeline run) {
    List<Sign> signs = new ArrayList<>();
    if (steps.size() <= MAX_TICKS) {
      IntStream.range(0, steps.size())
          .forEach(step -> signs.add(new Sign(positionOfStep(step, steps), Kind.TICK, 0)));
    }
    run.findingIndexes()
        .forEach(index -> signs.add(new Sign(positionOfEvent(index, steps), Kind.VIOLATION, 0)));
    Finding violation =
        run.size() == 0 || steps.isLecture()
            ? null
            : Findings.mainViolation(run.trace()).orElse(null);
    if (violation != null) {
      Predicate<Integer> isPartOfBug = ProofPoint.wrongStepFilter(violation, run);
      Evidence.of(violation, run)
          .steps()
          .forEach((number, index) -> {
            Kind kind = isPartOfBug.test(index) ? Kind.WRONG_EVIDENCE : Kind.EVIDENCE;
            signs.add(new Sign(positionOfStep(steps.firstStepFrom(index), steps), kind, number));
          });
    }
    return new SliderTrack(positionOfStep(current, steps), steps.describePosition(current), signs);
  }

  private static double positionOfEvent(int index, Steps steps) {
    return positionOfStep(
        steps.stepForJumpTo(index).orElseGet(() -> steps.firstStepFrom(index)), steps);
  }

  private static double positionOfStep(int step, Steps steps) {
    return Math.min(1, step / Math.max(1.0, steps.size() - 1));
  }

  /** The number of the step that is nearest to a position. */
  public static int stepAt(double fraction, Steps steps) {
    return (int) Math.round(fraction * (steps.size() - 1));
  }

  /** The position at a pixel of a slider. */
  public static double positionAt(double x, double width) {
    return Math.clamp((x - INSET) / Math.max(1, width - 2 * INSET), 0, 1);
  }

  public Drawing draw(DrawingOptions frame, TextMeasure measure) {
    Sketch sketch = new Sketch(frame, measure);
    Theme theme = frame.theme();
    Point playhead = point(position, frame);
    sketch.line(point(0, frame), point(1, frame), 2, theme.border());
    sketch.line(point(0, frame), playhead, 2, theme.muted());
    sketch.add(new Mark.Box(playhead.x() - 2, 0, 4, frame.height(), 2, theme.text()));
    for (Sign sign : signs) {
      Point at = point(sign.position, frame);
      switch (sign.kind) {
        case TICK ->
            sketch.line(
                at.plus(0, -4),
                at.plus(0, 4),
                2,
                sign.position == position ? theme.text() : theme.muted());
        case NOTE -> {
          sketch.line(at, at.plus(0, -14), 1.5, theme.text());
          sketch.add(
              new Mark.Area(
                  List.of(at.plus(0, -14), at.plus(9, -10), at.plus(0, -6)), theme.text()));
        }
        case VIOLATION -> sketch.triangle(at, SYMBOL_RADIUS);
        case EVIDENCE -> sketch.disc(at, String.valueOf(sign.number), SYMBOL_RADIUS, theme.text());
        case WRONG_EVIDENCE ->
            sketch.disc(at, String.valueOf(sign.number), SYMBOL_RADIUS, theme.violation());
      }
    }
    return sketch.finish();
  }

  private static Point point(double fraction, DrawingOptions frame) {
    return new Point(INSET + fraction * (frame.width() - 2 * INSET), frame.height() / 2);
  }
}
