package paxoslab.check.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import paxoslab.history.ClientHistory;
import paxoslab.history.ClientHistory.Linearizable;
import paxoslab.history.ClientHistory.Undecided;
import paxoslab.history.ClientHistory.WrongResult;
import paxoslab.history.ClientOperation;
import paxoslab.history.KeyValueStore;
import paxoslab.history.SearchLimits;
import paxoslab.rules.Cause;
import paxoslab.rules.StoreRules;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;

/**
 * Checks the results that clients receive from the key-value store on Paxos (part B), whose
 * operations are get, put and append.
 *
 * <p>During the run, it checks that a client completes an operation only after some server has
 * replied DONE. Linearizability is checked at the end, because a later event may justify an earlier
 * read. {@link StoreResultDiagnosis} explains a wrong result.
 */
public final class StoreChecks {

  private final Header header;
  private final ClientHistory history;
  private final Consumer<Finding> sink;
  private final List<ClientOperation> completed = new ArrayList<>();

  private final PaxosCallLog log;

  /** Only the first operation that completes without a DONE is reported. */
  private boolean reportedUnanswered;

  /**
   * Creates the checks for one run.
   *
   * @param run must contain each event before it is passed to {@link #on}
   * @param meter receives the number of states that each linearizability search has examined
   */
  public StoreChecks(Header header, RunIndex run, Consumer<Finding> sink, LongConsumer meter) {
    this.header = header;
    this.history =
        new ClientHistory(
            header,
            run,
            KeyValueStore.MODEL,
            (operation, event) -> StoreOperations.historyEntry(header, operation, event),
            SearchLimits.DEFAULT.withMeter(meter));
    this.log = new PaxosCallLog(header.peers(), run);
    this.sink = sink;
  }

  /** Whether the run has clients, and so something to check. */
  public static boolean hasClients(Header header) {
    return header.nodes().stream().anyMatch(n -> n.role().equals(Header.Node.CLIENT));
  }

  public void on(TraceEvent event) {
    log.on(event);

    ClientOperation finished = history.add(event); // Non-null if the event completes an operation.
    if (finished != null) {
      completed.add(finished);
      if (!reportedUnanswered
          && finished.receivedReplies().stream().noneMatch(StoreOperations::isDoneReply)) {
        reportedUnanswered = true;
        sink.accept(unansweredViolation(finished));
      }
    }
  }

  /** Checks that the results are linearizable. Call it after the last event. */
  public void end() {
    switch (history.check()) {
      case Linearizable _ -> {}
      case Undecided undecided -> sink.accept(warning(undecided));
      case WrongResult wrong ->
          sink.accept(new StoreResultDiagnosis(header, history, completed, log).explain(wrong));
    }
  }

  /** A history that was too hard to check gets only a warning, because it may be correct. */
  private Finding warning(Undecided undecided) {
    String text =
        "it is unknown whether the results for key %s are linearizable: %s"
            .formatted(undecided.key(), undecided.reason());
    return history
        .createViolation(
            StoreRules.KV_LINEARIZABLE,
            completed.getLast(),
            /* blamedRequest= */ null,
            text,
            List.of())
        .asAdvice();
  }

  /** The violation for a client that returned without a DONE from any server. */
  private Finding unansweredViolation(ClientOperation operation) {
    List<Send> sends = operation.sends();
    List<Reply> replies = operation.receivedReplies();
    String actual;
    if (sends.isEmpty()) {
      actual = "it had sent no request";
    } else if (replies.isEmpty()) {
      actual = "no reply had arrived";
    } else {
      actual = history.nodeName(replies.getLast().from()) + " had replied RETRY";
    }
    String text =
        "%s completed although its client had received no DONE: %s."
            .formatted(history.describe(operation), actual);
    List<TraceEvent> evidence = new ArrayList<>(sends);
    evidence.addAll(replies);
    evidence.add(operation.call());
    Send last = sends.isEmpty() ? null : sends.getLast();
    return history
        .createViolation(StoreRules.KV_ANSWERED, operation, last, text, evidence)
        .because(sends.isEmpty() ? Cause.NOBODY_ASKED : null);
  }
}
