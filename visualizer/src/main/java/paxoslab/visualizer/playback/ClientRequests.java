package paxoslab.visualizer.playback;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.trace.TraceEvent;

/** The requests of a store's clients that explain other events. */
final class ClientRequests {
  private ClientRequests() {}

  /**
   * The requests behind some events, with what became of them: that for which a server proposed
   * what is chosen there, and that for which a client waited before it went on.
   */
  static BitSet of(Timeline timeline, BitSet events) {
    Map<List<Object>, TreeMap<Integer, Integer>> heard = heard(timeline);
    BitSet sent = new BitSet();
    for (int i = events.nextSetBit(0); i >= 0; i = events.nextSetBit(i + 1)) {
      int lane = timeline.lane(i);
      if (timeline.event(i) instanceof TraceEvent.Timeout waited && timeline.isClient(lane)) {
        sent.set(Math.max(0, timeline.indexOf(waited.send())));
      } else if (timeline.event(i) instanceof TraceEvent.Result r && r.isChosen()) {
        int index = i;
        timeline
            .operations()
            .at(i)
            .map(chosen -> heard.get(List.<Object>of(lane, chosen)))
            .map(requests -> requests.lowerEntry(index))
            .ifPresent(last -> sent.set(last.getValue()));
      }
    }
    BitSet asking = new BitSet();
    for (Arrow arrow : timeline.arrows()) {
      int asked = timeline.cause(arrow.start());
      boolean answers = arrow.kind() == Arrow.Kind.REPLY && asked >= 0 && asking.get(asked);
      boolean asks = sent.get(arrow.start()) && arrow.outcome() != Arrow.Outcome.LOST;
      if (arrow.end() >= 0 && (asks || answers)) {
        arrow.addTo(asking);
      }
    }
    return asking;
  }

  /**
   * Why an operation waits: its requests that were lost, and of several in a row the first. What
   * never ended was asked too often for that.
   */
  static BitSet lost(Timeline timeline, BitSet events) {
    BitSet lost = new BitSet();
    Set<ClientOperation> waiting = new HashSet<>();
    for (Arrow arrow : timeline.arrows().crossing(0, events.length() - 1)) {
      ClientOperation asked =
          timeline.isClient(arrow.from())
              ? timeline.operations().at(arrow.start()).orElse(null)
              : null;
      if (asked == null || !events.get(asked.call())) {
        continue;
      } else if (arrow.outcome() != Arrow.Outcome.LOST) {
        waiting.remove(asked);
      } else if (waiting.add(asked)
          && (!asked.isPending() || timeline.cause(arrow.start()) == asked.call())) {
        arrow.addTo(lost);
      }
    }
    return lost;
  }

  /**
   * For an operation that completed although its client asked no server: the client's last one
   * before it on the same key, whose answer it may have kept.
   */
  static Optional<ClientOperation> remembered(Timeline timeline, ClientOperation operation) {
    Optional<ClientOperation> asked = Optional.of(operation);
    return operation.isPending()
            || timeline.arrows().stream()
                .filter(arrow -> timeline.isClient(arrow.from()))
                .anyMatch(arrow -> timeline.operations().at(arrow.start()).equals(asked))
        ? Optional.empty()
        : timeline.operations().on(operation.key()).stream()
            .filter(one -> one.client() == operation.client() && one.call() < operation.call())
            .reduce((before, last) -> last);
  }

  /** By server and operation: where it got requests for that, each with where it was sent. */
  private static Map<List<Object>, TreeMap<Integer, Integer>> heard(Timeline timeline) {
    Map<List<Object>, TreeMap<Integer, Integer>> heard = new HashMap<>();
    for (Arrow arrow : timeline.arrows()) {
      if (arrow.isHeard() && timeline.isClient(arrow.from())) {
        timeline
            .operations()
            .at(arrow.start())
            .map(asked -> List.<Object>of(arrow.to(), asked))
            .map(key -> heard.computeIfAbsent(key, any -> new TreeMap<>()))
            .ifPresent(requests -> requests.put(arrow.end(), arrow.start()));
      }
    }
    return heard;
  }
}
