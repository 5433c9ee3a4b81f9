package paxoslab.runner;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import paxoslab.host.NodeList;
import paxoslab.solution.LabKit;
import paxoslab.solution.Solution;
import paxoslab.trace.Header;

/**
 * Builds the header of a run's trace, which names the test, the seed, the nodes and the solution.
 */
final class RunHeaders {
  private RunHeaders() {}

  static Header create(Solution solution, LessonMethod lesson, long seed) {
    NodeList nodeList = lesson.cast();
    String role = nodeList.isStore() ? Header.Node.SERVER : Header.Node.PEER;
    List<Header.Node> nodes = new ArrayList<>();
    nodeList.names().forEach(name -> nodes.add(new Header.Node(name, role)));
    nodeList.clients().forEach(name -> nodes.add(new Header.Node(name, Header.Node.CLIENT)));

    Map<String, String> params = new LinkedHashMap<>();
    params.put(role + "s", String.valueOf(lesson.peers()));
    if (nodeList.isStore()) {
      params.put("clients", String.valueOf(lesson.clients()));
    }
    if (lesson.lab() != null) {
      params.put(Header.LAB, lesson.lab().name());
      LabKit kit = lesson.lab().kit();
      if (lesson.lab().baseLab() != null) {
        params.put(Header.ON, lesson.lab().baseLab().name());
      }
      if (kit.hasReplicatedServers()) {
        params.put(Header.GROUPS, formatGroups(kit.groups(lesson.peers()), nodeList.names()));
      }
    }
    return new Header(
        lesson.id(),
        lesson.title(),
        seed,
        params,
        nodes,
        solution.name(),
        solution.sha256(),
        Header.RPC_TIMEOUT_MICROS);
  }

  /** Lists the servers of each replica group, such as {@code s0 s1 s2 | s3 s4 s5}. */
  private static String formatGroups(List<List<Integer>> groups, List<String> names) {
    return groups.stream()
        .map(group -> group.stream().map(names::get).collect(Collectors.joining(" ")))
        .collect(Collectors.joining(" | "));
  }
}
