package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;

/**
 * Collects the entries that the painters declare for what they draw, and writes them in one or two
 * rows. Lengths are pixels at scale 1.
 */
final class Legend {
  private static final double INSET = 24;
  private static final double GAP = 16;
  private static final double FONT_SIZE = 14;
  private static final double ROW_HEIGHT = 16;
  private static final double BOTTOM_MARGIN = 2;
  private static final double SYMBOL_WIDTH = 20;
  private static final double TEXT_OFFSET = SYMBOL_WIDTH + 5;
  private static final int MAX_ROWS = 2;
  private static final int MAX_NAMES = 4;

  /** In reading order. Those that change most often come late, so that the others stay in place. */
  private enum Kind {
    LINE,
    SIGN,
    SHADE,
    FATE,
    NOTE
  }

  /** Draws a symbol around a point. */
  interface Symbol extends BiConsumer<Sketch, Point> {}

  private record Entry(Kind kind, String text, Symbol symbol) {}

  private final SequencedMap<String, Entry> entriesByText = new LinkedHashMap<>();
  private final Set<String> notes = new TreeSet<>();

  private final Set<String> hints = new LinkedHashSet<>();
  private boolean prefersOneRow;
  private boolean keepsShades;

  /** The symbols in the order of their first use. A curtain takes back those that it hides. */
  SequencedMap<String, ?> symbols() {
    return entriesByText;
  }

  /** Leaves out the hints and the colours, as far as they would need a second row. */
  void preferOneRow() {
    prefersOneRow = true;
  }

  /** Explains each background even at the cost of a row, for a diagram without a status line. */
  void keepShades() {
    keepsShades = true;
  }

  /** Adds a remark without which the diagram is still true. */
  void hint(String text) {
    notes.add(text);
    hints.add(text);
  }

  /** Explains the colour of a line. */
  void line(String text, int ink) {
    add(Kind.LINE, text, stroke(ink, /* dash= */ 0));
  }

  /** Explains the symbol of an event. */
  void sign(String text, Symbol symbol) {
    add(Kind.SIGN, text, symbol);
  }

  /** Explains the colour of a background. */
  void shade(String text, int ink) {
    add(
        Kind.SHADE,
        text,
        (page, at) -> page.box(Box.around(at, page.px(SYMBOL_WIDTH), page.px(FONT_SIZE)), 0, ink));
  }

  /** Explains what has become of a message. */
  void fate(String text, Symbol symbol) {
    add(Kind.FATE, text, symbol);
  }

  void explainInstanceSign() {
    hint("# marks the instance");
  }

  /** Adds a remark without a symbol. */
  void note(String text) {
    notes.add(text);
  }

  private void add(Kind kind, String text, Symbol symbol) {
    entriesByText.putIfAbsent(text, new Entry(kind, text, symbol));
  }

  static Symbol stroke(int ink, double dash) {
    return (page, at) -> {
      double half = page.px(SYMBOL_WIDTH / 2);
      page.add(
          new Mark.Line(at.plus(-half, 0), at.plus(half, 0), page.px(2.5), page.px(dash), ink));
    };
  }

  /** The first names of a long list, and how many follow. */
  static String listed(List<String> names) {
    return names.size() <= MAX_NAMES + 2
        ? String.join(", ", names)
        : String.join(", ", names.subList(0, MAX_NAMES))
            + " and "
            + (names.size() - MAX_NAMES)
            + " more";
  }

  /**
   * The letters never shrink. If the rows are too short, the first symbols are left out, because
   * the first steps of a run have explained them.
   */
  void draw(Sketch page, Box place) {
    List<Entry> entries = new ArrayList<>(entriesByText.values());
    entries.sort(Comparator.comparing(Entry::kind));
    notes.forEach(note -> entries.add(new Entry(Kind.NOTE, note, (any, at) -> {})));
    double room = place.width() - page.px(2 * INSET);
    for (Entry entry : dispensable(entries)) {
      if (prefersOneRow && wrap(page, entries, room).size() > 1) {
        entries.remove(entry);
      }
    }
    List<List<Entry>> rows = wrap(page, entries, room);
    while (rows.size() > MAX_ROWS) {
      entries.remove(0);
      rows = wrap(page, entries, room);
    }
    Font font = page.font(FONT_SIZE, /* bold= */ false);
    double y = place.centre().y() - (rows.size() - 1) * page.px(ROW_HEIGHT / 2 + BOTTOM_MARGIN);
    for (List<Entry> row : rows) {
      double x = place.x() + page.px(INSET);
      for (Entry entry : row) {
        entry.symbol().accept(page, new Point(x + page.px(SYMBOL_WIDTH / 2), y));
        page.fitted(
            x + indent(page, entry),
            y + font.size() * 0.36,
            room,
            entry.text(),
            font,
            page.theme().muted());
        x += width(page, entry) + page.px(GAP);
      }
      y += page.px(ROW_HEIGHT);
    }
  }

  /** In the order in which they give way. The arrows have labels, and the status names the cut. */
  private List<Entry> dispensable(List<Entry> entries) {
    return Stream.of(
            entries.stream().filter(entry -> entry.kind() == Kind.LINE),
            hints.stream()
                .flatMap(hint -> entries.stream().filter(entry -> entry.text().equals(hint))),
            entries.stream().filter(entry -> entry.kind() == Kind.SHADE && !keepsShades))
        .flatMap(stream -> stream)
        .toList();
  }

  private static List<List<Entry>> wrap(Sketch page, List<Entry> entries, double room) {
    List<List<Entry>> rows = new ArrayList<>();
    double used = 0;
    for (Entry entry : entries) {
      if (rows.isEmpty() || used + width(page, entry) > room) {
        rows.add(new ArrayList<>());
        used = 0;
      }
      rows.get(rows.size() - 1).add(entry);
      used += width(page, entry) + page.px(GAP);
    }
    return rows;
  }

  private static double indent(Sketch page, Entry entry) {
    return entry.kind() == Kind.NOTE ? 0 : page.px(TEXT_OFFSET);
  }

  private static double width(Sketch page, Entry entry) {
    return indent(page, entry) + page.width(entry.text(), page.font(FONT_SIZE, /* bold= */ false));
  }
}
