package raft.invariants;

import java.util.List;
import java.util.Optional;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs.Place;
import raft.api.Entry;

/**
 * The log on a server's disk, which reports use to locate a bug. If a server sends a wrong
 * description of its log, and its disk matches that description, then the bug is in the code that
 * wrote the log, and not in the code that sent the message.
 *
 * @param snapshotIndex the last index of its snapshot
 * @param log the entries after that snapshot
 * @param lastWrite the write that last changed these entries
 */
record SavedLog(int snapshotIndex, List<Entry> log, Moment lastWrite) {
  /**
   * Reads the log on the disk of this moment's server. Returns empty if its last write is unknown,
   * or if it has entries that no leader sent, such as a placeholder for index 0.
   */
  static Optional<SavedLog> read(Moment now, SentEntries entries) {
    List<Entry> log = now.onDisk(Entry.class);
    return now.lastChange(Entry.class)
        .filter(_ -> log.stream().allMatch(entries::has))
        .map(write ->
            new SavedLog(SnapshotLaws.snapshotOnDisk(now).lastIncludedIndex(), log, write));
  }

  boolean endsWith(Place end) {
    return end.index() == snapshotIndex + log.size() && has(end);
  }

  boolean lacks(Place place) {
    return place.index() > snapshotIndex && !has(place);
  }

  private boolean has(Place place) {
    int position = place.index() - snapshotIndex - 1;
    return position >= 0 && position < log.size() && log.get(position).term() == place.term();
  }

  /** The write as the cause of a violation. */
  Moment cause() {
    return lastWrite
        .cause("{p} changes the entries on its disk for the last time")
        .label("last change to saved entries");
  }

  /** A sentence on the disk's contents, without a full stop. */
  String sentence() {
    String count = MatchIndexDiagnosis.formatEntryCount(log.size());
    return snapshotIndex == 0
        ? "Its disk has %s".formatted(count)
        : "Its disk has %s and a snapshot up to entry %d".formatted(count, snapshotIndex);
  }
}
