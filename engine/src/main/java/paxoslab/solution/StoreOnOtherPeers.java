package paxoslab.solution;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.stream.Stream;
import paxoslab.api.AppendArgs;
import paxoslab.api.GetArgs;
import paxoslab.api.PutArgs;
import paxoslab.solution.bytecode.CompiledClasses;

/**
 * Combines the servers of one solution (of part B or a lab) with the consensus peers of another.
 */
final class StoreOnOtherPeers {
  private StoreOnOtherPeers() {}

  static Solution of(Solution store, Solution peers) {
    if (packageOf(store).equals(packageOf(peers))) {
      throw new SolutionException(
          "%s and %s are both in package %s; choose peers of another package, such as --base reference"
              .formatted(store.name(), peers.name(), packageOf(store)));
    }
    return of(store, peers, new SolutionName(store.name(), peers.name()).stored(), false);
  }

  /**
   * Combines two solutions of one student, so the peers' lines stay visible, and their forbidden
   * code counts.
   */
  static Solution ofOneStudent(Solution store, Solution peers) {
    return of(store, peers, store.name(), true);
  }

  private static Solution of(Solution store, Solution peers, String name, boolean own) {
    boolean stops = store.form() == null;
    Map<String, byte[]> all = new LinkedHashMap<>();
    peers
        .classes()
        .forEach((type, bytes) -> all.put(type, own ? bytes : CompiledClasses.withoutLines(bytes)));
    all.putAll(store.classes());
    Map<String, String> sources = new LinkedHashMap<>(own ? peers.sources() : Map.of());
    sources.putAll(store.sources());
    // Handlers of servers come from the store's solution.
    Set<String> withoutWait = new HashSet<>(peers.withoutWait());
    Stream.of(GetArgs.class, PutArgs.class, AppendArgs.class)
        .forEach(type -> withoutWait.remove(type.getName()));
    if (!store.kit().isPaxos()) {
      store.withoutWait().stream()
          .filter(request -> request.startsWith(store.kit().apiPackage()))
          .forEach(withoutWait::add);
    }
    return new Solution(
        name,
        own ? Sources.withPeers(store.sha256(), peers.sha256()) : store.sha256(),
        peers.peerClass(),
        store.serverClass(),
        own
            ? Stream.concat(store.refusals().stream(), peers.refusals().stream()).toList()
            : store.refusals(),
        store.suspects(),
        store.leftOut(),
        all,
        sources,
        withoutWait,
        store.kit(),
        stops
            ? null
            : new SteppableSolution(usual -> of(store.stopping(), peers.stopping(), name, own)),
        new PriorityBlockingQueue<>());
  }

  private static String packageOf(Solution solution) {
    String name = solution.peerClass();
    return name.substring(0, name.lastIndexOf('.'));
  }
}
