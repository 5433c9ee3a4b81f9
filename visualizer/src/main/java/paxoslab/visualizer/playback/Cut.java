package paxoslab.visualizer.playback;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import paxoslab.topology.InjectedFault.CutLinks;
import paxoslab.trace.NetworkCut;
import paxoslab.util.Phrases;

/**
 * A partition and how long it lasts.
 *
 * @param start index of the event that cuts the network
 * @param end index of the event that heals it or cuts it again, or the number of events if none
 *     does
 */
public record Cut(int start, int end, CutLinks fault) {
  public static Cut of(CutLinks fault, Timeline run) {
    return new Cut(run.startOf(fault), run.endOf(fault), fault);
  }

  public NetworkCut links() {
    return fault.links();
  }

  /** Those that hold right after an event. */
  public static List<Cut> after(int index, Timeline run) {
    return run.cuts().stream().filter(cut -> cut.start <= index && index < cut.end).toList();
  }

  /** The cuts of a run. A partition that a test states again, in any order, continues. */
  static List<Cut> allOf(Timeline run) {
    List<Cut> cuts = new ArrayList<>();
    for (CutLinks fault : run.faults().all(CutLinks.class)) {
      Cut cut = of(fault, run);
      Cut last = cuts.isEmpty() ? null : cuts.getLast();
      if (last != null
          && last.end == cut.start
          && !cut.groups().isEmpty()
          && last.groupSets().equals(cut.groupSets())) {
        cuts.set(cuts.size() - 1, new Cut(last.start, cut.end, last.fault));
      } else {
        cuts.add(cut);
      }
    }
    return List.copyOf(cuts);
  }

  private Set<Set<Integer>> groupSets() {
    return groups().stream().map(Set::copyOf).collect(Collectors.toSet());
  }

  /** True if it lets nothing pass from one peer to the other. */
  public boolean parts(int from, int to) {
    return fault.blocks(from, to, /* isRequest= */ true);
  }

  /** The groups of lanes; empty for a one-way cut, or text that cannot be understood. */
  public List<List<Integer>> groups() {
    return links().groups();
  }

  /**
   * By lane the number of its side. A peer that isn't named is alone; such a client reaches all,
   * and stays with the most servers.
   */
  public int[] sides(Timeline timeline) {
    List<List<Integer>> groups = groups();
    List<Long> sizes = groups.stream().map(side -> servers(side, timeline)).toList();
    int largest = sizes.isEmpty() ? 0 : sizes.indexOf(Collections.max(sizes));
    int[] sides = new int[timeline.laneNames().size()];
    for (int lane = 0; lane < sides.length; lane++) {
      sides[lane] = timeline.isClient(lane) ? largest : groups.size() + lane;
      for (int side = 0; side < groups.size(); side++) {
        sides[lane] = groups.get(side).contains(lane) ? side : sides[lane];
      }
    }
    return sides;
  }

  /** True if messages pass in the other direction, as in {@code 0 > 1}. */
  public boolean isOneWay() {
    return fault.isOneWay();
  }

  /**
   * The cut in words: {@code s1 and c1 are cut off}, or {@code s2 can't reach s0}. Lanes that
   * aren't drawn are left out, unless they alone are cut off.
   */
  public String words(Timeline timeline, Predicate<Integer> drawn) {
    if (links() instanceof NetworkCut.OneWay link) {
      return timeline.run().name(link.from()) + " can't reach " + timeline.run().name(link.to());
    }
    List<String> names = named(timeline, drawn).stream().map(timeline::laneName).toList();
    return names.isEmpty()
        ? "network is cut: " + timeline.run().groups(withLonePeers(timeline))
        : Phrases.joinWithAnd(names)
            + (names.size() == 1 ? " is" : " are")
            + " cut off"
            + timeline.cached(this, () -> except(timeline));
  }

  /** The same, except that it says so if no side can decide. */
  public String status(Timeline timeline) {
    return leavesNoMajority(timeline)
        ? "no majority: " + timeline.run().groups(withLonePeers(timeline))
        : words(timeline, _ -> true);
  }

  /** The groups, and one more for each peer that they don't name. */
  public NetworkCut withLonePeers(Timeline timeline) {
    return links() instanceof NetworkCut.Sides sides
        ? sides.withIsolatedServers(timeline.peerLanes())
        : links();
  }

  /** A client that a partition doesn't name still reaches all servers. */
  private String except(Timeline timeline) {
    List<Integer> off = cutOff(timeline);
    boolean reached =
        timeline.arrows().crossing(start, end).stream()
            .filter(arrow -> arrow.isHeard() && spares(arrow))
            .anyMatch(arrow -> off.contains(arrow.from()) || off.contains(arrow.to()));
    boolean parted =
        groups().stream()
            .flatMap(List::stream)
            .anyMatch(lane -> timeline.isClient(lane) && !off.contains(lane));
    return !reached ? "" : parted ? ", but not from all clients" : ", but not from clients";
  }

  /** True for a message from or to a client that reaches all servers. */
  public boolean spares(Arrow arrow) {
    return reachesAll(arrow.from()) || reachesAll(arrow.to());
  }

  /** True for a client that the partition doesn't name. */
  public boolean reachesAll(int lane) {
    return fault.spares(lane);
  }

  /** The lanes that {@link #words} calls cut off; for a one-way cut, its two ends. */
  public List<Integer> named(Timeline timeline, Predicate<Integer> drawn) {
    if (links() instanceof NetworkCut.OneWay link) {
      return List.of(link.from(), link.to());
    }
    List<Integer> all = cutOff(timeline);
    List<Integer> seen = all.stream().filter(drawn).toList();
    return seen.isEmpty() ? all : seen;
  }

  /**
   * The lanes of the side with fewer servers; none if there are more than two sides. Of equal sides
   * it is the one without the clients that reach all.
   */
  public List<Integer> cutOff(Timeline timeline) {
    List<List<Integer>> sides = smallerSides(timeline);
    return sides.size() == 1 ? sides.get(0) : List.of();
  }

  /** The lanes of each side except the main one, which has the free clients or the most servers. */
  public List<List<Integer>> smallerSides(Timeline timeline) {
    List<List<Integer>> sides = allSides(timeline);
    return sides.subList(0, sides.size() - 1);
  }

  /** The lanes of each side, with the main one last. */
  public List<List<Integer>> allSides(Timeline timeline) {
    int[] sides = sides(timeline);
    List<List<Integer>> lanes =
        new ArrayList<>(
            IntStream.range(0, sides.length)
                .boxed()
                .collect(Collectors.groupingBy(lane -> sides[lane]))
                .values());
    lanes.sort(
        Comparator.comparing((List<Integer> side) -> side.stream().anyMatch(this::reachesAll))
            .thenComparing(side -> servers(side, timeline)));
    return lanes;
  }

  /** True for a partition of one replica group in which no side can decide. */
  public boolean leavesNoMajority(Timeline timeline) {
    return groups().size() > 1
        && !timeline.hasGroups()
        && groups().stream()
            .allMatch(side -> 2 * servers(side, timeline) <= timeline.peerLanes().size());
  }

  private static long servers(List<Integer> side, Timeline timeline) {
    return side.stream().filter(lane -> !timeline.isClient(lane)).count();
  }
}
