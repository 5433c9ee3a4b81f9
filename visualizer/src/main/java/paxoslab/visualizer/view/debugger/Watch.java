package paxoslab.visualizer.view.debugger;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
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

  static Watch of(Recording recording, String path) {
    return new Watch(recording.node(), path, recording.history(path), recording.values(path));
  }

  /**
   * The diagram with the values along the node's lane, or at its top if it leaves that lane out.
   */
  List<Mark> marks(Timeline run, DiagramLayout layout, DrawingOptions frame, TextMeasure measure) {
    double scale = frame.scale();
    Mark.Font font = new Mark.Font(LETTERS * scale, false);
    double height = (LETTERS + 3) * scale;
    OptionalDouble lane = layout.y(node);
    double base = Math.max(height, lane.orElse(0) - 14 * scale);
    Theme theme = frame.theme();
    int ink = theme.words(theme.accept());
    List<Mark> marks = new ArrayList<>(layout.drawing().marks());
    // Labels that the values would partly cover.
    marks.removeIf(
        mark ->
            mark instanceof Mark.Words words
                && words.left().x() >= layout.left()
                && words.left().y() > base - height
                && words.left().y() < base + height / 2);
    marks.add(
        new Mark.Line(
            new Point(layout.left(), base),
            new Point(layout.right(), base),
            1,
            0,
            theme.faint(theme.accept(), 0.6)));

    // Of several values in one place, the last is the one that stays.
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
    String name = (lane.isPresent() ? "" : run.laneName(node) + ": ") + path + " = ";
    for (Map.Entry<Double, Sample> entry : placed.entrySet()) {
      double x = entry.getKey();
      double room = Objects.requireNonNullElse(placed.higherKey(x), frame.width()) - x - 6 * scale;
      String whole = Objects.requireNonNullElse(entry.getValue().text(), "(none)");
      String value =
          x == placed.firstKey() || room < font.size()
              ? whole
              : changedParts(entry.getValue().event()).orElse(whole);
      boolean named = x == placed.firstKey() && measure.width(name + value, font) <= room;
      String text = fitted(named ? name + value : value, room, font, measure);
      if (!text.isEmpty()) {
        marks.add(
            new Mark.Box(
                x,
                base - height,
                measure.width(text, font) + 6 * scale,
                height - 1,
                0,
                theme.ground()));
        marks.add(new Mark.Words(new Point(x + 4 * scale, base - 4 * scale), text, font, ink));
      }
      marks.add(
          new Mark.Line(new Point(x, base - height), new Point(x, base), 1, 0, theme.accept()));
    }
    return marks;
  }

  /** For a collection, the elements that a step changed say more than its first few. */
  private Optional<String> changedParts(int event) {
    List<Change> own = changes.stream().filter(change -> change.event() == event).toList();
    boolean parts =
        !own.isEmpty()
            && own.stream()
                .allMatch(
                    change -> !path.equals(change.path() + change.differences().get(0).label()));
    return parts
        ? Optional.of(
            own.stream().map(change -> change.textWithin(path)).collect(Collectors.joining(", ")))
        : Optional.empty();
  }

  private static String fitted(String text, double room, Mark.Font font, TextMeasure measure) {
    if (room < font.size() / 2) {
      return "";
    }
    double width = measure.width(text, font);
    int letters = (int) (text.length() * room / width) - 2;
    return width <= room ? text : letters > 0 ? text.substring(0, letters) + "…" : "";
  }
}
