package paxoslab.runner;

import java.lang.reflect.Parameter;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import paxoslab.junit.Cluster;
import paxoslab.junit.Peers;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;

/**
 * The numbers of nodes in a test, read from the annotation on its method's parameter.
 *
 * @param sizes the numbers of peers or servers, of which each seed uses one
 * @param clients the number of clients; 0 if there is no store
 */
record LessonSetup(List<Integer> sizes, int clients) {
  /** Reads a cluster, store or service parameter; empty for other types, or without annotation. */
  static Optional<LessonSetup> fromParameter(Parameter parameter) {
    Peers peers = parameter.getAnnotation(Peers.class);
    Servers servers = parameter.getAnnotation(Servers.class);
    if (parameter.getType() == Cluster.class && peers != null) {
      return ifValid(peers.value(), peers.or(), /* minSize= */ 1, /* clients= */ 0);
    }
    // A lab other than Paxos declares how many servers it needs.
    int minSize = parameter.getType() == Service.class ? 0 : 1;
    if (Service.class.isAssignableFrom(parameter.getType())
        && servers != null
        && servers.clients() > 0) {
      return ifValid(servers.value(), servers.or(), minSize, servers.clients());
    }
    return Optional.empty();
  }

  private static Optional<LessonSetup> ifValid(int first, int[] others, int minSize, int clients) {
    List<Integer> sizes =
        IntStream.concat(IntStream.of(first), IntStream.of(others)).boxed().toList();
    return sizes.stream().allMatch(size -> size >= minSize)
        ? Optional.of(new LessonSetup(sizes, clients))
        : Optional.empty();
  }
}
