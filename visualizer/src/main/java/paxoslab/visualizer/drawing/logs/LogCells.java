package paxoslab.visualizer.drawing.logs;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.RunPalette;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.LogTerms;
import paxoslab.visualizer.playback.protocol.NodeState.Cell;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.wire.Brief;

/**
 * Measures and draws the cells of a {@link LogTable}.
 *
 * <p>A cell shows an entry's value, the client's number for its operation, and its <em>epoch</em>,
 * which is its term or ballot. It is outlined while the entry is tentative, filled once the server
 * knows that it is decided, and grey once it is forgotten. Constants are pixels at scale 1.
 */
public final class LogCells {
  /** The height of a row whose cells have two lines. */
  public static final double TWO_LINE_HEIGHT = 36;

  private static final double MIN_TWO_LINE_HEIGHT = 30;
  private static final double FONT_SIZE = 14;
  private static final double PADDING = 5;

  /** The least width of a column, unless its rows are low. */
  private static final double MIN_WIDTH = 62;

  /** Longer entries are truncated, so that more columns fit. */
  private static final double MAX_TEXT_WIDTH = 112;

  private static final String FORGOTTEN = "forgotten";
  private static final String UNKNOWN = "unknown";

  /** The things that a legend must explain once they are drawn. */
  public enum Symbol {
    TENTATIVE,
    DECIDED,
    FORGOTTEN,
    BARE_EPOCH,
    UNDECIDED_GAP,
    QUESTION_MARK
  }

  final Timeline run;
  final Sketch sketch;
  final LogTerms terms;
  // The widest of the run's sample cells, without and with its epoch.
  private final double widestText;
  private final double widestWithEpoch;

  private final Set<Symbol> drawn = EnumSet.noneOf(Symbol.class);

  public LogCells(Timeline run, Sketch sketch) {
    this.run = run;
    this.sketch = sketch;
    this.terms = Protocol.of(run).logTerms().orElseThrow();
    Set<Cell> samples = Protocol.of(run).sampleCells();
    this.widestText = samples.stream().mapToDouble(this::textWidth).max().orElse(0);
    this.widestWithEpoch = samples.stream().mapToDouble(this::wholeWidth).max().orElse(0);
  }

  public Set<Symbol> drawnSymbols() {
    return drawn;
  }

  /** The width of a column in rows of this height. It is the same at every event of a run. */
  public double columnWidth(double rowHeight) {
    return padded(widestWithEpoch, rowHeight);
  }

  /** The width of a column whose longest texts leave no room for their epochs. */
  public double narrowColumnWidth(double rowHeight) {
    return padded(widestText, rowHeight);
  }

  private double padded(double widest, double rowHeight) {
    return Math.max(
        widest + sketch.px(2 * PADDING + 1), Math.min(sketch.px(MIN_WIDTH), 1.5 * rowHeight));
  }

  /** The width that a cell needs for its text. */
  double neededWidth(Cell cell) {
    return textWidth(cell) + sketch.px(2 * PADDING);
  }

  private double textWidth(Cell cell) {
    double text = width(cell.equals(Cell.FORGOTTEN) ? FORGOTTEN : cell.label());
    return Math.min(sketch.px(MAX_TEXT_WIDTH), Math.max(text, width(cell.request())));
  }

  private double wholeWidth(Cell cell) {
    return textWidth(cell) + (cell.epoch() < 0 ? 0 : width(shortEpoch(cell)) + sketch.px(3));
  }

  /** The width that a column needs in addition, to show "term 2" instead of a bare "2". */
  public double epochNameWidth() {
    return width(terms.epochName()) + sketch.px(6);
  }

  /** Rounds to a whole size in the real frame, because the toolkit caches glyphs by size. */
  Font font(boolean bold) {
    return new Font(Math.round(sketch.px(FONT_SIZE)), bold);
  }

  private double width(String text) {
    return sketch.width(text, font(/* bold= */ true));
  }

  private static String shortEpoch(Cell cell) {
    return (Brief.resemblesBallot(cell.text()) ? "at " : "") + cell.epoch();
  }

