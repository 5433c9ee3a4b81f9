package paxoslab.diagnose;

import java.util.List;
import java.util.Optional;
import paxoslab.check.store.StoreChecks;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/**
 * Lists each instance that chose a store's operation in the evidence, in the order of the log. A
 * trace shows that a server has applied an instance only by its call of done.
 */
record OperationHistory(List<TraceEvent> evidence, List<TraceEvent> past, TraceIndex index) {
  String text() {
    if (!StoreChecks.isFor(index.header) || !index.header.lab().isEmpty()) {
      return "";
    }
    List<StoreChecks.LogEntry> entries = StoreChecks.after(index.header, past).entriesOf(evidence);
    List<String> rows = entries.stream().map(entry -> row(entry, entries)).toList();
    return Block.history("where each operation was chosen, and applied (done)", rows);
  }

  /** Looks at the server that replied last in the evidence, or else at any. */
  private String row(StoreChecks.LogEntry entry, List<StoreChecks.LogEntry> all) {
    Optional<Reply> answer = RunIndex.all(evidence, Reply.class).reduce((earlier, later) -> later);
    String applied =
        RunIndex.all(past, Call.class)
            .filter(call -> call.op().equals("done") && call.seq() >= entry.seq())
            .filter(done -> answer.isEmpty() || done.peer() == answer.get().from())
            .findFirst()
            .map(done -> "%s done at event %d".formatted(index.name(done.peer()), done.id()))
            .orElse(answer.map(reply -> index.name(reply.from()) + " ").orElse("") + "not done");
    List<Value> copies =
        all.stream()
            .filter(other -> other.operation().equals(entry.operation()))
            .map(StoreChecks.LogEntry::value)
            .filter(value -> Brief.of(value).equals(Brief.of(entry.value())))
            .distinct()
            .limit(2)
            .toList();
    String operation =
        entry.operation()
            + (entry.again() ? " again" : "")
            + Brief.difference(entry.value(), copies);
    return "instance %-3d %-38s %s".formatted(entry.seq(), operation, applied);
  }
}
