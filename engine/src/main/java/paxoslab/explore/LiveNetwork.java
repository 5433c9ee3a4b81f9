package paxoslab.explore;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The partition and the cut links of a live run, which the user steers. Each change returns a new
 * network, and {@link #stepsTo} gives the steps that lead there.
 *
 * @param sides the nodes that reach each other; a client on no side reaches all servers
 * @param cuts the steps that have cut one direction of a link
 */
public record LiveNetwork(int servers, List<SortedSet<Integer>> sides, List<LiveStep> cuts) {
  /** A network without faults. */
  public static LiveNetwork connected(int servers) {
    SortedSet<Integer> all = new TreeSet<>(IntStream.range(0, servers).boxed().toList());
    return new LiveNetwork(servers, List.of(all), List.of());
  }

  LiveNetwork after(LiveStep step) {
    return switch (step.kind()) {
      case HEAL -> connected(servers);
      case CUTOFF, PARTITION -> new LiveNetwork(servers, step.sides(servers), List.of());
      case CUT -> withCuts(List.of(step));
      default -> this;
    };
  }

  private LiveNetwork withCuts(List<LiveStep> addedCuts) {
    List<LiveStep> all = new ArrayList<>(cuts);
    all.addAll(addedCuts);
    return new LiveNetwork(servers, sides, all);
  }

  public boolean isPartitioned() {
    return sides.size() > 1;
  }

  public boolean isConnected() {
    return !isPartitioned() && cuts.isEmpty();
  }

  /** The position of a node's side, or -1 if it is on none. */
  private int sideOf(int node) {
    for (int side = 0; side < sides.size(); side++) {
      if (sides.get(side).contains(node)) {
        return side;
      }
    }
    return -1;
  }

  /** True if the partition lies between two nodes. */
  public boolean separates(int first, int second) {
    return sideOf(first) >= 0 && sideOf(second) >= 0 && sideOf(first) != sideOf(second);
  }

  /** True if the partition separates a server from all others. */
  public boolean isolates(int server) {
    return isPartitioned()
        && IntStream.range(0, servers)
            .allMatch(other -> other == server || separates(server, other));
  }

  /** Replaces the partition by one between {@code side} and all other nodes below {@code nodes}. */
  public LiveNetwork split(Collection<Integer> side, int nodes) {
    SortedSet<Integer> rest = new TreeSet<>(IntStream.range(0, nodes).boxed().toList());
    side.forEach(rest::remove);
    return withSides(List.of(new TreeSet<>(side), rest));
  }

  /** Gives a node its own side. */
  public LiveNetwork withIsolated(int node) {
    return withNodeMoved(node, sides.size());
  }

  /** Moves a node to the largest side that it isn't on, or to its own if there is none. */
  public LiveNetwork withSideSwitched(int node) {
    int largest =
        IntStream.range(0, sides.size())
            .filter(side -> side != sideOf(node) && isPartitioned())
            .boxed()
            .max(Comparator.comparingInt(side -> sides.get(side).headSet(servers).size()))
            .orElse(sides.size());
    return withNodeMoved(node, largest);
  }

  private LiveNetwork withNodeMoved(int node, int targetSide) {
    List<SortedSet<Integer>> next = new ArrayList<>();
    sides.forEach(side -> next.add(new TreeSet<>(side)));
    next.add(new TreeSet<>());
    next.forEach(side -> side.remove(node));
    next.get(targetSide).add(node);
    return withSides(next);
  }

  private LiveNetwork withSides(List<SortedSet<Integer>> next) {
    List<SortedSet<Integer>> nonEmpty = next.stream().filter(side -> !side.isEmpty()).toList();
    return new LiveNetwork(
        servers, nonEmpty.size() > 1 ? nonEmpty : connected(servers).sides, cuts);
  }

  /** Cuts both directions of a link, or restores them if one is cut. */
  public LiveNetwork withLinkToggled(int first, int second) {
    List<LiveStep> link = List.of(LiveStep.cut(first, second), LiveStep.cut(second, first));
    List<LiveStep> rest = cuts.stream().filter(cut -> !link.contains(cut)).toList();
    return rest.equals(cuts) ? withCuts(link) : new LiveNetwork(servers, sides, rest);
  }

  /** The steps that turn this network into another. */
  public List<LiveStep> stepsTo(LiveNetwork next) {
    if (Set.copyOf(sides).equals(Set.copyOf(next.sides)) && next.cuts.containsAll(cuts)) {
      return next.cuts.stream().filter(cut -> !cuts.contains(cut)).toList();
    }
    // A partition or a heal ends all earlier cuts.
    List<LiveStep> steps = new ArrayList<>(next.cuts);
    steps.add(0, next.isPartitioned() ? LiveStep.partition(next.sides) : LiveStep.heal());
    return steps;
  }
}
