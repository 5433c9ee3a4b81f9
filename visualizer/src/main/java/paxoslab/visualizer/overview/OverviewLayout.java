package paxoslab.visualizer.overview;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.chapters.Chapter;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.TextMeasure;

/**
 * Places as many rows of an overview as fit into a frame. From the top, it has the headings, the
 * faults, the rows, the times and the legend. Constants are pixels at scale 1.
 */
public final class OverviewLayout {
  static final double FONT_SIZE = 14;
  static final double ROW_FONT_SIZE = 15;
  static final double LINE_HEIGHT = 22;

  private static final double RULER_HEIGHT = 28;
  private static final double MIN_INSTANCE_HEIGHT = 30;
  private static final double MIN_NODE_HEIGHT = 22;
  private static final double MAX_ROW_HEIGHT = 64;
  private static final double MIN_TARGET_WIDTH = 6;

  /** The room for the names of the peers that learn at the run's end. */
  private static final double LAST_NAMES_WIDTH = 48;

  /** A narrower frame has smaller margins, and no room for the last column. */
  private static final double NARROW_WIDTH = 560;

  /** Large type shrinks at most by this factor in order to show more rows. */
  private static final double MIN_SHRINK = 0.7;

  final RunOverview overview;
  final Sketch sketch;
  final OverviewLegend legend;
  final List<OverviewRow> rows;
  final MomentAxis axis;
  final double margin;
  final double rowHeight;

  /** The area of the visible rows' items. */
  final Box plot;

  /** The area of each column right of the plot. */
  final List<Box> columns = new ArrayList<>();

  private final int firstRow;

  /** The overview in a window or a page, scrolled as near to a row as possible. */
  public static OverviewLayout ofScreen(
      RunOverview overview, DrawingOptions frame, TextMeasure measure, int firstRow) {
    String part = overview.hasInstances ? "a row to replay it" : "to replay from there";
    return new OverviewLayout(
        overview,
        new Sketch(frame, measure),
        0,
        firstRow,
        overview.chapters.isEmpty()
            ? List.of("Click " + part + ", or press →")
            : List.of("Press → for the chapters", "Click " + part));
  }

  /** Draws the first rows into an image, below the y coordinate {@code top}, and says how many. */
  public static String drawBelow(RunOverview overview, Sketch image, double top) {
    OverviewLayout layout = new OverviewLayout(overview, image, top, 0, List.of());
    image.marks().addAll(layout.draw().marks());
    return layout.scrollBar().isEmpty()
        ? ""
        : String.format(
            Locale.ROOT, "the first %d of %,d rows", layout.visibleRows(), overview.rowCount());
  }

  private OverviewLayout(
      RunOverview overview, Sketch canvas, double top, int wantedRow, List<String> hints) {
    this.overview = overview;
    DrawingOptions frame = shrunk(canvas.frame(), top);
    sketch = new Sketch(frame, canvas.measure());
    boolean isNarrow = frame.width() < sketch.px(NARROW_WIDTH);
    margin = sketch.px(isNarrow ? 4 : 24);
    legend = new OverviewLegend(overview, sketch, margin, hints);

    double rowsTop = top + sketch.px(headHeight());
    double room = frame.height() - rowsTop - sketch.px(RULER_HEIGHT) - legend.height();
    int count =
        Math.min(overview.rowCount(), Math.max(1, (int) (room / sketch.px(minRowHeight()))));
    firstRow = Math.max(0, Math.min(wantedRow, overview.rowCount() - count));
    rows = overview.rows.subList(firstRow, firstRow + count);
    rowHeight =
        Math.clamp(room / Math.max(1, count), sketch.px(minRowHeight()), sketch.px(MAX_ROW_HEIGHT));

    double gap = sketch.px(isNarrow ? 10 : 20);
    double right = frame.width() - margin;
    for (int column = overview.headings.size() - (isNarrow ? 2 : 1); column >= 0; column--) {
      double width = Math.min(columnWidth(column), frame.width() / 5);
      columns.add(0, new Box(right - width, rowsTop, width, count * rowHeight));
      right -= width + gap;
    }
    if (overview.hasInstances && !isNarrow) {
      right -= sketch.px(LAST_NAMES_WIDTH);
    }
    Stream<OverviewRow> allRows = Stream.concat(overview.topRows().stream(), rows.stream());
    double left = margin + maxWidth(namesHeading(), allRows.map(OverviewRow::name)) + gap;
    plot = new Box(left, rowsTop, Math.max(1, right - left), count * rowHeight);
    // On an axis for thousands of instances, each would be a dot.
    axis =
        new MomentAxis(
            overview, overview.hasInstances ? rows : overview.rows, plot.x(), plot.right());
  }

  private DrawingOptions shrunk(DrawingOptions frame, double top) {
    double neededHeight =
        headHeight() + overview.rowCount() * minRowHeight() + RULER_HEIGHT + 3 * LINE_HEIGHT;
    double fittingScale = Math.max(1, (frame.height() - top) / neededHeight);
    return frame.scaled(Math.clamp(fittingScale / frame.scale(), MIN_SHRINK, 1));
  }

