package paxoslab.visualizer.drawing.logs;

import java.util.EnumSet;
import java.util.Set;
import java.util.function.ToDoubleFunction;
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

  /** The things that a legend must explain once they are drawn. */
  public enum Symbol {
    TENTATIVE,
    DECIDED,
    BARE_EPOCH
  }

  final Timeline run;
  final Sketch sketch;
  final LogTerms terms;
  private final Set<Symbol> drawn = EnumSet.noneOf(Symbol.class);

  public LogCells(Timeline run, Sketch sketch) {
    this.run = run;
    this.sketch = sketch;
    this.terms = Protocol.of(run).logTerms().orElseThrow();
  }

  public Set<Symbol> drawnSymbols() {
    return drawn;
  }

  /** The width of a column in rows of this height. It is the same at every event of a run. */
  public double columnWidth(double rowHeight) {
    return widestCell(
        rowHeight, cell -> cell.epoch() < 0 ? 0 : width(shortEpoch(cell)) + sketch.px(2));
  }

  /** The width of a column whose longest texts leave no room for their epochs. */
  public double narrowColumnWidth(double rowHeight) {
    return widestCell(rowHeight, cell -> 0);
  }

  private double widestCell(double rowHeight, ToDoubleFunction<Cell> epochWidth) {
    double widest = 0;
    for (Cell cell : Protocol.of(run).sampleCells()) {
      double textWidth =
          hasTwoLines(cell, rowHeight)
              ? Math.max(width(cell.label()), width(cell.request()))
              : width(oneLine(cell));

      widest =
          Math.max(
              widest,
              Math.min(sketch.px(MAX_TEXT_WIDTH), textWidth) + epochWidth.applyAsDouble(cell));
    }
    return Math.max(
        widest + sketch.px(2 * PADDING + 1), Math.min(sketch.px(MIN_WIDTH), 1.5 * rowHeight));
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

  private boolean hasTwoLines(Cell cell, double rowHeight) {
    return !cell.request().isEmpty() && rowHeight >= sketch.px(MIN_TWO_LINE_HEIGHT);
  }

  private static String oneLine(Cell cell) {
    return cell.status() == Cell.Status.FORGOTTEN ? FORGOTTEN : cell.labelWithRequest();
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
    } else if (cell.status() == Cell.Status.FORGOTTEN || cell.equals(Cell.UNKNOWN)) {
      drawTinted(cell, place, theme.panel(), theme.second());
    } else if (cell.decided()) {
      if (cell.status() == Cell.Status.DECIDED) {
        drawn.add(Symbol.DECIDED);
      }
      drawTinted(cell, place, colour, down ? theme.text() : RunPalette.contrastingInk(colour));
    } else {
      drawn.add(Symbol.TENTATIVE);
      sketch.box(box, /* arc= */ 4, colour);
      sketch.box(box.grown(-sketch.px(2)), /* arc= */ 2, theme.ground());
      drawText(cell, place, down ? theme.muted() : theme.text());
    }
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
    boolean bold = cell.status() != Cell.Status.FORGOTTEN;
    Font small = new Font(Math.min(font(bold).size(), Math.ceil(0.9 * place.height())), bold);
    Font plain = new Font(small.size(), /* bold= */ false);
    double y = place.y() + place.height() / 2;
    double left = place.x() + sketch.px(PADDING);
    double right = place.right() - sketch.px(PADDING);
    if (cell.epoch() >= 0) {
      if (place.width() >= columnWidth(place.height()) + epochNameWidth()) {
        right -= writeBefore(right, y, String.valueOf(cell.epoch()), small, ink) + sketch.px(1);
        right -= writeBefore(right, y, terms.epochName(), plain, ink);
      } else if (width(cell.label() + shortEpoch(cell)) + sketch.px(2) <= right - left
          || place.width() >= columnWidth(place.height())) {
        right -= writeBefore(right, y, shortEpoch(cell), plain, ink);
        drawn.add(Symbol.BARE_EPOCH);
      }
    }
    Point centre = new Point((left + right) / 2, y);
    double room = right - left;
    if (!hasTwoLines(cell, place.height())) {
      double size =
          bold && cell.request().isEmpty() ? Math.min(sketch.px(21), 0.55 * place.height()) : 0;
      write(oneLine(cell), centre, room, enlarged(small, size, oneLine(cell), room), ink);
      return;
    }
    String request = cell.request();
    if (!bold) {
      request =
          sketch.width(request + ", " + FORGOTTEN, plain) <= room
              ? request + ", " + FORGOTTEN
              : FORGOTTEN;
    }
    double size = Math.min(sketch.px(18), place.height() / 3);
    Font first = enlarged(small, size, cell.label(), room);
    Font second = enlarged(plain, first.size(), request, room);
    write(cell.label(), centre.plus(0, -second.size() * 0.5 - 0.5), room, first, ink);
    write(request, centre.plus(0, first.size() * 0.5 - 0.4), room, second, ink);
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
