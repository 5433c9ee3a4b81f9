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
import paxoslab.debug.Change;
import paxoslab.debug.Recording;
import paxoslab.debug.Sample;
import paxoslab.visualizer.drawing.DiagramLayout;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Timeline;

/** The variable that the user follows, with its history throughout the run. */
record Watch(int node, String path, List<Change> changes, List<Sample> values) {
  private static final double LETTERS = 13;

  /** Values keep this distance from the middle of the lane if there is room above it. */
  private static final double ABOVE = 14;

  private static final double LARGEST_DOT = 6;

  static Watch of(Recording recording, String path) {
    return new Watch(recording.node(), path, recording.history(path), recording.values(path));
  }

  /** The diagram with the values on the node's lane; without them if that lane has no room. */
  List<Mark> marks(Timeline run, DiagramLayout layout, DrawingOptions frame, TextMeasure measure) {
    double scale = frame.scale();
    double height = (LETTERS + 3) * scale;
    List<Mark> marks = new ArrayList<>(layout.drawing().marks());
    OptionalDouble lane = layout.y(node);
    if (lane.isEmpty() || layout.laneHeight() < height) {
      return marks;
    }
    // Half of the space between two lanes belongs to each.
    boolean fitsAbove = layout.laneHeight() / 2 >= ABOVE * scale + height;
    double top = lane.getAsDouble() - (fitsAbove ? ABOVE * scale + height : height / 2);
    Mark.Font font = new Mark.Font(LETTERS * scale, false);
    Theme theme = frame.theme();
    List<Mark.Disc> badges = badges(marks, top, height, scale);
    NavigableMap<Double, Sample> placed = placed(run, layout);
    for (Map.Entry<Double, Sample> entry : placed.entrySet()) {
      // On the lane itself, a value begins after its event's symbol.
      double left = entry.getKey() + (fitsAbove ? 0 : LARGEST_DOT * scale);
      double right = Objects.requireNonNullElse(placed.higherKey(left), frame.width());
      for (Mark.Disc badge : badges) {
        double begins = badge.centre().x() - badge.radius();
        if (begins <= left + font.size()) {
          left = Math.max(left, badge.centre().x() + badge.radius());
        } else {
          right = Math.min(right, begins);
        }
      }
      double padding = 3 * scale;
      double room = right - left - 2 * padding;
      String text =
          texts(entry.getValue(), entry.getKey().equals(placed.firstKey())).stream()
              .filter(one -> measure.width(one, font) <= room)
              .findFirst()
              .orElse("");
      if (!text.isEmpty()) {
        var box =
            new Mark.Box(
                left, top, measure.width(text, font) + 2 * padding, height, 0, theme.ground());
        marks.removeIf(mark -> mark instanceof Mark.Words words && covers(box, words, measure));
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
  private static List<Mark.Disc> badges(List<Mark> marks, double top, double height, double scale) {
    return marks.stream()
        .filter(Mark.Disc.class::isInstance)
        .map(Mark.Disc.class::cast)
        .filter(disc -> disc.radius() > LARGEST_DOT * scale)
        .filter(disc -> Math.abs(disc.centre().y() - top - height / 2) < disc.radius() + height / 2)
        .sorted(Comparator.comparingDouble(disc -> disc.centre().x()))
        .toList();
  }

  /** The values by their x. Of several in one place, the last is the one that stays. */
  private NavigableMap<Double, Sample> placed(Timeline run, DiagramLayout layout) {
    NavigableMap<Double, Sample> placed = new TreeMap<>();
    for (Sample value : values) {
      double x =
          value.event() < 0
              ? layout.left()
              : Math.floor(layout.x(run.indexAtOrBefore(value.event())));
      if (x <= layout.right()) {
        placed.put(Math.max(layout.left(), x), value);
      }
    }
    return placed;
  }

  private static boolean covers(Mark.Box box, Mark.Words words, TextMeasure measure) {
    Point left = words.left();
    return left.y() > box.y()
        && left.y() - words.font().size() / 2 < box.y() + box.height()
        && left.x() < box.x() + box.width()
        && left.x() + measure.width(words.text(), words.font()) > box.x();
  }

  /** The ways to write a value, the best first. None of them ends in the middle of a value. */
  private List<String> texts(Sample value, boolean isFirst) {
    String whole = Objects.requireNonNullElse(value.text(), "(none)");
    List<Change> own = changes.stream().filter(change -> change.event() == value.event()).toList();
    if (isFirst || own.isEmpty() || own.stream().anyMatch(this::replacesAll)) {
      return List.of(whole);
    }
    // The parts that a step changed say more than the first few of a collection.
    String all =
        own.stream().map(change -> change.textWithin(path)).collect(Collectors.joining(", "));
    return List.of(all, own.get(0).firstDifference().textWithin(path) + ", …", whole);
  }

  private boolean replacesAll(Change change) {
    return path.equals(change.path() + change.differences().get(0).label());
  }
}
