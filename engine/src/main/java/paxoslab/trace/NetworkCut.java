package paxoslab.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The parsed text of a {@link TraceEvent.Partition}, which says which network links are cut. */
public sealed interface NetworkCut {
  /** The nonempty groups of nodes within which messages pass. Only {@link Sides} has any. */
  default List<List<Integer>> groups() {
    return List.of();
  }

  /** The number of a node's group; -1 if it is in none. */
  default int groupOf(int node) {
    for (int group = 0; group < groups().size(); group++) {
      if (groups().get(group).contains(node)) {
        return group;
      }
    }
    return -1;
  }

  /**
   * A partition such as {@code 0 2 | 1 3}, which replaces all earlier cuts. A server that it
   * doesn't name is isolated, whereas a client that it doesn't name reaches every node.
   */
  record Sides(List<List<Integer>> groups) implements NetworkCut {
    private static final Pattern NODE = Pattern.compile("\\d{1,6}");

    /**
     * Returns this partition with a group of one added for each given server that it doesn't name.
     */
    public Sides withIsolatedServers(List<Integer> servers) {
      List<List<Integer>> allGroups = new ArrayList<>(groups);
      for (int server : servers) {
        if (groupOf(server) < 0) {
          allGroups.add(List.of(server));
        }
      }
      return new Sides(List.copyOf(allGroups));
    }
  }

  /** One direction of one link, such as {@code 0 > 1}. It adds to the earlier cuts. */
  record OneWay(int from, int to) implements NetworkCut {
    private static final Pattern TEXT = Pattern.compile("\\s*(\\d{1,6})\\s*>\\s*(\\d{1,6})\\s*");
  }

  /** Any other text, which a trace from another tool may hold. It is shown as it is. */
  record Unknown(String text) implements NetworkCut {}

  static NetworkCut parse(String text) {
    Matcher link = OneWay.TEXT.matcher(text);
    if (link.matches()) {
      return new OneWay(Integer.parseInt(link.group(1)), Integer.parseInt(link.group(2)));
    }
    List<List<Integer>> groups = new ArrayList<>();
    for (List<String> names : names(text)) {
      if (!names.stream().allMatch(Sides.NODE.asMatchPredicate())) {
        return new Unknown(text);
      }
      groups.add(names.stream().map(Integer::valueOf).toList());
    }
    return new Sides(List.copyOf(groups));
  }

  /**
   * The names in each group of a text such as {@code s0 | s1 s2}. Empty groups are left out,
   * because a test that draws its groups at random may write some.
   */
  static List<List<String>> names(String text) {
    return Stream.of(text.split("\\|"))
        .filter(group -> !group.isBlank())
        .map(group -> List.of(group.strip().split("\\s+")))
        .toList();
  }
}
