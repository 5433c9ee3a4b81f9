package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import raft.api.EntriesArgs;
import raft.api.Entry;
import raft.api.WriteArgs;

/** Detects a leader that delays new entries until its next heartbeat, to explain a slow test. */
final class DelayedEntryDiagnosis {
  /** How long after a request a leader may take to send its entry. It exceeds any disk sync. */
  private static final int MAX_DELAY_MILLIS = 50;

  /** Consecutive delayed entries that count as a bug. */
  private static final int MIN_CONSECUTIVE = 15;

  /** When a leader received a client's command, and when it first sent the entry. */
  private record Wait(String word, Moment received, Moment sent) {
    String command() {
      return RaftPhrases.describeWrite(word);
    }
  }

  private record Operation(String server, int clientId, int opId) {}

  /** By server and operation: when its request arrived, until the server sends its entry. */
  private final Map<Operation, Moment> unsent = new HashMap<>();

  /**
   * The operations whose entries each server has sent, so that a retry doesn't count as a delayed
   * entry.
   */
  private final Set<Operation> sent = new HashSet<>();

  private int consecutiveDelays;
  private @Nullable Wait latestWait;

  private DelayedEntryDiagnosis() {}

  /**
   * Adds handlers to an invariant, so that it reports this bug if a test fails without a violation.
   */
  static Law addTo(Law law) {
    DelayedEntryDiagnosis checker = new DelayedEntryDiagnosis();
    return law.receives(
            WriteArgs.class,
            (now, write) ->
                checker.unsent.put(new Operation(now.node(), write.clientId(), write.opId()), now))
        .sends(EntriesArgs.class, checker::recordRequest)
        .stalls(checker::explainStall);
  }

  private void recordRequest(Moment now, EntriesArgs args) {
    for (Entry entry : args.entries()) {
      recordEntry(now, entry);
    }
  }

  private void recordEntry(Moment now, Entry entry) {
    Operation operation = new Operation(now.node(), entry.clientId(), entry.opId());
    Moment received = unsent.remove(operation);
    if (sent.add(operation) && received != null) {
      consecutiveDelays = now.millisSince(received) > MAX_DELAY_MILLIS ? consecutiveDelays + 1 : 0;
      latestWait = new Wait(entry.word(), received, now);
    }
  }

  private void explainStall(Moment end) {
    if (latestWait == null
        || consecutiveDelays < MIN_CONSECUTIVE
        || end.millisSince(latestWait.sent()) > MAX_DELAY_MILLIS) {
      return;
    }
    long waited = latestWait.sent().millisSince(latestWait.received());
    Moment arrivalStep =
        latestWait
            .received()
            .cause("{p} gets {other}'s %s", latestWait.command())
            .label("gets a command")
            .commands(latestWait.word())
            .at("new Entry");
    latestWait
        .sent()
        .step("{p} sends the entry %d ms later", waited)
        .label("sends it %d ms later", waited)
        .asks("What does {p} wait for before it sends a new entry to the other servers?")
        .breaks(
            headline("{p} is too slow with new entries")
                .detail(
                    "it sent the %s %d ms after it last received it, and each of the previous %d entries also waited over %d ms",
                    latestWait.command(), waited, consecutiveDelays - 1, MAX_DELAY_MILLIS),
            arrivalStep);
  }
}
