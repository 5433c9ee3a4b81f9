package paxoslab.visualizer.drawing.logs;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.layout.LogColumns;
import paxoslab.visualizer.playback.protocol.NodeState.Cell;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * The logs of one replica group at one event, with a row for each server and a column for each
 * shown position. Positions count from 0, whatever their headings say.
 *
 * <p>If the logs are too long, the table shows the positions that the slide names and their
 * neighbours, and an ellipsis marks each place at which it hides others. The caller decides where
 * the rows are, and writes the servers' names.
 */
public final class LogTable {
  /** The room for an ellipsis, in pixels at scale 1. */
  public static final double GAP_WIDTH = 18;

  /** Columns shrink to this fraction of their width before a named position is hidden. */
  private static final double MIN_SHRINK = 0.6;

  private static final double MAX_CELL_WIDTH = 320;

  /** Hidden positions, with an exclusive end, and the middle of their ellipsis. */
  private record Gap(int from, int to, double x) {}

  private final LogCells cells;
  private final Sketch sketch;
  private final Protocol protocol;
  private final int index;
  private final double left;
  private final double rowHeight;
  private final double cellWidth;

  /** The left edge of each shown position. */
  private final NavigableMap<Integer, Double> columns = new TreeMap<>();

  private final List<Gap> gaps = new ArrayList<>();

  /**
   * Lays out the logs after an event.
   *
   * @param named the positions that must be shown, the most important first
   * @param row the horizontal extent of the table, and the height of a row
   * @param maxColumns the number of columns for which the room may be kept, while logs are shorter
   */
  public static LogTable of(
      LogCells cells,
      int index,
      List<Integer> servers,
      List<Integer> named,
      Box row,
      int maxColumns) {
    Protocol protocol = Protocol.of(cells.run);
    int length = servers.stream().mapToInt(lane -> protocol.logLength(index, lane)).max().orElse(0);
    double preferred = cells.columnWidth(row.height());
    double narrow = cells.narrowColumnWidth(row.height());
    int count = Math.min(maxColumns, (int) (row.width() / (MIN_SHRINK * narrow)));
    for (; count > 1; count--) {
      LogTable table = new LogTable(cells, index, choose(named, length, count), length, row);
      // Epochs give way to a whole log, and texts to a named position.
      double needed =
          Math.max(
              table.widestText(servers),
              count == length || count == maxColumns ? narrow : preferred);
      double heading =
          cells.sketch.width("#" + (table.positions().last() + 1), cells.font(/* bold= */ true));
      double least = Math.max(heading + cells.sketch.px(4), MIN_SHRINK * narrow);
      if (table.cellWidth + 0.5 >= (count <= named.size() ? least : needed)) {
        return table;
      }
    }
    return new LogTable(cells, index, choose(named, length, 1), length, row);
  }

  /**
   * Lays out the logs for all steps of a page alike. Only if the row is too narrow for the page's
   * positions, or a single event is about another one, do the columns follow what is named.
   *
   * @param named the positions of the current step or event, the most important first
   */
  public static LogTable ofPage(
      LogCells cells, int index, LogColumns page, List<Integer> named, Box row) {
    double room = row.width() + 0.5;
    double narrow = cells.narrowColumnWidth(row.height());
    int longest = Math.max(page.positions().size(), Protocol.of(cells.run).longestLog());
    double besideGaps = room - cells.sketch.px(2 * GAP_WIDTH);
    int count =
        longest * narrow <= room
            ? Math.max(1, longest)
            : Math.max(
                (int) (besideGaps / cells.columnWidth(row.height())),
                Math.clamp(
                    (int) (besideGaps / (MIN_SHRINK * narrow)), 1, LogColumns.MAX_POSITIONS));
    NavigableSet<Integer> shown = choose(page.positions(), /* length= */ 0, count);
    if (!named.isEmpty() && named.stream().noneMatch(shown::contains)) {
      shown = choose(named, /* length= */ 0, count);
    }
    int length = Math.max(page.length(), shown.last() + 1);
    // Both ellipses keep their room, so that no column moves when the positions change.
    double gap = count < longest ? cells.sketch.px(GAP_WIDTH) : 0;
    double before = shown.first() == 0 ? gap : 0;
    double after = shown.last() + 1 == length ? gap : 0;
    return new LogTable(
        cells,
        index,
        shown,
        length,
        new Box(row.x() + before, row.y(), row.width() - before - after, row.height()));
  }

  /** The table of a diagram that is about one position alone, so that it marks no others. */
  public static LogTable ofOne(LogCells cells, int index, int position, Box row) {
    return new LogTable(cells, index, new TreeSet<>(List.of(position)), /* length= */ 0, row);
  }

  /** The latest positions if they include the named ones, and otherwise those before these. */
  private static NavigableSet<Integer> choose(List<Integer> named, int length, int count) {
    NavigableSet<Integer> shown = new TreeSet<>(named.stream().limit(count).toList());
    int end = Math.max(length, shown.isEmpty() ? 0 : shown.last() + 1);
    if (!shown.isEmpty() && shown.first() < end - count) {
      end = shown.last();
    }
    for (int position = end - 1; position >= 0 && shown.size() < count; position--) {
      shown.add(position);
    }
    for (int position = end; shown.size() < count; position++) {
      shown.add(position);
    }
    return shown;
  }

