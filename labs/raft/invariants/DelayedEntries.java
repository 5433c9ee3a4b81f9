package raft.invariants;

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
final class DelayedEntries {
  /** How long after a request a leader may take to send its entry. It exceeds any disk sync. */
  private static final int DELAY_MILLIS = 50;

  /** Consecutive delayed entries that count as a bug. */
  private static final int MIN_CONSECUTIVE = 15;

  private record Wait(String word, Moment got, Moment sent) {
    String command() {
      return Commands.write(word);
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

  private int inARow;
  private @Nullable Wait latest;

  private DelayedEntries() {}

  /** Adds this explanation to an invariant, after its existing ones. */
  static Law in(Law law) {
    DelayedEntries all = new DelayedEntries();
    return law.receives(
            WriteArgs.class,
            (now, write) ->
                all.unsent.put(new Operation(now.node(), write.clientId(), write.opId()), now))
        .sends(EntriesArgs.class, all::sends)
        .stalls(all::stalled);
  }

  private void sends(Moment now, EntriesArgs args) {
    for (Entry entry : args.entries()) {
      sends(now, entry);
    }
  }

  private void sends(Moment now, Entry entry) {
    Operation operation = new Operation(now.node(), entry.clientId(), entry.opId());
    Moment got = unsent.remove(operation);
    if (sent.add(operation) && got != null) {
      inARow = now.millisSince(got) > DELAY_MILLIS ? inARow + 1 : 0;
      latest = new Wait(entry.word(), got, now);
    }
  }

  private void stalled(Moment end) {
    if (latest == null
        || inARow < MIN_CONSECUTIVE
        || end.millisSince(latest.sent()) > DELAY_MILLIS) {
      return;
    }
    long waited = latest.sent().millisSince(latest.got());
    Moment keeps =
        latest
            .got()
            .cause("{p} gets {other}'s %s", latest.command())
            .label("gets a command")
            .commands(latest.word())
            .at("new Entry");
    latest
        .sent()
        .step("{p} sends the entry %d ms later", waited)
        .label("sends it %d ms later", waited)
        .asks("What does {p} wait for before it sends a new entry to the other servers?")
        .breaks(
            "{p} is too slow with new entries: it sent the %s %d ms after it last received it, and each of the previous %d entries also waited over %d ms."
                .formatted(latest.command(), waited, inARow - 1, DELAY_MILLIS),
            keeps);
  }
}
