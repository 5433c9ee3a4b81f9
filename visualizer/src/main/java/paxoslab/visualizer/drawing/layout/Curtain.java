package paxoslab.visualizer.drawing.layout;

import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.playback.Arrow;

/**
 * Hides the part of a violation's diagram that a step hasn't reached. The painters always lay out
 * the whole diagram, and the curtain discards their marks, so nothing moves between steps.
 *
 * @param legend the legend's symbols so far, by their texts
 * @param step null if nothing is hidden
 */
public record Curtain(
    Sketch sketch, Labels labels, SequencedMap<String, ?> legend, Content.@Nullable Reveal step) {
  /** The opacity of the veil, as the alpha channel of a colour. */
  private static final int VEIL_ALPHA = 0xb0000000;

  /** True if nothing is hidden, so that the violation and its red marks are visible. */
  public boolean isOpen() {
    return step == null;
  }

  public boolean reveals(int index) {
    return step == null || index <= step.last();
  }

  public boolean reveals(Arrow arrow) {
    return step == null || isCurrent(arrow) || contains(step.earlier(), arrow);
  }

  /** True for a message that the step's caption describes. */
  public boolean isCurrent(Arrow arrow) {
    return step != null && contains(step.current(), arrow);
  }

  /** True for an event whose symbol the step's caption describes. */
  public boolean isCurrent(int index) {
    return step != null && step.current().points().contains(index);
  }

  /** A diagram may draw a message without its end, so the ends aren't compared. */
  private static boolean contains(Layer layer, Arrow arrow) {
    return layer.arrows().stream()
        .anyMatch(other -> other.start() == arrow.start() && other.copy() == arrow.copy());
  }

  /** Runs a painter whose marks and labels are visible from an event on. */
  public void drawFrom(int index, Runnable painter) {
    drawIf(reveals(index), painter);
  }

  /** Runs a painter whose marks and labels are visible only once the violation is revealed. */
  public void drawAtViolation(Runnable painter) {
    drawIf(isOpen(), painter);
  }

  /** Runs a painter. Labels that aren't visible still keep their places free. */
  public void drawIf(boolean visible, Runnable painter) {
    List<Mark> marks = sketch.marks();
    int earlierMarks = marks.size();
    int earlierLabels = labels.size();
    int earlierSymbols = legend.size();
    painter.run();
    if (!visible) {
      marks.subList(earlierMarks, marks.size()).clear();
      labels.hideFrom(earlierLabels);
      while (legend.size() > earlierSymbols) {
        legend.pollLastEntry();
      }
    }
  }

  /** Dims the lanes right of {@code edge}, which fades the future part of a term or a partition. */
  public void drawVeil(Box lanes, double edge) {
    if (edge < lanes.right()) {
      int ink = (sketch.theme().ground() & 0xffffff) | VEIL_ALPHA;
      sketch.box(
          new Box(edge, lanes.y() - 1, lanes.right() - edge + 1, lanes.height() + 2), 0, ink);
    }
  }
}
