package paxoslab.visualizer.playback;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Orders a diagram's lanes (one horizontal line for each node) from top to bottom. For a lecture or
 * a what-if, each side of a network partition is kept together, so that a single line can show the
 * partition, and in a lecture the side with the violation comes last. Among equally good orders,
 * one with the clients below the servers wins.
 *
 * @param ranks each lane's position, from 0; a lane without an entry keeps its index
 * @param hosts for each lane, the lane on which it is drawn; empty if no lanes are shared
 */
public record LaneOrder(List<Integer> ranks, List<Integer> hosts) {
  /** Maximum number of partitions considered, because no order suits more of them. */
  private static final int MAX_PARTITIONS = 3;

  /** The lanes in the order of the trace header. */
  public static final LaneOrder HEADER_ORDER = new LaneOrder(List.of(), List.of());

  /** The lane on which a node is drawn. */
  public int host(int lane) {
    return lane < 0 || lane >= hosts.size() ? lane : hosts.get(lane);
  }

  /** The position of a lane, including one that the trace header doesn't list. */
  public int rank(int lane) {
    return lane < 0 || lane >= ranks.size() ? lane : ranks.get(lane);
  }

  public static LaneOrder of(Timeline timeline) {
    return timeline.cached(LaneOrder.class, () -> compute(timeline));
  }

  /** Gives a what-if's run the order of the run that it departs from, before it is drawn. */
  public static void inherit(Timeline branch, Timeline parent) {
    branch.cached(LaneOrder.class, () -> of(parent));
  }

  private static LaneOrder compute(Timeline timeline) {
    int laneCount = timeline.laneNames().size();
    int violation =
        Findings.mainViolation(timeline.trace()).map(timeline::eventOf).orElse(timeline.size());
    // Each array gives the side of every lane in one partition.
    List<int[]> partitions =
        timeline.cuts().stream()
            .filter(cut -> cut.groups().size() > 1)
            // Prefer the partitions that begin closest to the violation.
            .sorted(Comparator.comparing(cut -> Math.abs(violation - cut.start())))
            .map(cut -> cut.sides(timeline))
            .limit(MAX_PARTITIONS)
            .toList();
    // Without a violation, no few of many partitions matter more than the rest.
    boolean changesOften =
        violation == timeline.size()
            && timeline.cuts().stream().map(Cut::groups).distinct().count() > MAX_PARTITIONS;
    if (partitions.isEmpty() || changesOften) {
      return HEADER_ORDER;
    }
    // A replay keeps the header's order, from which its what-ifs should differ as little as they
    // can.
    boolean isLecture = !LectureStops.of(timeline).notes().isEmpty();
    int violationLane = isLecture && violation < timeline.size() ? timeline.lane(violation) : -1;
    IntStream mirrorings = IntStream.range(0, 1 << partitions.size());
    Stream<List<Integer>> orders =
        mirrorings.mapToObj(mirrored -> sortBySides(partitions, mirrored, laneCount));
    Comparator<List<Integer>> byCost =
        Comparator.comparing(order -> cost(order, partitions, violationLane));
    List<Integer> best =
        orders
            .min(
                byCost
                    .thenComparing(order -> hasClientAboveServer(order, timeline))
                    .thenComparing(order -> isLecture ? 0 : order.getFirst()))
            .orElseThrow();
    return new LaneOrder(IntStream.range(0, laneCount).mapToObj(best::indexOf).toList(), List.of());
  }

  /**
   * Sorts the lanes by their side in each partition.
   *
   * @param mirrored one bit per partition, set if its last side comes first
   */
  private static List<Integer> sortBySides(List<int[]> partitions, int mirrored, int laneCount) {
    Comparator<Integer> order = Comparator.comparing(_ -> 0);
    for (int i = 0; i < partitions.size(); i++) {
      int[] sides = partitions.get(i);
      int sign = (mirrored >> i & 1) == 0 ? 1 : -1;
      order = order.thenComparing(lane -> sign * sides[lane]);
    }
    return IntStream.range(0, laneCount).boxed().sorted(order).toList();
  }

  private static boolean hasClientAboveServer(List<Integer> order, Timeline run) {
    return IntStream.range(1, order.size())
        .anyMatch(place -> run.isClient(order.get(place - 1)) && !run.isClient(order.get(place)));
  }

  /**
   * Scores an order by the number of borders between lanes needed to draw the partitions, plus a
   * penalty if the violation's side isn't last.
   */
  private static long cost(List<Integer> order, List<int[]> partitions, int violationLane) {
    long borders = 0;
    for (int place = 1; place < order.size(); place++) {
      int upper = order.get(place - 1);
      int lower = order.get(place);
      borders +=
          partitions.stream().filter(sideByLane -> sideByLane[upper] != sideByLane[lower]).count();
    }
    int[] sides = partitions.getFirst();
    boolean violationSideIsLast =
        violationLane < 0 || sides[violationLane] == sides[order.getLast()];
    return 2 * borders + (violationSideIsLast ? 0 : 1);
  }
}
