package paxoslab.junit;

import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.lab.InstalledLab;
import paxoslab.solution.Solution;

/**
 * The lab and solution under test. They determine which operations and crashes a randomized test
 * may use.
 */
record SearchSpace(InstalledLab lab, Solution solution, int servers) {
  /** Whether this node may crash and restart. */
  boolean mayCrash(int node) {
    return node < servers && lab.mayCrash(node, servers);
  }

  /** The sets of servers that each need only a majority to make progress. */
  List<List<Integer>> majorityGroups() {
    return !lab.kit().hasReplicatedServers() && lab.declaration().needsOnlyMajority()
        ? List.of(IntStream.range(0, servers).boxed().toList())
        : lab.kit().groups(servers);
  }

  /** True if a method of the solution still throws the skeleton's exception. */
  boolean hasStubs() {
    return solution.classes().values().stream()
        .anyMatch(
            code -> new String(code, StandardCharsets.ISO_8859_1).contains("not implemented yet"));
  }

  /** The clients' operations, without default methods that the solution doesn't implement. */
  List<Method> operations() {
    return Stream.of(lab.client().getMethods())
        .filter(method -> !method.isDefault() || solution.clientHas(method.getName()))
        .sorted(Comparator.comparing(Method::getName))
        .toList();
  }
}