  private double headHeight() {
    return LINE_HEIGHT * (overview.topRows().size() + (overview.hasInstances ? 1 : 0)) + 6;
  }

  private double minRowHeight() {
    return overview.hasInstances ? MIN_INSTANCE_HEIGHT : MIN_NODE_HEIGHT;
  }

  String namesHeading() {
    return overview.hasInstances ? "instance" : "";
  }

  private double columnWidth(int column) {
    return maxWidth(
        overview.headings.get(column), rows.stream().map(row -> row.cells().get(column)));
  }

  private double maxWidth(String heading, Stream<String> texts) {
    return texts
        .mapToDouble(text -> sketch.width(text, sketch.font(ROW_FONT_SIZE, /* bold= */ true)))
        .reduce(sketch.width(heading, sketch.font(FONT_SIZE, /* bold= */ false)), Math::max);
  }

  /** The part of the plot that belongs to a visible row. */
  Box rowBox(int position) {
    return new Box(plot.x(), plot.y() + position * rowHeight, plot.width(), rowHeight);
  }

  Box faultBox(int position) {
    return topRowBox(overview.chapters.size() + position);
  }

  Box topRowBox(int position) {
    double y = plot.y() - sketch.px(headHeight() - 4 - position * LINE_HEIGHT);
    return new Box(plot.x(), y, plot.width(), sketch.px(LINE_HEIGHT));
  }

  /** The part of a row that an item covers. A moment has no width. */
  Box itemBox(RowItem item, Box row) {
    double left = axis.x(item.start());
    return new Box(left, row.y(), axis.x(item.end()) - left, row.height());
  }

  public int firstRow() {
    return firstRow;
  }

  public int visibleRows() {
    return rows.size();
  }

  public double rowHeight() {
    return rowHeight;
  }

  /** The area of the scroll bar; empty if all rows are visible. */
  public Optional<Box> scrollBar() {
    double width = margin * 2 / 3;
    return rows.size() == overview.rowCount()
        ? Optional.empty()
        : Optional.of(new Box(sketch.frame().width() - width, plot.y(), width, plot.height()));
  }

  public Drawing draw() {
    sketch.marks().clear();
    new OverviewPainter(this).draw();
    return sketch.finish();
  }

  /** The parts that can be clicked. Where they overlap, the later one counts. */
  public List<OverviewTarget> targets() {
    List<OverviewTarget> targets = new ArrayList<>();
    overview.chapters.forEach(row -> targets.addAll(chapterTargets(row)));
    targets.addAll(overview.hasInstances ? instanceTargets() : nodeTargets());
    for (int i = 0; i < overview.faults.size(); i++) {
      targets.addAll(new ItemTargets(this, overview.faults.get(i), faultBox(i)).all());
    }

    return targets;
  }

  private List<OverviewTarget> chapterTargets(OverviewRow row) {
    RunChapters chapters = RunChapters.of(overview.run);
    List<OverviewTarget> targets = new ArrayList<>();
    for (Chapter chapter : chapters.all()) {
      Box bar = itemBox(row.items().get(chapter.number() - 1), topRowBox(0));
      String text = "Chapter %d: %s".formatted(chapter.number(), chapters.text(chapter).sentence());
      targets.add(
          new OverviewTarget(bar, OverviewTarget.Kind.CHAPTER, -1, chapter.span().first(), text));
    }
    return targets;
  }

  private List<OverviewTarget> instanceTargets() {
    List<OverviewTarget> targets = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      OverviewRow row = rows.get(i);
      StringJoiner text = new StringJoiner(", ", "Instance " + row.name() + ": ", "");
      for (int column = 0; column < row.cells().size(); column++) {
        text.add(overview.headings.get(column) + " " + row.cells().get(column));
      }
      Box box =
          new Box(
              margin * 2 / 3, rowBox(i).y(), sketch.frame().width() - margin * 4 / 3, rowHeight);
      targets.add(
          new OverviewTarget(
              box,
              OverviewTarget.Kind.INSTANCE,
              row.instance(),
              row.firstEvent(),
              text.toString()));
    }
    return targets;
  }

  private List<OverviewTarget> nodeTargets() {
    List<OverviewTarget> targets = new ArrayList<>();
    List<Integer> moments = axis.eventsApart(sketch.px(MIN_TARGET_WIDTH));
    for (int i = 0; i < moments.size(); i++) {
      int index = moments.get(i);
      // A click beside the items chooses the nearest moment.
      double left = i == 0 ? plot.x() : (axis.x(moments.get(i - 1)) + axis.x(index)) / 2;
      double right =
          i + 1 < moments.size()
              ? (axis.x(index) + axis.x(moments.get(i + 1))) / 2
              : plot.right() + margin / 3;
      Box box = new Box(left, plot.y(), right - left, plot.height());
      targets.add(
          new OverviewTarget(
              box, OverviewTarget.Kind.MOMENT, -1, index, "Replay from " + time(index)));
    }
    for (int i = 0; i < rows.size(); i++) {
      targets.addAll(new ItemTargets(this, rows.get(i), rowBox(i)).all());
    }
    return targets;
  }

  String time(int index) {
    return VirtualTime.formatPrecise(overview.run.time(index));
  }
}
