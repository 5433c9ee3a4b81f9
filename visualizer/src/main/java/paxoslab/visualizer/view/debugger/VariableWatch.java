package paxoslab.visualizer.view.debugger;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.Collectors;
import paxoslab.debug.Recording;
import paxoslab.debug.VariableChange;
import paxoslab.debug.VariableSample;
import paxoslab.visualizer.drawing.DiagramLayout;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Timeline;

/**
 * A variable that the user watches in the debugger, with its history throughout the run. It can
 * write its values along its node's lane in the space-time diagram, each starting at the event that
 * set it.
 */
record VariableWatch(
    int node, String path, List<VariableChange> changes, List<VariableSample> values) {
  private static final double FONT_SIZE = 13;

  /** Values keep this distance from the middle of the lane if there is room above it. */
  private static final double GAP_ABOVE_LANE = 14;

  private static final double MAX_EVENT_DOT_RADIUS = 6;

  static VariableWatch of(Recording recording, String path) {
    return new VariableWatch(
        recording.node(), path, recording.history(path), recording.values(path));
  }

  /** Returns the diagram's shapes, plus the values on the node's lane if there is room for them. */
  List<Mark> marks(Timeline run, DiagramLayout layout, DrawingOptions frame, TextMeasure measure) {
    double scale = frame.scale();
    double height = (FONT_SIZE + 3) * scale;
    List<Mark> marks = new ArrayList<>(layout.drawing().marks());
    OptionalDouble laneY = layout.y(node);
    if (laneY.isEmpty() || layout.laneHeight() < height) {
      return marks;
    }
    // Half of the space between two lanes belongs to each.
    boolean fitsAbove = layout.laneHeight() / 2 >= GAP_ABOVE_LANE * scale + height;
    double top = laneY.getAsDouble() - (fitsAbove ? GAP_ABOVE_LANE * scale + height : height / 2);
    Mark.Font font = new Mark.Font(FONT_SIZE * scale, false);
    Theme theme = frame.theme();
    List<Mark.Disc> badges = badges(layout.drawing(), top, height, scale);
    NavigableMap<Double, VariableSample> valuesByX = valuesByX(run, layout);
    for (Map.Entry<Double, VariableSample> entry : valuesByX.entrySet()) {
      // On the lane itself, a value begins after its event's symbol.
      double left = entry.getKey() + (fitsAbove ? 0 : MAX_EVENT_DOT_RADIUS * scale);
      double right = Objects.requireNonNullElse(valuesByX.higherKey(left), frame.width());
      // Narrow the space up to the next value, so that the text covers no event's number.
      for (Mark.Disc badge : badges) {
        double badgeLeft = badge.centre().x() - badge.radius();
        if (badgeLeft <= left + font.size()) {
          left = Math.max(left, badge.centre().x() + badge.radius());
        } else {
          right = Math.min(right, badgeLeft);
        }
      }
      double padding = 3 * scale;
      double room = right - left - 2 * padding;
      String text =
          candidateTexts(entry.getValue(), entry.getKey().equals(valuesByX.firstKey())).stream()
              .filter(candidate -> measure.width(candidate, font) <= room)
              .findFirst()
              .orElse("");
      if (!text.isEmpty()) {
        var box =
            new Mark.Box(
                left, top, measure.width(text, font) + 2 * padding, height, 0, theme.ground());
        marks.removeIf(mark -> mark instanceof Mark.Words label && covers(box, label, measure));
        marks.add(box);
        Point start = new Point(left + padding, top + height - 4 * scale);
        marks.add(new Mark.Words(start, text, font, theme.words(theme.accept())));
      }
      if (left <= right) {
        marks.add(
            new Mark.Line(
                new Point(left, top), new Point(left, top + height), 1, 0, theme.accept()));
      }
    }
    return marks;
  }

  /** The numbered discs that reach into a strip, from left to right. */
  private static List<Mark.Disc> badges(Drawing drawing, double top, double height, double scale) {
    return drawing.marks(Mark.Disc.class).stream()
        .filter(disc -> disc.radius() > MAX_EVENT_DOT_RADIUS * scale)
        .filter(disc -> Math.abs(disc.centre().y() - top - height / 2) < disc.radius() + height / 2)
        .sorted(Comparator.comparingDouble(disc -> disc.centre().x()))
        .toList();
  }

  /**
   * Returns the values by their x coordinate. Of several values at the same x, only the last is
   * kept.
   */
  private NavigableMap<Double, VariableSample> valuesByX(Timeline run, DiagramLayout layout) {
    NavigableMap<Double, VariableSample> valuesByX = new TreeMap<>();
    for (VariableSample value : values) {
      double x =
          value.event() < 0 ? layout.left() : Math.floor(layout.x(run.nearestEvent(value.event())));
      if (x <= layout.right()) {
        valuesByX.put(Math.max(layout.left(), x), value);
      }
    }
    return valuesByX;
  }

  private static boolean covers(Mark.Box box, Mark.Words label, TextMeasure measure) {
    Point left = label.left();
    return left.y() > box.y()
        && left.y() - label.font().size() / 2 < box.y() + box.height()
        && left.x() < box.x() + box.width()
        && left.x() + measure.width(label.text(), label.font()) > box.x();
  }

  /**
   * Returns the ways to label a value, the best first. The caller uses the first that fits, so no
   * value is cut off.
   */
  private List<String> candidateTexts(VariableSample value, boolean isFirst) {
    String wholeValue = Objects.requireNonNullElse(value.text(), "(none)");
    List<VariableChange> stepChanges =
        changes.stream().filter(change -> change.event() == value.event()).toList();
    if (isFirst || stepChanges.isEmpty() || stepChanges.stream().anyMatch(this::replacesAll)) {
      return List.of(wholeValue);
    }
    // For a collection, the elements that changed are more informative than its first few.
    String allChanges =
        stepChanges.stream()
            .map(change -> change.textWithin(path))
            .collect(Collectors.joining(", "));
    return List.of(
        allChanges, stepChanges.getFirst().firstDifference().textWithin(path) + ", …", wholeValue);
  }

  private boolean replacesAll(VariableChange change) {
    return path.equals(change.path() + change.differences().getFirst().label());
  }
}
