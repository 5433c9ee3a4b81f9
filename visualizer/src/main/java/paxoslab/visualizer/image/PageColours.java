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
 * Gives a page's drawings both themes. These draw the same {@link Mark}s, so each mark names a pair
 * of colours, and the page's style sheet picks one.
 */
final class PageColours {
  private record Pair(int dark, int light) {
    String name() {
      return Long.toUnsignedString(
          (long) dark << 32 | Integer.toUnsignedLong(light), Character.MAX_RADIX);
    }
  }

  /** In the light theme, letters may need a darker shade than shapes. */
  private record Ink(int dark, boolean letters) {
    Ink(Mark mark) {
      this(mark.ink(), mark instanceof Mark.Words);
    }
  }

  /** By each ink of the dark theme, its counterpart in the light one. */
  private final Map<Ink, Integer> lightInks = new HashMap<>();

  private final Set<Pair> inks = new LinkedHashSet<>();

  /** Most marks recur, and a lookup is faster than writing the element. */
  private final Map<Mark, String> written = new HashMap<>();

  /**
   * The marks of a picture as SVG, each with a CSS class that selects the theme's colour.
   *
   * @param light draws the same picture in the light theme, which only a new ink requires
   */
  List<String> elements(Drawing dark, Supplier<Drawing> light) {
    if (!dark.marks().stream().allMatch(mark -> lightInks.containsKey(new Ink(mark)))) {
      List<Mark> counterparts = light.get().marks();
      for (int i = 0; i < dark.marks().size(); i++) {
        lightInks.putIfAbsent(new Ink(dark.marks().get(i)), counterparts.get(i).ink());
      }
    }
    return dark.marks().stream().map(mark -> written.computeIfAbsent(mark, this::element)).toList();
  }

  private String element(Mark mark) {
    Pair pair = new Pair(mark.ink(), Objects.requireNonNull(lightInks.get(new Ink(mark))));
    inks.add(pair);
    return SvgPainter.element(
        mark, (property, ink) -> " class=\"" + property.charAt(0) + pair.name() + '"');
  }

  /**
   * The style sheet for everything drawn so far.
   *
   * @param themes a format string with one placeholder for the dark colours and one for the light
   */
  String style(String themes) {
    String rule = "f%1$s{fill:var(--i%1$s)}.s%1$s{stroke:var(--i%1$s)}";
    Stream<String> rules = inks.stream().map(Pair::name).map(rule::formatted);
    String classes = rules.collect(Collectors.joining("\n.", ".", "\n"));
    return themes.formatted(colours(Pair::dark), colours(Pair::light)) + classes;
  }

  /** CSS puts the alpha channel last, whereas ARGB has it first. */
  private String colours(Function<Pair, Integer> ink) {
    return inks.stream()
        .map(pair -> "--i%s:#%08x".formatted(pair.name(), Integer.rotateLeft(ink.apply(pair), 8)))
        .collect(Collectors.joining(";"));
  }
}
