package paxoslab.visualizer.image;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;

/**
 * Maps the colours of a page's drawings between its two themes. Both themes draw the same {@link
 * Mark}s. Each mark names a pair of colours, and the page's style sheet picks one.
 */
final class PageColours {
  /** Maps each dark-theme colour to the same mark's light-theme colour. */
  private final Map<Integer, Integer> inks = new LinkedHashMap<>();

  /** Draws in the dark theme, and also in the light one if new colours appear. */
  Drawing draw(Function<Theme, Drawing> picture) {
    Drawing dark = picture.apply(Theme.DARK);
    if (dark.marks().stream().anyMatch(mark -> !inks.containsKey(mark.ink()))) {
      List<Mark> light = picture.apply(Theme.LIGHT).marks();
      for (int i = 0; i < light.size(); i++) {
        inks.putIfAbsent(dark.marks().get(i).ink(), light.get(i).ink());
      }
    }
    return dark;
  }

  /** A mark as SVG, with a CSS class that selects the theme's colour. */
  static String element(Mark mark) {
    return SvgPainter.element(
        mark, (property, ink) -> " class=\"" + property.charAt(0) + Integer.toHexString(ink) + '"');
  }

  /**
   * The style sheet for everything drawn so far.
   *
   * @param themes a format string with one placeholder for the dark colours and one for the light
   */
  String style(String themes) {
    String rule = "f%1$x{fill:var(--i%1$x)}.s%1$x{stroke:var(--i%1$x)}";
    Stream<String> rules = inks.keySet().stream().map(rule::formatted);
    String classes = rules.collect(Collectors.joining("\n.", ".", "\n"));
    return themes.formatted(colours(Map.Entry::getKey), colours(Map.Entry::getValue)) + classes;
  }

  /** CSS puts the alpha channel last, whereas ARGB has it first. */
  private String colours(Function<Map.Entry<Integer, Integer>, Integer> ink) {
    return inks.entrySet().stream()
        .map(pair -> "--i%x:#%08x".formatted(pair.getKey(), Integer.rotateLeft(ink.apply(pair), 8)))
        .collect(Collectors.joining(";"));
  }
}
