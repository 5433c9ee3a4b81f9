package snapshots.reference;

import java.util.ArrayList;
import java.util.List;
import raft.api.Entry;
import raft.api.Snapshot;

/** A log whose prefix is replaced by a snapshot. The later entries keep their indexes. */
final class ShortLog {
  private Snapshot snapshot;
  private List<Entry> entries;

  ShortLog(Snapshot snapshot, List<Entry> entries) {
    this.snapshot = snapshot;
    this.entries = new ArrayList<>(entries);
  }

  Snapshot snapshot() {
    return snapshot;
  }

  /** The entries after the snapshot. */
  List<Entry> entries() {
    return entries;
  }

  /** The number of entries that the snapshot covers. */
  private int dropped() {
    return snapshot.lastIncludedIndex();
  }

  int lastIndex() {
    return dropped() + entries.size();
  }

  Entry get(int index) {
    return entries.get(index - dropped() - 1);
  }

  /** The term of an entry that is still there, or of the snapshot's last one. */
  int termAt(int index) {
    return index == dropped() ? snapshot.lastIncludedTerm() : get(index).term();
  }

  /** A discarded entry always matches: it is committed, so every later leader has it. */
  boolean has(int index, int term) {
    return index < dropped() || (index <= lastIndex() && termAt(index) == term);
  }

  List<Entry> after(int index) {
    return List.copyOf(entries.subList(index - dropped(), entries.size()));
  }

  void add(Entry entry) {
    entries.add(entry);
  }

  void deleteFrom(int index) {
    entries.subList(index - dropped() - 1, entries.size()).clear();
  }

  /** Installs a later snapshot, and keeps the entries after it if the log matches its end. */
  void beginWith(Snapshot later) {
    boolean continues = has(later.lastIncludedIndex(), later.lastIncludedTerm());
    entries = new ArrayList<>(continues ? after(later.lastIncludedIndex()) : List.of());
    snapshot = later;
  }
}
