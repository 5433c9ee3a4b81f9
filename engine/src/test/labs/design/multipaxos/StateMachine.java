package paxoslab.student.design;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import paxoslab.student.design.Protocol.Command;
import paxoslab.student.design.Protocol.Entry;
import paxoslab.student.design.Protocol.Session;
import paxoslab.student.design.Protocol.Snapshot;

/** The keys and values, and the sessions that make a repeated command harmless. */
final class StateMachine {
  private final Map<String, String> values = new TreeMap<>();
  private final Map<Integer, Session> sessions = new TreeMap<>();
  private long applied;

  /** The last executed slot. Slots count from 1. */
  long applied() {
    return applied;
  }

  Session session(int clientId) {
    return sessions.getOrDefault(clientId, new Session(clientId, 0, ""));
  }

  boolean hasExecuted(Command command) {
    return session(command.clientId()).opId() >= command.opId();
  }

  void applyNext(List<Command> batch) {
    for (Command command : batch) {
      // A retry can put one command into several slots.
      if (!hasExecuted(command)) {
        String result = execute(command);
        sessions.put(command.clientId(), new Session(command.clientId(), command.opId(), result));
      }
    }
    applied++;
  }

  private String execute(Command command) {
    return switch (command.kind()) {
      case GET -> values.getOrDefault(command.key(), "");
      case APPEND -> values.merge(command.key(), command.value(), String::concat);
      case PUT -> {
        values.put(command.key(), command.value());
        yield "";
      }
    };
  }

  Snapshot snapshot() {
    List<Entry> entries =
        values.entrySet().stream().map(e -> new Entry(e.getKey(), e.getValue())).toList();
    return new Snapshot(applied, entries, List.copyOf(sessions.values()));
  }

  void restore(Snapshot snapshot) {
    applied = snapshot.slot();
    values.clear();
    snapshot.entries().forEach(entry -> values.put(entry.key(), entry.value()));
    sessions.clear();
    snapshot.sessions().forEach(session -> sessions.put(session.clientId(), session));
  }
}
