package paxoslab.visualizer.overview;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;

/** Finds where the bars and symbols of a row can be clicked. Constants are pixels at scale 1. */
record ItemTargets(OverviewLayout layout, OverviewRow row, Box area) {
  /** How far from a symbol a click still counts, unless another symbol is nearer. */
  private static final double SYMBOL_REACH = 8;

  /** The crosses are more than this above the row's line, and the ticks are not. */
  private static final double CROSS_CLEARANCE = 2.5;

  private static final double MIN_BAR_WIDTH = 4;

  /** The targets, of which a later one covers an earlier one. */
  List<OverviewTarget> all() {
    double middle = area.y() + area.height() / 2;
    double height = Math.min(area.height(), layout.sketch.px(ItemPainter.MAX_BAR_HEIGHT));
    double top = middle - height / 2;
    double border = middle - layout.sketch.px(CROSS_CLEARANCE);
    List<OverviewTarget> targets = bars(top, height);
    targets.addAll(symbols(RowItem.Kind.DROPPED_REPLY, top, border));
    targets.addAll(symbols(RowItem.Kind.REPLY, border, top + height));
    return targets;
  }

  /** Bars on the same pixels share a target, so that a long run needs no more of them. */
  private List<OverviewTarget> bars(double top, double height) {
    Set<List<Long>> places = new HashSet<>();
    List<OverviewTarget> targets = new ArrayList<>();
    for (RowItem item : row.items()) {
      Box box = layout.itemBox(item, area);
      if (!item.labels().isEmpty()
          && places.add(List.of(Math.round(box.x()), Math.round(box.right())))) {
        double width = Math.max(box.width(), layout.sketch.px(MIN_BAR_WIDTH));
        String text =
            "%s: %s, %s to %s"
                .formatted(
                    row.name(),
                    item.labels().getFirst(),
                    layout.time(item.start()),
                    layout.time(item.end()));
        Box target = new Box(box.x() - (width - box.width()) / 2, top, width, height);
        targets.add(OverviewTarget.item(target, item.start(), text));
      }
    }
    return targets;
  }

  private List<OverviewTarget> symbols(RowItem.Kind kind, double top, double bottom) {
    Timeline run = layout.overview.run;
    NavigableMap<Long, Integer> replyByX = new TreeMap<>();
    row.items(kind)
        .forEach(
            item -> replyByX.putIfAbsent(Math.round(layout.axis.x(item.start())), item.start()));
    List<OverviewTarget> targets = new ArrayList<>();
    replyByX.forEach((x, reply) -> {
      double left = x - reach(x, replyByX.lowerKey(x));
      double right = x + reach(x, replyByX.higherKey(x));
      // A diagram shows the cross only once the reply is dropped.
      int event =
          kind == RowItem.Kind.REPLY
              ? reply
              : run.arrows().leaving(reply).mapToInt(Arrow::end).max().orElseThrow();
      String text =
          "%s: %s, %s".formatted(run.laneName(run.lane(reply)), kind.legend, layout.time(reply));
      targets.add(OverviewTarget.item(new Box(left, top, right - left, bottom - top), event, text));
    });
    return targets;
  }

  private double reach(long x, @Nullable Long neighbour) {
    double reach = layout.sketch.px(SYMBOL_REACH);
    return neighbour == null ? reach : Math.min(reach, Math.abs(neighbour - x) / 2.0);
  }
}