  private LogTable(LogCells cells, int index, NavigableSet<Integer> shown, int length, Box row) {
    this.cells = cells;
    this.sketch = cells.sketch;
    this.protocol = Protocol.of(cells.run);
    this.index = index;
    this.left = row.x();
    this.rowHeight = row.height();
    double gapWidth = sketch.px(GAP_WIDTH);
    List<Integer> afterGaps =
        shown.stream().filter(at -> length > 0 && at > 0 && !shown.contains(at - 1)).toList();
    boolean hidesEnd = shown.last() + 1 < length;
    double room = row.width() - gapWidth * (afterGaps.size() + (hidesEnd ? 1 : 0));
    this.cellWidth = Math.min(sketch.px(MAX_CELL_WIDTH), room / shown.size());
    double x = row.x();
    int next = 0;
    for (int position : shown) {
      if (afterGaps.contains(position)) {
        gaps.add(new Gap(next, position, x + gapWidth / 2));
        x += gapWidth;
      }
      columns.put(position, x);
      x += cellWidth;
      next = position + 1;
    }
    if (hidesEnd) {
      gaps.add(new Gap(next, length, x + gapWidth / 2));
    }
  }

  /** The run's usual width may be too little for some late entries. */
  private double widestText(List<Integer> servers) {
    return servers.stream()
        .flatMap(lane -> positions().stream().map(at -> protocol.logCell(index, lane, at)))
        .filter(cell -> !cell.isEmpty() && cell.status() != Cell.Status.SNAPSHOT)
        .mapToDouble(cells::neededWidth)
        .max()
        .orElse(0);
  }

  public NavigableSet<Integer> positions() {
    return columns.navigableKeySet();
  }

  private double leftOf(int position) {
    return Objects.requireNonNull(columns.get(position));
  }

  /** The place of a position in the row whose middle is at {@code y}; empty if it is hidden. */
  public Optional<Box> place(int position, double y) {
    return Optional.ofNullable(columns.get(position))
        .map(x -> new Box(x, y - rowHeight / 2, cellWidth, rowHeight));
  }

  /** The same for a server's cell, which is its whole snapshot if the position lies in that. */
  public Optional<Box> cellPlace(int lane, int position, double y) {
    boolean inSnapshot = position >= 0 && position < protocol.snapshotLength(index, lane);
    return inSnapshot ? snapshotPlace(lane, y) : place(position, y);
  }

  /** A snapshot is one cell, which also covers the ellipses of its entries. */
  private Optional<Box> snapshotPlace(int lane, double y) {
    return Optional.ofNullable(columns.lowerEntry(protocol.snapshotLength(index, lane)))
        .map(last ->
            new Box(left, y - rowHeight / 2, last.getValue() + cellWidth - left, rowHeight));
  }

  /** The position of the cell at a point, if that lies in the row whose middle is at {@code y}. */
  public OptionalInt positionAt(Point point, double y) {
    return positions().stream()
        .filter(position -> place(position, y).orElseThrow().overlaps(Box.around(point, 1, 1)))
        .mapToInt(Integer::intValue)
        .findFirst();
  }

  /**
   * Writes a position's heading, such as "slot 1" or, in narrow columns, "#1".
   *
   * @param reserved the width that stays free at the right of the heading
   * @return the point at which the heading ends
   */
  public Point drawHeading(int position, double y, double reserved) {
    Font font = cells.font(/* bold= */ false);
    int first = cells.terms.firstPosition();
    String name = cells.terms.positionName() + " ";
    if (sketch.width(name + (columns.lastKey() + first), font)
            + reserved
            + sketch.px(reserved > 0 ? 4 : 10)
        > cellWidth) {
      boolean fitsSign = sketch.width("#" + (columns.lastKey() + first), font) < cellWidth;
      name = fitsSign ? "#" : "";
    }
    String text = cells.terms.positionName().isEmpty() ? "value" : name + (position + first);
    Point centre = new Point(leftOf(position) + (cellWidth - reserved) / 2, y);
    sketch.centred(centre, text, font, sketch.theme().second());
    return centre.plus(sketch.width(text, font) / 2, 0);
  }

  /** Draws a server's row, whose middle is at {@code y}. */
  public void drawRow(int lane, double y) {
    drawRow(lane, y, _ -> 1);
  }

  /** The same with room beside some cells: {@code parts} says by what their width is divided. */
  public void drawRow(int lane, double y, IntUnaryOperator parts) {
    boolean down = cells.run.faultsAfter(index).isDown(lane);
    int length = protocol.logLength(index, lane);
    int inSnapshot = protocol.snapshotLength(index, lane);
    for (int position : positions().tailSet(inSnapshot)) {
      double width = cellWidth / parts.applyAsInt(position);
      Box place = new Box(leftOf(position), y - rowHeight / 2, width, rowHeight);
      cells.draw(protocol.logCell(index, lane, position), place, down);
    }
    Optional<Box> snapshot = snapshotPlace(lane, y);
    snapshot.ifPresent(place -> cells.draw(cells.snapshot(inSnapshot, place.width()), place, down));
    double snapshotEnd = snapshot.map(Box::right).orElse(left);
    for (Gap gap : gaps) {
      List<Cell> hidden =
          IntStream.range(Math.max(gap.from, inSnapshot), Math.min(gap.to, length))
              .mapToObj(position -> protocol.logCell(index, lane, position))
              .toList();
      if (gap.x > snapshotEnd
          && !hidden.isEmpty()
          && IntStream.range(0, length)
              .anyMatch(at -> !protocol.logCell(index, lane, at).isEmpty())) {
        cells.drawGap(
            hidden,
            /* isLast= */ gap.from > columns.lastKey(),
            Box.around(new Point(gap.x, y), sketch.px(GAP_WIDTH), rowHeight),
            down);
      }
    }
  }
}
