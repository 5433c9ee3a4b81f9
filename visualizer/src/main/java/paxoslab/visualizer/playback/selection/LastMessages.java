package paxoslab.visualizer.playback.selection;

import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.protocol.Relevance;
import paxoslab.visualizer.playback.state.Operations;

/**
 * Context for a violation that no message proves, such as a missed deadline or an exception: what
 * the nodes that it names did last.
 */
final class LastMessages {
  /** Number of recent requests shown, enough to see what a node is doing. */
  private static final int LAST = 6;

  /** If a node sends more requests than this in one step, only some are shown. */
  private static final int MAX_PER_STEP = 24;

  private LastMessages() {}

  /**
   * Adds the last requests and replies of the nodes that a violation names, unless the events
   * already include one of their messages. If it names no running node, any node counts.
   */
  static BitSet orElse(BitSet events, Finding finding, Timeline run) {
    int end = run.indexOf(finding);
    Relevance relevance = Protocol.of(run).relevance();
    List<Integer> named =
        finding.peer() >= 0
            ? List.of(finding.peer())
            : finding.facts().nodes().stream().filter(node -> run.killedAt(node) > end).toList();
    // A violation without a peer or evidence is attached to the run's latest event.
    boolean anywhere = finding.peer() < 0 && finding.evidence().isEmpty();
    // The node of that event is drawn too, and would seem silent until then.
    Predicate<Integer> counts = node -> named.contains(node) || (anywhere && node == run.lane(end));
    Predicate<Arrow> touches = a -> named.isEmpty() || counts.test(a.from()) || counts.test(a.to());
    Predicate<Arrow> theirs = touches.and(a -> !a.loopback());
    Predicate<Arrow> shown = a -> a.end() >= 0 && events.get(a.start()) && events.get(a.end());
    if (!finding.marks().isEmpty()
        || (!anywhere && run.arrows().stream().anyMatch(theirs.and(shown)))) {
      return events;
    }
    Set<Integer> clients =
        events.stream().map(run::lane).filter(run::isClient).boxed().collect(Collectors.toSet());
    List<Arrow> requests =
        run.arrows().stream()
            .filter(
                theirs.and(
                    a -> a.kind() == Arrow.Kind.REQUEST && Math.max(a.start(), a.end()) <= end))
            .filter(a -> !relevance.isFolded(a))
            .filter(a -> clients.isEmpty() || !run.isClient(a.from()) || clients.contains(a.from()))
            .toList();
    var last = Set.copyOf(last(requests, run));
    events.or(run.arrows().withReplies(last::contains).get(0, end + 1));
    // A reader takes a node's own vote for granted, unless its rejection is drawn.
    long since = last.stream().mapToLong(a -> run.time(a.start())).min().orElse(Long.MAX_VALUE);
    run.arrows().stream()
        .filter(touches.and(a -> a.loopback() && a.rejected() && !relevance.isFolded(a)))
        .filter(a -> run.time(a.start()) >= since && a.end() <= end)
        .forEach(a -> a.addTo(events));
    // Keep the call, because a client's request starts from its operation's bar.
    Operations.of(run)
        .at(last.stream().filter(a -> run.isClient(a.from())).map(Arrow::start).toList())
        .forEach(one -> events.set(one.call()));
    if (finding.peer() >= 0) {
      // If the diagram hides Paxos's messages, a decision represents them.
      relevance.decisions().get(0, end + 1).stream()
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

  /** The last few requests. A part of a broadcast would suggest that the others weren't asked. */
  private static List<Arrow> last(List<Arrow> requests, Timeline run) {
    if (requests.size() <= LAST) {
      return requests;
    }
    List<Arrow> last = requests.subList(requests.size() - LAST, requests.size());
    int cut = run.column(requests.get(requests.size() - LAST - 1).start());
    List<Arrow> whole = last.stream().filter(a -> run.column(a.start()) != cut).toList();
    if (!whole.isEmpty()) {
      return whole;
    }
    List<Arrow> step = requests.stream().filter(a -> run.column(a.start()) == cut).toList();
    return step.size() <= MAX_PER_STEP ? step : last;
  }
}
