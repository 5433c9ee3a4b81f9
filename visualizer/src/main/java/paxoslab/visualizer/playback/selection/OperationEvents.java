package paxoslab.visualizer.playback.selection;

import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Relevance;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ServerStores;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * Selects the client operations that a diagram needs in order to explain some <i>focus events</i>.
 * For example, a stale read needs the write whose value it returned, and the write that replaced
 * that value. Events are given by id.
 */
record OperationEvents(Timeline timeline, Relevance relevance) {
  /** The operations in the proof of a wrong result are all drawn if there are at most this many. */
  private static final int MAX_PROOF_OPERATIONS = 4;

  /**
   * The focus events, with the call, decision and result of each related operation. Any repeated
   * execution of an operation is included too.
   */
  BitSet select(Collection<Integer> focusEvents) {
    BitSet events = new BitSet();
    focusEvents.forEach(events::set);
    Operations operations = Operations.of(timeline);
    for (TimelineOperation operation : operations.all()) {
      ServerStores.of(timeline).repeatedDecisions(operation).forEach(events::set);
    }
    ObjectHistory.of(timeline)
        .repeatedWrite()
        .ifPresent(repetition -> events.set(repetition.from()));
    operations.at(focusEvents).stream().flatMapToInt(relevance::requests).forEach(events::set);
    for (TimelineOperation operation : relatedOperations(focusEvents)) {
      // The result and the decision are -1 if they never happen.
      IntStream.of(operation.call(), operation.result(), operations.chosenAt(operation))
          .filter(index -> index >= operation.call())
          .forEach(events::set);
    }
    return events;
  }

  /** The operations of the focus events, and those that explain their results. */
  private Set<TimelineOperation> relatedOperations(Collection<Integer> focusEvents) {
    Set<TimelineOperation> related = new LinkedHashSet<>();
    for (TimelineOperation operation : Operations.of(timeline).at(focusEvents)) {
      related.add(operation);
      sourceOfCachedResult(operation).ifPresent(related::add);
      related.addAll(ObjectHistory.of(timeline).writesAround(timeline, operation));
    }
    for (Finding finding : timeline.trace().findings()) {
      boolean concernsResults =
          finding.kind() == Finding.Kind.REPEATED || finding.kind() == Finding.Kind.WRONG_ANSWER;
      List<TimelineOperation> inProof = Operations.of(timeline).at(finding.evidence());
      if (concernsResults
          && focusEvents.contains(timeline.eventOf(finding))
          && inProof.size() <= MAX_PROOF_OPERATIONS) {
        related.addAll(inProof);
      }
    }
    return related;
  }

  /**
   * If an operation completed without any request, returns the client's previous operation on the
   * same key, whose result the client may have cached.
   */
  private Optional<TimelineOperation> sourceOfCachedResult(TimelineOperation operation) {
    if (operation.isPending() || !Operations.of(timeline).messages(operation).isEmpty()) {
      return Optional.empty();
    }
    return Operations.of(timeline).onKey(operation.key()).stream()
        .filter(other -> other.client() == operation.client() && other.call() < operation.call())
        .reduce((_, later) -> later);
  }
}