  /** Draws a cell, which is faint if its server is down. Its place includes a margin. */
  public void draw(Cell cell, Box place, boolean down) {
    Theme theme = sketch.theme();
    Box box = withoutMargin(place);
    int colour = theme.faint(new RunPalette(run, theme).cellInk(cell), down ? 0.4 : 1);
    if (cell.isEmpty()) {
      sketch.box(box, /* arc= */ 4, theme.panel());
    } else if (cell.equals(Cell.UNKNOWN)) {
      drawUnknown(place);
    } else if (cell.status() == Cell.Status.FORGOTTEN) {
      drawTinted(cell, place, theme.panel(), theme.second());
    } else if (cell.decided()) {
      if (cell.status() == Cell.Status.DECIDED) {
        drawn.add(Symbol.DECIDED);
      }
      int fill = down ? colour : new RunPalette(run, theme).fillBehindText(colour);
      drawTinted(cell, place, fill, down ? theme.text() : RunPalette.contrastingInk(fill));
    } else {
      drawn.add(Symbol.TENTATIVE);
      sketch.box(box, /* arc= */ 4, colour);
      sketch.box(box.grown(-sketch.px(2)), /* arc= */ 2, theme.ground());
      drawText(cell, place, down ? theme.muted() : theme.text());
    }
  }

  private void drawUnknown(Box place) {
    Box box = withoutMargin(place);
    Font font = smallFont(place, /* bold= */ false);
    boolean fits = sketch.width(UNKNOWN, font) <= box.width();
    if (!fits) {
      drawn.add(Symbol.QUESTION_MARK);
    }
    sketch.box(box, /* arc= */ 4, sketch.theme().panel());
    sketch.centred(
        box.centre(), fits ? UNKNOWN : Cell.UNKNOWN.text(), font, sketch.theme().second());
  }

  /** Draws the ellipsis for hidden cells, which says whether the server has learned them all. */
  void drawGap(List<Cell> hidden, boolean isLast, Box place, boolean down) {
    Theme theme = sketch.theme();
    Cell telling = hidden.stream().min(Comparator.comparing(Cell::status)).orElseThrow();
    Box box = withoutMargin(place);
    int colour = theme.faint(new RunPalette(run, theme).cellInk(telling), down ? 0.4 : 1);
    int ink = theme.second();
    // Filled, the last one would seem to include the positions that are only proposed.
    if (telling.status() == Cell.Status.DECIDED && !isLast) {
      int fill = down ? colour : new RunPalette(run, theme).fillBehindText(colour);
      sketch.box(box, /* arc= */ 4, fill);
      ink = down ? theme.text() : RunPalette.contrastingInk(fill);
    } else if (!telling.decided()) {
      drawn.add(Symbol.UNDECIDED_GAP);
      sketch.frame(box, /* width= */ 1.2, sketch.px(3), theme.second());
    } else if (telling.status() == Cell.Status.FORGOTTEN) {
      drawn.add(Symbol.FORGOTTEN);
      sketch.box(box, /* arc= */ 4, theme.panel());
    }
    sketch.centred(place.centre(), "…", font(/* bold= */ false), ink);
  }

  /** Draws a cell in the given colours, whatever its status. */
  public void drawTinted(Cell cell, Box place, int tint, int ink) {
    sketch.box(withoutMargin(place), /* arc= */ 4, tint);
    drawText(cell, place, ink);
  }

  private Box withoutMargin(Box place) {
    return place.grown(-sketch.px(place.height() < sketch.px(TWO_LINE_HEIGHT) ? 1 : 2));
  }

