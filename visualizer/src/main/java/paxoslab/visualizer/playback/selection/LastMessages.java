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
 * Adds context to the diagram of a violation that no message proves, such as a missed deadline or
 * an exception. The context is the last few messages of the nodes that the violation names.
 */
final class LastMessages {
  /** Number of recent requests shown, enough to see what a node is doing. */
  private static final int MAX_REQUESTS = 6;

  /** If a node sends more requests than this in one step, only some are shown. */
  private static final int MAX_PER_STEP = 24;

  private LastMessages() {}

  /**
   * Adds those messages to a set of event indexes, and returns the set. Adds nothing if the
   * violation has key events ({@link Finding#marks}), or if the set already has a message of the
   * named nodes. If the violation names no running node, the messages of all nodes count.
   */
  static BitSet addIfNeeded(BitSet events, Finding finding, Timeline run) {
    int end = run.eventOf(finding);
    Relevance relevance = Protocol.of(run).relevance();
    List<Integer> namedNodes =
        finding.peer() >= 0
            ? List.of(finding.peer())
            : finding.facts().nodes().stream().filter(node -> run.killedAt(node) > end).toList();
    // A violation without a peer or evidence is attached to the run's latest event.
    boolean isAtArbitraryEvent = finding.peer() < 0 && finding.evidence().isEmpty();
    // The node of that event is drawn too, and would seem silent until then.
    Predicate<Integer> isRelevantNode =
        node -> namedNodes.contains(node) || (isAtArbitraryEvent && node == run.lane(end));
    Predicate<Arrow> isRelevant =
        arrow ->
            namedNodes.isEmpty()
                || isRelevantNode.test(arrow.from())
                || isRelevantNode.test(arrow.to());
    Predicate<Arrow> isRelevantBetweenNodes = isRelevant.and(arrow -> !arrow.loopback());
    Predicate<Arrow> isShown =
        arrow -> arrow.end() >= 0 && events.get(arrow.start()) && events.get(arrow.end());
    if (!finding.marks().isEmpty()
        || (!isAtArbitraryEvent
            && run.arrows().stream().anyMatch(isRelevantBetweenNodes.and(isShown)))) {
      return events;
    }
    Set<Integer> clients =
        events.stream().map(run::lane).filter(run::isClient).boxed().collect(Collectors.toSet());
    List<Arrow> requests =
        run.arrows().stream()
            .filter(
                isRelevantBetweenNodes.and(arrow ->
                    arrow.kind() == Arrow.Kind.REQUEST
                        && Math.max(arrow.start(), arrow.end()) <= end))
            .filter(arrow -> !relevance.isHidden(arrow))
            .filter(arrow ->
                clients.isEmpty() || !run.isClient(arrow.from()) || clients.contains(arrow.from()))
            .toList();
    var last = Set.copyOf(lastRequests(requests, run));
    events.or(run.arrows().withReplies(last::contains).get(0, end + 1));
    // A reader takes a node's own vote for granted, unless its rejection is drawn.
    long since =
        last.stream().mapToLong(arrow -> run.time(arrow.start())).min().orElse(Long.MAX_VALUE);
    run.arrows().stream()
        .filter(
            isRelevant.and(
                arrow -> arrow.loopback() && arrow.rejected() && !relevance.isHidden(arrow)))
        .filter(arrow -> run.time(arrow.start()) >= since && arrow.end() <= end)
        .forEach(arrow -> arrow.addTo(events));
    // An operation is drawn as a bar that begins at its call, and its requests start from that bar.
    Operations.of(run)
        .at(last.stream().filter(arrow -> run.isClient(arrow.from())).map(Arrow::start).toList())
        .forEach(operation -> events.set(operation.call()));
    if (finding.peer() >= 0) {
      // If the diagram hides Paxos's messages, a decision represents them.
      relevance.decisions().get(0, end + 1).stream()
          .filter(i -> run.lane(i) == finding.peer())
          .max()
          .ifPresent(decided -> {
            events.set(decided);
            run.arrows().ending(decided).forEach(arrow -> arrow.addTo(events));
          });
    }
    return ProofEvents.withRequests(events, run);
  }

  /** The last few requests. Avoids splitting a broadcast, which would seem to skip some servers. */
  private static List<Arrow> lastRequests(List<Arrow> requests, Timeline run) {
    if (requests.size() <= MAX_REQUESTS) {
      return requests;
    }
    List<Arrow> last = requests.subList(requests.size() - MAX_REQUESTS, requests.size());
    int splitColumn = run.column(requests.get(requests.size() - MAX_REQUESTS - 1).start());
    List<Arrow> completeBroadcasts =
        last.stream().filter(arrow -> run.column(arrow.start()) != splitColumn).toList();
    if (!completeBroadcasts.isEmpty()) {
      return completeBroadcasts;
    }
    List<Arrow> broadcast =
        requests.stream().filter(arrow -> run.column(arrow.start()) == splitColumn).toList();
    return broadcast.size() <= MAX_PER_STEP ? broadcast : last;
  }
}
