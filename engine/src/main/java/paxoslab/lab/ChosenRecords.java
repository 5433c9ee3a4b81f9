package paxoslab.lab;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.wire.Value;

/**
 * Tracks the records that each node knows to be chosen. Reads each event only once, because
 * invariants query it often.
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

  /** The first instance whose value is or contains this record, whose types have no packages. */
  OptionalInt instance(int node, Value record) {
    for (; eventsRead < run.size(); eventsRead++) {
      if (run.get(eventsRead) instanceof Result result
          && result.isChosen()
          && result.value() != null) {
        add(result, result.value().unqualified());
      }
    }
    Integer seq = firstInstance.get(new NodeAndRecord(node, record));
    return seq == null ? OptionalInt.empty() : OptionalInt.of(seq);
  }

  private void add(Result chosen, Value value) {
    if (value instanceof Value.Sequence list) {
      list.items().forEach(item -> add(chosen, item));
    } else if (value instanceof Value.Struct record) {
      firstInstance.merge(new NodeAndRecord(chosen.peer(), record), chosen.seq(), Math::min);
      record.fields().forEach(field -> add(chosen, field.value()));
    }
  }
}
