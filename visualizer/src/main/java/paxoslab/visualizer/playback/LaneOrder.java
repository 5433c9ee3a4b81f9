package paxoslab.visualizer.playback;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Orders the lanes from top to bottom. Each side of a partition is kept together, so that one line
 * draws the partition, and the side with the violation comes last. Clients stay below the servers
 * where that allows.
 *
 * @param ranks each lane's position, from 0; a lane without an entry keeps its index
 */
public record LaneOrder(List<Integer> ranks) {
  /** Maximum number of partitions considered, because no order suits more of them. */
  private static final int MAX_PARTITIONS = 3;

  /** The lanes in the order of the trace header. */
  public static final LaneOrder PLAIN = new LaneOrder(List.of());

  /** The position of a lane, including one that the trace header doesn't list. */
  public int rank(int lane) {
    return lane < 0 || lane >= ranks.size() ? lane : ranks.get(lane);
  }

  public static LaneOrder of(Timeline timeline) {
    return timeline.cached(LaneOrder.class, () -> compute(timeline));
  }

  private static LaneOrder compute(Timeline timeline) {
    int lanes = timeline.laneNames().size();
    int violation = Findings.main(timeline.trace()).map(timeline::indexOf).orElse(timeline.size());
    List<int[]> cuts =
        timeline.cuts().stream()
            .filter(cut -> cut.groups().size() > 1)
            // Prefer the partition in which the violation occurs, or the latest earlier one.
            .sorted(Comparator.comparing(cut -> Math.abs(violation - cut.start())))
            .map(cut -> cut.sides(timeline))
            .limit(MAX_PARTITIONS)
            .toList();
    if (cuts.isEmpty()) {
      return PLAIN;
    }
    int last = violation < timeline.size() ? timeline.lane(violation) : -1;
    IntStream mirrorings = IntStream.range(0, 1 << cuts.size());
    Stream<List<Integer>> orders = mirrorings.mapToObj(mirrored -> order(cuts, mirrored, lanes));
    Comparator<List<Integer>> cheapest = Comparator.comparing(o -> cost(o, cuts, last));
    List<Integer> best =
        orders.min(cheapest.thenComparing(o -> hasClientAboveServer(o, timeline))).orElseThrow();
    return new LaneOrder(IntStream.range(0, lanes).mapToObj(best::indexOf).toList());
  }

  /**
   * Sorts the lanes by their side in each partition.
   *
   * @param mirrored one bit per partition, set if its last side comes first
   */
  private static List<Integer> order(List<int[]> cuts, int mirrored, int lanes) {
    Comparator<Integer> order = Comparator.comparing(lane -> 0);
    for (int i = 0; i < cuts.size(); i++) {
      int[] sides = cuts.get(i);
      int sign = (mirrored >> i & 1) == 0 ? 1 : -1;
      order = order.thenComparing(lane -> sign * sides[lane]);
    }
    return IntStream.range(0, lanes).boxed().sorted(order).toList();
  }

  private static boolean hasClientAboveServer(List<Integer> order, Timeline run) {
    return IntStream.range(1, order.size())
        .anyMatch(place -> run.isClient(order.get(place - 1)) && !run.isClient(order.get(place)));
  }

  /**
   * Scores an order by the number of borders between lanes needed to draw the partitions, plus a
   * penalty if the violation's side isn't last.
   */
  private static long cost(List<Integer> order, List<int[]> cuts, int violation) {
    long borders = 0;
    for (int place = 1; place < order.size(); place++) {
      int upper = order.get(place - 1);
      int lower = order.get(place);
      borders += cuts.stream().filter(cut -> cut[upper] != cut[lower]).count();
    }
    int[] sides = cuts.get(0);
    boolean ends = violation < 0 || sides[violation] == sides[order.get(order.size() - 1)];
    return 2 * borders + (ends ? 0 : 1);
  }
}
