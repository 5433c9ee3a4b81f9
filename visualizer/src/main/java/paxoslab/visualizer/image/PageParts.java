package paxoslab.visualizer.image;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;

/** A page's texts and shapes. Most recur, so each is written once, and frames have its number. */
final class PageParts {
  final Map<String, Integer> words = new LinkedHashMap<>();
  final Map<String, Integer> marks = new LinkedHashMap<>();
  final PageColours inks = new PageColours();
  final DrawingOptions wide;
  final DrawingOptions narrow;

  PageParts(DrawingOptions wide, DrawingOptions narrow) {
    this.wide = wide;
    this.narrow = narrow;
  }

  int word(String text) {
    return words.computeIfAbsent(text, any -> words.size());
  }

  /** The wide and the narrow picture. */
  List<List<Integer>> drawBoth(Function<DrawingOptions, Drawing> painter) {
    return List.of(draw(wide, painter), draw(narrow, painter));
  }

  /** The same for a diagram, in whose narrow picture time runs down. */
  List<List<Integer>> drawBoth(Diagram diagram, int present, Content content) {
    return List.of(
        draw(wide, frame -> diagram.drawLanes(frame, present, content)),
        draw(narrow, frame -> diagram.drawColumns(frame, present, content)));
  }

  List<Integer> draw(DrawingOptions frame, Function<DrawingOptions, Drawing> painter) {
    Supplier<Drawing> light =
        () ->
            painter.apply(
                new DrawingOptions(frame.width(), frame.height(), Theme.LIGHT, frame.scale()));
    return inks.elements(painter.apply(frame), light).stream()
        .map(element -> marks.computeIfAbsent(element, any -> marks.size()))
        .toList();
  }
}
