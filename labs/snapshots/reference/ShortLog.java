package snapshots.reference;

import java.util.ArrayList;
import java.util.List;
import raft.api.Entry;
import raft.api.Snapshot;

/** A log whose beginning is a snapshot. The entries after it keep their indexes. */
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

  /** How many entries the snapshot stands for. */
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

  /** An entry that was dropped is committed, so each leader since then has the same one. */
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

  /** Replaces the beginning by a later snapshot. The rest stays if it continues that snapshot. */
  void beginWith(Snapshot later) {
    boolean continues = has(later.lastIncludedIndex(), later.lastIncludedTerm());
    entries = new ArrayList<>(continues ? after(later.lastIncludedIndex()) : List.of());
    snapshot = later;
  }
}
