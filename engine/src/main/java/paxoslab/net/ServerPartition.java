package paxoslab.net;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import paxoslab.trace.NetworkCut;

/**
 * A partition of the servers of a real run, as a user typed it.
 *
 * @param groups the servers' indexes on each side, in ascending order; none is empty
 */
record ServerPartition(List<List<Integer>> groups) {
  /**
   * Parses groups such as {@code s0 | s1 s2}. The servers that aren't named form one more group.
   *
   * @param nodeNamed gives a server's index, and throws for an unknown name
   * @throws IllegalArgumentException if all servers stay together
   */
  static ServerPartition parse(String text, int serverCount, ToIntFunction<String> nodeNamed) {
    List<List<String>> namedGroups = NetworkCut.names(text);
    int[] groupByNode = new int[serverCount];
    Arrays.fill(groupByNode, namedGroups.size());
    for (int group = 0; group < namedGroups.size(); group++) {
      for (String name : namedGroups.get(group)) {
        groupByNode[nodeNamed.applyAsInt(name)] = group;
      }
    }
    Map<Integer, List<Integer>> nodesByGroup =
        IntStream.range(0, serverCount)
            .boxed()
            .collect(
                Collectors.groupingBy(
                    node -> groupByNode[node], TreeMap::new, Collectors.toList()));
    if (nodesByGroup.size() == 1) {
      throw new IllegalArgumentException("\"" + text + "\" leaves all servers together");
    }
    return new ServerPartition(List.copyOf(nodesByGroup.values()));
  }

  boolean hasMajority() {
    int serverCount = groups.stream().mapToInt(List::size).sum();
    return groups.stream().anyMatch(group -> 2 * group.size() > serverCount);
  }

  /** All groups, in the format that {@link #parse} reads. */
  String format(Function<Integer, String> nameOfNode) {
    return groups.stream()
        .map(group -> group.stream().map(nameOfNode).collect(Collectors.joining(" ")))
        .collect(Collectors.joining(" | "));
  }
}
