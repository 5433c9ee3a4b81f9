package paxoslab.visualizer.overview;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.util.BinarySearch;
import paxoslab.visualizer.playback.Timeline;

/**
 * The time axis of the rows on the screen. A decision takes milliseconds and a partition a minute,
 * so the axis gives equal room to the gaps between the moments at which something begins or ends.
 * Chapters, faults and shards get more room, for their labels.
 */
final class MomentAxis {
  /** Up to this many moments, minor items have their own places. */
  private static final int MAX_UNCROWDED_MOMENTS = 16;

  /** The most that one such bar adds to the axis, as a fraction of its length without them. */
  private static final double MAX_BAR_SHARE = 0.3;

  private static final double ALL_BARS_SHARE = 1.5;

  private final Timeline run;
  private final long[] times;
  private final double[] positions;

  MomentAxis(RunOverview overview, List<OverviewRow> rows, double left, double right) {
    run = overview.run;
    List<RowItem> items = new ArrayList<>();
    rows.forEach(row -> items.addAll(row.items()));
    overview.topRows().forEach(row -> items.addAll(row.items()));
    List<RowItem> major = new ArrayList<>(items);
    major.removeIf(item -> item.kind().isMinor());
    for (OverviewRow row : rows) {
      // Otherwise all learners may hide behind the first, as if they learned together.
      row.items(RowItem.Kind.LEARNED_LATER).stream()
          .reduce((_, later) -> later)
          .ifPresent(major::add);
    }
    long[] all = moments(items.stream());
    times = all.length <= MAX_UNCROWDED_MOMENTS ? all : moments(major.stream());

    double[] gaps =
        gapWidths(
            items.stream()
                .filter(item ->
                    item.kind().isFault()
                        || item.kind() == RowItem.Kind.HELD
                        || item.kind() == RowItem.Kind.CHAPTER)
                .toList());
    double total = Arrays.stream(gaps).sum();
    positions = new double[times.length];
    positions[0] = left;
    for (int i = 0; i < gaps.length; i++) {
      positions[i + 1] = positions[i] + (right - left) * gaps[i] / total;
    }
  }

  private long[] moments(Stream<RowItem> items) {
    IntStream events = items.flatMapToInt(item -> IntStream.of(item.start(), item.end()));
    return IntStream.concat(events, IntStream.of(0, run.size() - 1))
        .mapToLong(run::time)
        .sorted()
        .distinct()
        .toArray();
  }

  private double[] gapWidths(List<RowItem> bars) {
    double[] gaps = new double[times.length - 1];
    Arrays.fill(gaps, 1);
    double barWidth = gaps.length * Math.min(MAX_BAR_SHARE, ALL_BARS_SHARE / bars.size());
    for (RowItem bar : bars) {
      int first = Arrays.binarySearch(times, run.time(bar.start()));
      int end = Arrays.binarySearch(times, run.time(bar.end()));
      for (int i = first; i < end; i++) {
        gaps[i] = Math.max(gaps[i], barWidth / (end - first));
      }
    }
    return gaps;
  }

  /** The x coordinate of an event. Between two moments, time is to scale. */
  double x(int index) {
    long time = run.time(index);
    int found = Arrays.binarySearch(times, time);
    if (found >= 0) {
      return positions[found];
    }
    int before = -found - 2;
    double fraction = (double) (time - times[before]) / (times[before + 1] - times[before]);
    return positions[before] + fraction * (positions[before + 1] - positions[before]);
  }

  /** The first events of the moments, thinned out to a minimum distance in pixels. */
  List<Integer> eventsApart(double distance) {
    List<Integer> events = new ArrayList<>();
    double free = positions[0];
    for (int i = 0; i < times.length; i++) {
      if (positions[i] >= free) {
        long time = times[i];
        events.add(BinarySearch.firstIndex(run.size() - 1, event -> run.time(event) >= time));
        free = positions[i] + distance;
      }
    }
    return events;
  }
}
