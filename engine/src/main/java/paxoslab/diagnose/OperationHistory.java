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
 * Formats the "History" section of a report on the Paxos-based store. It has a row for each
 * instance that chose one of the client operations involved in the violation, and says when a
 * server applied that instance. The only sign of that in a trace is the server's call of {@code
 * done}.
 *
 * @param evidence the events that prove the violation
 * @param past all events up to the violation
 */
record OperationHistory(List<TraceEvent> evidence, List<TraceEvent> past, TraceIndex index) {
  String text() {
    if (!StoreChecks.hasClients(index.header) || !index.header.lab().isEmpty()) {
      return "";
    }
    List<StoreChecks.LogEntry> entries =
        StoreChecks.forFinishedRun(index.header, past).entriesOf(evidence);
    List<String> rows = entries.stream().map(entry -> row(entry, entries)).toList();
    return Block.history("where each operation was chosen, and applied (done)", rows);
  }

  /**
   * Formats one instance. It shows the {@code done} call of the server that sent the last reply in
   * the evidence, or of any server if there is no reply.
   */
  private String row(StoreChecks.LogEntry entry, List<StoreChecks.LogEntry> entries) {
    Optional<Reply> lastReply =
        RunIndex.eventsOfType(evidence, Reply.class).reduce((earlier, later) -> later);
    String applied =
        RunIndex.eventsOfType(past, Call.class)
            .filter(call -> call.op().equals("done") && call.seq() >= entry.seq())
            .filter(done -> lastReply.isEmpty() || done.peer() == lastReply.get().from())
            .findFirst()
            .map(done -> "%s done at event %d".formatted(index.name(done.peer()), done.id()))
            .orElse(lastReply.map(reply -> index.name(reply.from()) + " ").orElse("") + "not done");
    List<Value> lookalikes =
        entries.stream()
            .filter(other -> other.operation().equals(entry.operation()))
            .map(StoreChecks.LogEntry::value)
            .filter(value -> Brief.of(value).equals(Brief.of(entry.value())))
            .distinct()
            .limit(2)
            .toList();
    String operation =
        entry.operation()
            + (entry.isRepeat() ? " again" : "")
            + Brief.difference(entry.value(), lookalikes);
    return "instance %-3d %-38s %s".formatted(entry.seq(), operation, applied);
  }
}
