package paxoslab.visualizer.overview;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.RunPalette;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.overview.RowItem.Kind;

/** Draws the rows that an {@link OverviewLayout} has placed. Constants are pixels at scale 1. */
final class OverviewPainter {
  private static final double NAME_FONT_SIZE = 12;
  private static final double MIN_HEIGHT_FOR_LEARNERS = 46;

  /** With more instances, their symbols lie so close that the peers' names would only clutter. */
  private static final int MAX_ROWS_WITH_NAMES = 12;

  /** An instance's line lies this far below the middle of its row, under its starters' names. */
  private static final double INSTANCE_LINE_OFFSET = 6;

  private final OverviewLayout layout;
  private final RunOverview overview;
  private final Sketch sketch;
  private final Theme theme;
  private final Box plot;
  private final ItemPainter symbols;
  private final Mark.Font smallFont;

  OverviewPainter(OverviewLayout layout) {
    this.layout = layout;
    overview = layout.overview;
    sketch = layout.sketch;
    theme = sketch.theme();
    plot = layout.plot;
    symbols = new ItemPainter(sketch, new RunPalette(overview.run, theme));
    smallFont = sketch.font(OverviewLayout.FONT_SIZE, /* bold= */ false);
  }

  void draw() {
    for (int i = 0; i < overview.faults.size(); i++) {
      drawFaults(overview.faults.get(i), layout.faultBox(i));
    }
    overview.chapters.forEach(row -> drawChapters(row, layout.topRowBox(0)));
    drawRuler();
    double headingsMiddle = plot.y() - sketch.px(OverviewLayout.LINE_HEIGHT / 2);
    write(layout.margin, headingsMiddle, layout.namesHeading(), smallFont, theme.muted());
    drawCells(overview.headings, headingsMiddle, smallFont, theme.muted());
    for (int i = 0; i < layout.rows.size(); i++) {
      drawRow(layout.rows.get(i), layout.rowBox(i));
    }
    layout.scrollBar().ifPresent(this::drawScrollBar);
    layout.legend.draw(symbols);
  }

  private void drawChapters(OverviewRow row, Box area) {
    write(layout.margin, area.centre().y(), row.name(), smallFont, theme.muted());
    drawItems(row, area);
  }

  private void drawFaults(OverviewRow row, Box area) {
    double middle = area.y() + area.height() / 2;
    write(layout.margin, middle, row.name(), smallFont, theme.muted());
    for (RowItem fault : row.items()) {
      Box bar = layout.itemBox(fault, area);
      double width = Math.max(sketch.px(2), bar.width() - sketch.px(1.5));
      sketch.behind(
          new Box(bar.x(), middle, width, plot.bottom() - middle), theme.faint(theme.now(), 0.7));
    }
    drawItems(row, area);
  }

  private void drawRow(OverviewRow row, Box box) {
    double offset = overview.hasInstances ? sketch.px(INSTANCE_LINE_OFFSET) : 0;
    Box area = new Box(box.x(), box.y() + offset, box.width(), box.height());
    double middle = area.y() + area.height() / 2;
    sketch.line(new Point(plot.x(), middle), new Point(plot.right(), middle), 1, theme.border());
    write(
        layout.margin,
        middle,
        row.name(),
        sketch.font(OverviewLayout.ROW_FONT_SIZE, /* bold= */ true),
        theme.text());
    drawItems(row, area);
    if (overview.rowCount() <= MAX_ROWS_WITH_NAMES) {
      drawPeerNames(row.items(Kind.START), middle - sketch.px(15), theme.second());
    }
    if (overview.rowCount() <= MAX_ROWS_WITH_NAMES
        && box.height() >= sketch.px(MIN_HEIGHT_FOR_LEARNERS)) {
      drawPeerNames(
          row.items(Kind.LEARNED, Kind.LEARNED_LATER), middle + sketch.px(14), theme.decided());
    }
    drawCells(
        row.cells(),
        middle,
        sketch.font(OverviewLayout.ROW_FONT_SIZE, /* bold= */ false),
        theme.text());
  }

  /** Items on the same pixels are drawn once, so that a long run needs no more shapes. */
  private void drawItems(OverviewRow row, Box area) {
    record Place(Kind kind, long left, long right) {}
    Set<Place> drawn = new HashSet<>();
    List<RowItem> items = new ArrayList<>();
    for (RowItem item : row.items()) {
      Box box = layout.itemBox(item, area);
      if (drawn.add(new Place(item.kind(), Math.round(box.x()), Math.round(box.right())))) {
        items.add(item);
      }
    }
    List<Box> boxes = items.stream().map(item -> layout.itemBox(item, area)).toList();
    int firstUnlabelled = 0;
    for (int i = 0; i < items.size(); i++) {
      RowItem item = items.get(i);
      Box box = boxes.get(i);
      symbols.draw(item.kind(), item.epoch(), box);
      boolean isLabelled =
          box.width() > smallFont.size()
              && symbols.label(
                  item.kind(), item.labels(), uncovered(box, boxes.subList(i + 1, boxes.size())));
      if (!isLabelled && item.kind() == Kind.CRASHED) {
        // In a node's own row, other bars follow at once.
        boolean hasRoom = overview.faults.contains(row);
        double next = i + 1 < boxes.size() ? boxes.get(i + 1).x() : sketch.frame().width();
        symbols.labelBriefCrash(item.labels(), box, hasRoom ? next : box.x());
      }
      if (isLabelled || item.kind() != Kind.PARTITION) {
        countPartitions(boxes.subList(firstUnlabelled, i));
        firstUnlabelled = i + 1;
      } else if (i > 0 && box.x() > boxes.get(i - 1).right() + 1) {
        countPartitions(boxes.subList(firstUnlabelled, i));
        firstUnlabelled = i;
      }
    }
    countPartitions(boxes.subList(firstUnlabelled, boxes.size()));
  }

