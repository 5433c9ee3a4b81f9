package paxoslab.visualizer.playback.selection;

import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ServerStores;

/**
 * Context for a violation that no message proves, such as a missed deadline or an exception: what
 * the nodes that it names did last.
 */
final class LastMessages {
  /** So many requests show what a node is busy with. */
  private static final int LAST = 6;

  private LastMessages() {}

  /**
   * If some events show no message of the nodes that a violation names, this adds their last
   * requests, with the replies. If it names none, any node counts.
   */
  static BitSet orElse(BitSet events, Finding finding, Timeline run) {
    List<Integer> named = finding.peer() >= 0 ? List.of(finding.peer()) : finding.facts().nodes();
    Predicate<Arrow> theirs =
        a ->
            !a.loopback()
                && (named.isEmpty() || named.contains(a.from()) || named.contains(a.to()));
    if (!finding.marks().isEmpty()
        || run.arrows().stream()
            .anyMatch(
                theirs.and(a -> a.end() >= 0 && events.get(a.start()) && events.get(a.end())))) {
      return events;
    }
    int end = run.indexOf(finding);
    Set<Integer> clients =
        events.stream().map(run::lane).filter(run::isClient).boxed().collect(Collectors.toSet());
    List<Arrow> requests =
        run.arrows().stream()
            .filter(
                theirs.and(
                    a -> a.kind() == Arrow.Kind.REQUEST && Math.max(a.start(), a.end()) <= end))
            .filter(a -> !run.foldsPaxos() || a.isOfClient(run))
            .filter(a -> clients.isEmpty() || !run.isClient(a.from()) || clients.contains(a.from()))
            .toList();
    var last = Set.copyOf(requests.subList(Math.max(0, requests.size() - LAST), requests.size()));
    events.or(run.arrows().withAnswers(last::contains).get(0, end + 1));
    // A client's request comes out of the bar of its operation.
    Operations.of(run)
        .at(last.stream().filter(a -> run.isClient(a.from())).map(Arrow::start).toList())
        .forEach(one -> events.set(one.call()));
    if (run.foldsPaxos() && finding.peer() >= 0) {
      // Where Paxos is folded, a decision stands for the messages between the servers.
      ServerStores.of(run).changes().get(0, end + 1).stream()
          .filter(i -> run.lane(i) == finding.peer())
          .max()
          .ifPresent(
              decided -> {
                events.set(decided);
                run.arrows().ending(decided).forEach(arrow -> arrow.addTo(events));
              });
    }
    return ProofEvents.withRequests(events, run);
  }
}
