package paxoslab.lab;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Value;

/**
 * Tracks which of a lab's records each node has seen in a chosen Paxos value, and in which
 * instance. Invariants query this often, so each query indexes only the events since the previous
 * one.
 */
final class ChosenRecords {
  private record NodeAndRecord(int node, Value record) {}

  private final List<TraceEvent> run;
  private final Map<NodeAndRecord, Integer> firstInstance = new HashMap<>();
  private int eventsRead;

  /** Follows a run as it grows. */
  ChosenRecords(List<TraceEvent> run) {
    this.run = run;
  }

  /**
   * The lowest instance that the node knows to be chosen with a value that is or contains this
   * record.
   *
   * @param record must be {@linkplain Value#unqualified without package names}
   */
  OptionalInt firstInstanceWith(int node, Value record) {
    indexNewEvents();
    Integer seq = firstInstance.get(new NodeAndRecord(node, record));
    return seq == null ? OptionalInt.empty() : OptionalInt.of(seq);
  }

  private void indexNewEvents() {
    for (; eventsRead < run.size(); eventsRead++) {
      if (run.get(eventsRead) instanceof StatusIs result
          && result.isChosen()
          && result.value() != null) {
        add(result, result.value().unqualified());
      }
    }
  }

  private void add(StatusIs chosen, Value value) {
    if (value instanceof Value.Struct record) {
      firstInstance.merge(new NodeAndRecord(chosen.peer(), record), chosen.seq(), Math::min);
    }
    value.parts().forEach(part -> add(chosen, part));
  }
}
