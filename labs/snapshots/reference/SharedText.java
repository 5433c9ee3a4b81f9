package snapshots.reference;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import paxoslab.api.StateMachine;
import raft.api.Answered;
import raft.api.Entry;
import raft.api.Snapshot;

/** The replicated state: a state machine, and each client's latest operation and result. */
final class SharedText {
  private final StateMachine<String, String, String> machine;
  private final Map<Integer, Answered> latest = new TreeMap<>();

  SharedText(StateMachine<String, String, String> machine) {
    this.machine = machine;
  }

  /** Applies a committed entry. An operation may be in the log twice, but executes once. */
  void apply(Entry entry) {
    if (!hasDone(entry.clientId(), entry.opId())) {
      String answer = machine.apply(entry.word());
      latest.put(entry.clientId(), new Answered(entry.clientId(), entry.opId(), answer));
    }
  }

  Snapshot save(int index, int term) {
    return new Snapshot(index, term, machine.save(), List.copyOf(latest.values()));
  }

  void restore(Snapshot snapshot) {
    machine.restore(snapshot.text());
    latest.clear();
    snapshot.answered().forEach(its -> latest.put(its.clientId(), its));
  }

  boolean hasDone(int client, int operation) {
    return latest.containsKey(client) && latest.get(client).opId() >= operation;
  }

  /** The result of the client's latest operation. */
  String answer(int client) {
    return latest.get(client).text();
  }
}