  /** Writes the epoch at the right of a cell, and the text in the remaining space. */
  private void drawText(Cell cell, Box place, int ink) {
    boolean forgotten = cell.status() == Cell.Status.FORGOTTEN;
    if (forgotten) {
      drawn.add(Symbol.FORGOTTEN);
    }
    Font font = smallFont(place, /* bold= */ !forgotten);
    double left = place.x() + sketch.px(PADDING);
    double right =
        cell.epoch() < 0 ? place.right() - sketch.px(PADDING) : drawEpoch(cell, place, ink);
    Point centre = new Point((left + right) / 2, place.y() + place.height() / 2);
    double room = right - left;
    if (cell.request().isEmpty()) {
      String text = forgotten ? FORGOTTEN : cell.label();
      write(
          text, centre, room, forgotten ? font : enlarged(font, largeSize(place), text, room), ink);
    } else if (place.height() < sketch.px(MIN_TWO_LINE_HEIGHT)) {
      boolean fits = sketch.width(cell.labelWithRequest(), font) <= room;
      write(fits ? cell.labelWithRequest() : cell.label(), centre, room, font, ink);
    } else {
      Font plain = smallFont(place, /* bold= */ false);
      String note = cell.request() + (forgotten ? ", " + FORGOTTEN : "");
      if (forgotten && sketch.width(note, plain) > room) {
        note = FORGOTTEN;
      }
      Font first = enlarged(font, Math.min(sketch.px(18), place.height() / 3), cell.label(), room);
      Font second = enlarged(plain, first.size(), note, room);
      write(cell.label(), centre.plus(0, -second.size() / 2 - 0.5), room, first, ink);
      write(note, centre.plus(0, first.size() / 2), room, second, ink);
    }
  }

  /** Writes as much of "term 2" as fits, and returns the x coordinate at which it begins. */
  private double drawEpoch(Cell cell, Box place, int ink) {
    Font plain = smallFont(place, /* bold= */ false);
    double y = place.y() + place.height() / 2;
    double right = place.right() - sketch.px(PADDING);
    double spare = place.width() - columnWidth(place.height()) - epochNameWidth();
    if (spare >= 0) {
      String number = String.valueOf(cell.epoch());
      Font font = enlarged(smallFont(place, /* bold= */ true), largeSize(place), number, spare);
      right -= Math.min(sketch.px(3), spare / 2);
      right -= writeBefore(right, y, number, font, ink) + sketch.px(1);
      double sameBaseline = y + 0.36 * (font.size() - plain.size());
      return right - writeBefore(right, sameBaseline, terms.epochName(), plain, ink);
    } else if (wholeWidth(cell) + sketch.px(2 * PADDING) > place.width()) {
      return right;
    }
    drawn.add(Symbol.BARE_EPOCH);
    double left = right - writeBefore(right, y, shortEpoch(cell), plain, ink);
    if (!Brief.resemblesBallot(cell.text())) {
      // Without a line between them, "a1" and "3" would read as "a13".
      double half = 0.3 * place.height();
      sketch.line(new Point(left, y - half), new Point(left, y + half), 1, ink);
    }
    return left - sketch.px(1);
  }

  private Font smallFont(Box place, boolean bold) {
    return new Font(Math.min(font(bold).size(), Math.ceil(0.9 * place.height())), bold);
  }

  private double largeSize(Box place) {
    return Math.min(sketch.px(21), 0.55 * place.height());
  }

  /** A font of a greater size if the text still fits, and otherwise the font itself. */
  private Font enlarged(Font font, double size, String text, double room) {
    Font large = new Font(Math.max(font.size(), Math.round(size)), font.bold());
    return sketch.width(text, large) <= room ? large : font;
  }

  /** Writes a text that ends at an x coordinate, and returns the room that it takes. */
  private double writeBefore(double right, double y, String text, Font font, int ink) {
    double width = sketch.width(text, font);
    sketch.centred(new Point(right - width / 2, y), text, font, ink);
    return width + sketch.px(2);
  }

  private void write(String text, Point centre, double room, Font font, int ink) {
    sketch.centred(centre, sketch.fit(text, font, room), font, ink);
  }

  /** The cell that stands for all entries of a snapshot, with the longest label that fits. */
  Cell snapshot(int length, double placeWidth) {
    String label =
        Stream.of("snapshot " + length, "snap " + length)
            .filter(text -> width(text) <= placeWidth - sketch.px(2 * PADDING))
            .findFirst()
            .orElse("snap");
    return new Cell(label, Cell.NO_EPOCH, Cell.Status.SNAPSHOT, /* request= */ "");
  }
}
