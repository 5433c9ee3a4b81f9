package raft.invariants;

import java.util.List;
import java.util.Optional;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs.Place;
import raft.api.Entry;

/**
 * The log on a server's disk. If it agrees with a wrong message, then the log is wrong, and the
 * code that last changed it is closer to the bug than the code that reports it.
 *
 * @param covered the last index of its snapshot
 * @param changed the write that last changed these entries
 */
record SavedLog(int covered, List<Entry> log, Moment changed) {
  /**
   * The log on a server's disk; empty if the disk has records that no leader sent, such as a
   * placeholder for index 0.
   */
  static Optional<SavedLog> of(Moment now, SentEntries entries) {
    List<Entry> log = now.onDisk(Entry.class);
    return now.lastChange(Entry.class)
        .filter(write -> log.stream().allMatch(entries::has))
        .map(write -> new SavedLog(SnapshotLaws.onDisk(now).lastIncludedIndex(), log, write));
  }

  boolean endsWith(Place end) {
    return end.index() == covered + log.size() && has(end);
  }

  boolean lacks(Place place) {
    return place.index() > covered && !has(place);
  }

  private boolean has(Place place) {
    int position = place.index() - covered - 1;
    return position >= 0 && position < log.size() && log.get(position).term() == place.term();
  }

  /** The write as the cause of a violation. */
  Moment cause() {
    return changed
        .cause("{p} changes the entries on its disk for the last time")
        .label("last change to saved entries");
  }

  /** A sentence on the disk's contents, to append to a report. */
  String sentence() {
    String count = MatchIndex.entries(log.size());
    return covered == 0
        ? " Its disk has %s.".formatted(count)
        : " Its disk has %s and a snapshot up to entry %d.".formatted(count, covered);
  }
}
