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

/**
 * Stores the texts and shapes of an exported replay page. Most recur on many of the page's frames,
 * so each is stored once and gets an id, which counts up from 0.
 */
final class PageParts {
  /** The id of each plain or HTML text, in the order of the ids. */
  final Map<String, Integer> textIds = new LinkedHashMap<>();

  /** The id of each shape, which is an SVG element, in the order of the ids. */
  final Map<String, Integer> shapeIds = new LinkedHashMap<>();

  final PageColours colours = new PageColours();

  /** The size of a drawing on a laptop. */
  final DrawingOptions wide;

  /** The size of a drawing on a phone. */
  final DrawingOptions narrow;

  PageParts(DrawingOptions wide, DrawingOptions narrow) {
    this.wide = wide;
    this.narrow = narrow;
  }

  /** Returns a text's id, and stores the text if it is new. */
  int textId(String text) {
    return textIds.computeIfAbsent(text, _ -> textIds.size());
  }

  /** Returns the shape ids of the wide drawing, then those of the narrow one. */
  List<List<Integer>> drawBoth(Function<DrawingOptions, Drawing> painter) {
    return List.of(draw(wide, painter), draw(narrow, painter));
  }

  /**
   * Draws a space-time diagram in both sizes. Time runs right in the wide one, and down in the
   * narrow one.
   */
  List<List<Integer>> drawBoth(Diagram diagram, int lastEventIndex, Content content) {
    return List.of(
        draw(wide, size -> diagram.drawLanes(size, lastEventIndex, content)),
        draw(narrow, size -> diagram.drawColumns(size, lastEventIndex, content)));
  }

  /** Stores the shapes of one drawing, and returns their ids. */
  List<Integer> draw(DrawingOptions size, Function<DrawingOptions, Drawing> painter) {
    Supplier<Drawing> light =
        () ->
            painter.apply(
                new DrawingOptions(size.width(), size.height(), Theme.LIGHT, size.scale()));
    return colours.elements(painter.apply(size), light).stream()
        .map(element -> shapeIds.computeIfAbsent(element, _ -> shapeIds.size()))
        .toList();
  }
}
