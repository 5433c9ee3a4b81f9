package paxoslab.student.design;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import paxoslab.api.Env;
import paxoslab.student.design.Messages.Done;
import paxoslab.student.design.Messages.Entry;
import paxoslab.student.design.Messages.Kind;
import paxoslab.student.design.Messages.Pair;
import paxoslab.student.design.Messages.Snapshot;
import paxoslab.student.design.Messages.Submit;

/** The log after a snapshot, and the store that its committed entries have built. */
final class Log {
  /** More applied entries than this are replaced by a snapshot. */
  private static final int MOST_APPLIED = 20;

  private record Saved(Snapshot snapshot, List<Entry> entries) {}

  private final Env env;
  private final List<Entry> entries = new ArrayList<>();
  private final Map<String, Pair> values = new TreeMap<>();
  private final Map<Integer, Done> done = new TreeMap<>();
  Snapshot snapshot;
  int applied;

  Log(Env env) {
    this.env = env;
    Saved saved =
        env.disk().read("log", new Saved(new Snapshot(0, 0, List.of(), List.of()), List.of()));
    entries.addAll(saved.entries());
    restore(saved.snapshot());
  }

  int last() {
    return snapshot.index() + entries.size();
  }

  int termAt(int index) {
    return index == snapshot.index() ? snapshot.term() : after(index - 1).get(0).term();
  }

  /** A view of the entries after an index. */
  List<Entry> after(int index) {
    return entries.subList(index - snapshot.index(), entries.size());
  }

  /** Adds those of the entries after an index that the log lacks. */
  void add(int index, List<Entry> more) {
    if (index + more.size() > last()) {
      entries.addAll(more.subList(last() - index, more.size()));
      save();
    }
  }

  /** Takes another server's log in place of all that isn't applied. */
  void replace(Snapshot base, List<Entry> more) {
    if (base.index() > applied) {
      entries.clear();
      restore(base);
    } else {
      after(applied).clear();
    }
    entries.addAll(more.subList(Math.min(applied - base.index(), more.size()), more.size()));
    save();
  }

  void applyUpTo(int commit) {
    while (applied < commit) {
      Submit command = after(applied++).get(0).command();
      env.claim("the command at index " + applied, command);
      if (!hasDone(command)) {
        done.put(command.clientId(), new Done(command.clientId(), command.opId(), apply(command)));
      }
    }
    if (applied - snapshot.index() > MOST_APPLIED) {
      int term = termAt(applied);
      entries.subList(0, applied - snapshot.index()).clear();
      snapshot =
          new Snapshot(applied, term, List.copyOf(values.values()), List.copyOf(done.values()));
      save();
    }
  }

  private String apply(Submit command) {
    String key = command.key();
    String value = (command.kind() == Kind.PUT ? "" : valueOf(key)) + command.value();
    values.put(key, new Pair(key, value));
    return command.kind() == Kind.PUT ? "" : value;
  }

  String valueOf(String key) {
    return values.containsKey(key) ? values.get(key).value() : "";
  }

  boolean hasDone(Submit command) {
    Done latest = done.get(command.clientId());
    return latest != null && latest.opId() >= command.opId();
  }

  String resultFor(int client) {
    return done.get(client).result();
  }

  private void restore(Snapshot saved) {
    snapshot = saved;
    applied = saved.index();
    values.clear();
    done.clear();
    saved.values().forEach(pair -> values.put(pair.key(), pair));
    saved.done().forEach(latest -> done.put(latest.clientId(), latest));
  }

  private void save() {
    env.disk().write("log", new Saved(snapshot, entries));
  }
}
