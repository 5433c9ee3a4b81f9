package paxoslab.visualizer.overview;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.overview.RowItem.Kind;

/** The lines below the overview, which explain the symbols that occur and say what to do. */
final class OverviewLegend {
  private static final double SYMBOL_WIDTH = 18;
  private static final double GAP = 16;

  /** The order of a life, for an instance. A kind that isn't listed explains itself. */
  private static final List<Kind> EXPLAINED =
      List.of(
          Kind.START,
          Kind.UNLEARNED,
          Kind.LEARNED,
          Kind.LEARNED_LATER,
          Kind.FORGOTTEN_BY_SOME,
          Kind.FORGOTTEN,
          Kind.IGNORED_START,
          Kind.LEADER,
          Kind.FOLLOWER,
          Kind.HELD,
          Kind.REPLY,
          Kind.DROPPED_REPLY,
          Kind.OPERATION,
          Kind.READ,
          Kind.UNFINISHED,
          Kind.CRASHED,
          Kind.PAUSED,
          Kind.DEAF);

  private record Entry(@Nullable Kind symbol, String text, double x, int line, int ink) {}

  private final RunOverview overview;
  private final Sketch sketch;
  private final Mark.Font font;
  private final double margin;
  private final List<Entry> entries = new ArrayList<>();

  // Where the next entry goes.
  private double x;
  private int line;

  OverviewLegend(RunOverview overview, Sketch sketch, double margin, List<String> hints) {
    this.overview = overview;
    this.sketch = sketch;
    this.font = sketch.font(OverviewLayout.FONT_SIZE, /* bold= */ false);
    this.margin = margin;
    x = margin;
    for (Kind kind : EXPLAINED) {
      if (overview.counts.containsKey(kind)) {
        add(kind, kind.legend, sketch.theme().muted());
      }
    }

    if (overview.chapters.stream().anyMatch(row -> !row.items(Kind.FAILURE).isEmpty())) {
      add(Kind.FAILURE, Kind.FAILURE.legend, sketch.theme().violation());
    }
    add(null, "time is not to scale", sketch.theme().muted());
    hints.forEach(hint -> add(null, hint, sketch.theme().text()));
  }

  private void add(@Nullable Kind symbol, String text, int ink) {
    double width = indent(symbol) + sketch.width(text, font);
    if (x + width > sketch.frame().width() - margin) {
      x = margin;
      line++;
    }
    entries.add(new Entry(symbol, text, x, line, ink));
    x += width + sketch.px(GAP);
  }

  private double indent(@Nullable Kind symbol) {
    return symbol == null ? 0 : sketch.px(SYMBOL_WIDTH + 5);
  }

  double height() {
    return sketch.px((line + 1) * OverviewLayout.LINE_HEIGHT + 6);
  }

  void draw(ItemPainter symbols) {
    double lineHeight = sketch.px(OverviewLayout.LINE_HEIGHT);
    for (Entry entry : entries) {
      double top = sketch.frame().height() - height() + entry.line * lineHeight;
      if (entry.symbol != null) {
        Box box =
            new Box(
                entry.x, top + sketch.px(2), sketch.px(SYMBOL_WIDTH), lineHeight - sketch.px(4));
        symbols.drawSample(
            entry.symbol, overview.epochs.getOrDefault(entry.symbol, Set.of(-1)), box);
      }
      sketch.words(
          entry.x + indent(entry.symbol), top + sketch.px(16), entry.text, font, entry.ink);
    }
  }
}
