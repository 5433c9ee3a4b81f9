package paxoslab.visualizer.image;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.Mark;

/**
 * Lets one SVG drawing on a page appear in both the dark and the light theme. Both themes draw the
 * same shapes ({@link Mark}s) in the same order. So each shape gets a CSS class for its pair of
 * colours, and the page's style sheet picks one of the two.
 */
final class PageColours {
  private record ColourPair(int dark, int light) {
    String name() {
      return Long.toUnsignedString(
          (long) dark << 32 | Integer.toUnsignedLong(light), Character.MAX_RADIX);
    }
  }

  /**
   * An ARGB colour of the dark theme. Text is kept apart, because in the light theme it may need a
   * darker shade than other shapes.
   */
  private record DarkColour(int dark, boolean isText) {
    DarkColour(Mark mark) {
      this(mark.ink(), mark instanceof Mark.Words);
    }
  }

  /** Maps each colour of the dark theme to its counterpart in the light theme. */
  private final Map<DarkColour, Integer> lightColours = new HashMap<>();

  private final Set<ColourPair> usedPairs = new LinkedHashSet<>();

  /** Most marks recur, and a lookup is faster than writing the element. */
  private final Map<Mark, String> svgByMark = new HashMap<>();

  /**
   * The marks of a picture as SVG, each with a CSS class that selects the theme's colour.
   *
   * @param light draws the same picture in the light theme; called only if a colour is new
   */
  List<String> elements(Drawing dark, Supplier<Drawing> light) {
    if (!dark.marks().stream().allMatch(mark -> lightColours.containsKey(new DarkColour(mark)))) {
      List<Mark> counterparts = light.get().marks();
      for (int i = 0; i < dark.marks().size(); i++) {
        lightColours.putIfAbsent(new DarkColour(dark.marks().get(i)), counterparts.get(i).ink());
      }
    }
    return dark.marks().stream()
        .map(mark -> svgByMark.computeIfAbsent(mark, this::element))
        .toList();
  }

  private String element(Mark mark) {
    ColourPair pair =
        new ColourPair(mark.ink(), Objects.requireNonNull(lightColours.get(new DarkColour(mark))));
    usedPairs.add(pair);
    return SvgPainter.element(
        mark, (property, _) -> " class=\"" + property.charAt(0) + pair.name() + '"');
  }

  /**
   * The style sheet for everything drawn so far.
   *
   * @param themes a format string with one placeholder for the dark colours and one for the light
   */
  String style(String themes) {
    String rule = "f%1$s{fill:var(--i%1$s)}.s%1$s{stroke:var(--i%1$s)}";
    Stream<String> rules = usedPairs.stream().map(ColourPair::name).map(rule::formatted);
    String classes = rules.collect(Collectors.joining("\n.", ".", "\n"));
    return themes.formatted(cssVariables(ColourPair::dark), cssVariables(ColourPair::light))
        + classes;
  }

  /** Declares one theme's colours. The rotation converts ARGB to the RGBA of CSS. */
  private String cssVariables(Function<ColourPair, Integer> themeColour) {
    return usedPairs.stream()
        .map(pair ->
            "--i%s:#%08x".formatted(pair.name(), Integer.rotateLeft(themeColour.apply(pair), 8)))
        .collect(Collectors.joining(";"));
  }
}