  /** Partitions without a gap between them that are too narrow for their sides share a label. */
  private void countPartitions(List<Box> bars) {
    if (bars.size() > 1) {
      Box first = bars.getFirst();
      Box all = new Box(first.x(), first.y(), bars.getLast().right() - first.x(), first.height());
      symbols.label(Kind.PARTITION, List.of(bars.size() + " partitions"), all);
    }
  }

  /** A part of a bar that no later item hides, as a pause hides a role. */
  private static Box uncovered(Box bar, List<Box> laterItems) {
    Box free = bar;
    for (Box cover : laterItems) {
      if (cover.overlaps(free)) {
        Box before = new Box(free.x(), bar.y(), cover.x() - free.x(), bar.height());
        Box after = new Box(cover.right(), bar.y(), free.right() - cover.right(), bar.height());
        free = before.width() >= after.width() ? before : after;
      }
    }
    return free;
  }

  /** Names the peers beside their symbols. Names that would touch share a label, in time order. */
  private void drawPeerNames(List<RowItem> moments, double middle, int ink) {
    record NameLabel(double x, Set<String> names, String text) {}
    Mark.Font font = sketch.font(NAME_FONT_SIZE, /* bold= */ false);
    Deque<NameLabel> labels = new ArrayDeque<>();
    for (RowItem moment : moments) {
      double x = layout.axis.x(moment.start()) - sketch.px(7);
      Set<String> names = new LinkedHashSet<>();
      NameLabel previous = labels.peekLast();
      if (previous != null && x < previous.x + sketch.width(previous.text + " ", font)) {
        x = previous.x;
        names.addAll(labels.removeLast().names);
      }
      names.add(overview.run.laneName(overview.run.lane(moment.start())));
      labels.add(new NameLabel(x, names, String.join(" ", names)));
    }
    for (NameLabel label : labels) {
      write(
          label.x,
          middle,
          sketch.fit(label.text, font, sketch.frame().width() - label.x),
          font,
          ink);
    }
  }

  /** The first column is text, and the others are numbers, which are aligned on the right. */
  private void drawCells(List<String> cells, double middle, Mark.Font font, int ink) {
    for (int i = 0; i < layout.columns.size(); i++) {
      Box column = layout.columns.get(i);
      String text = sketch.fit(cells.get(i), font, column.width());
      write(
          i == 0 ? column.x() : column.right() - sketch.width(text, font), middle, text, font, ink);
    }
  }

  /** Labels the run's end, and as many earlier moments as fit. */
  private void drawRuler() {
    int last = overview.run.size() - 1;
    double lastWidth = sketch.width(layout.time(last), smallFont);
    double lastLeft =
        Math.min(
            layout.axis.x(last) - lastWidth / 2,
            sketch.frame().width() - layout.margin - lastWidth);
    drawTime(last, lastLeft);
    double gap = sketch.px(20);
    double free = 0;
    for (int index : layout.axis.eventsApart(gap)) {
      double width = sketch.width(layout.time(index), smallFont);
      double left = layout.axis.x(index) - width / 2;
      if (left >= free && left + width + gap <= lastLeft) {
        drawTime(index, left);
        free = left + width + gap;
      }
    }
  }

  private void drawTime(int index, double left) {
    Point tick = new Point(layout.axis.x(index), plot.bottom() + sketch.px(2));
    sketch.line(tick, tick.plus(0, sketch.px(4)), 1, theme.muted());
    write(left, tick.y() + sketch.px(14), layout.time(index), smallFont, theme.muted());
  }

  private void drawScrollBar(Box area) {
    int hiddenRows = overview.rowCount() - layout.visibleRows();
    double width = area.width() / 3;
    double height =
        Math.max(sketch.px(20), area.height() * layout.visibleRows() / overview.rowCount());
    double top = area.y() + (area.height() - height) * layout.firstRow() / hiddenRows;
    sketch.box(new Box(area.x() + width, area.y(), width, area.height()), 2, theme.border());
    sketch.box(new Box(area.x() + width, top, width, height), 2, theme.muted());
  }

  private void write(double x, double middle, String text, Mark.Font font, int ink) {
    sketch.words(x, middle + 0.35 * font.size(), text, font, ink);
  }
}
