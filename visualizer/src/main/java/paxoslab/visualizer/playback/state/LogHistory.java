package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/**
 * Stores each server's replicated log, commit index and snapshot length after every event of a run,
 * for the visualizer to draw. {@link LogInference} infers the changes from messages and disk
 * writes, and records them in event order through the package-private methods. The public methods
 * then look up any moment.
 *
 * <p>This class models a Raft log, in which a conflicting entry truncates the rest. {@link SlotLog}
 * models Multi-Paxos. In both, a snapshot doesn't shorten the list of entries, but only marks a
 * prefix.
 *
 * <p>An {@code index} is always an event's position in the timeline, and never a position in a log.
 * A {@code lane} is a server's number.
 */
public sealed class LogHistory permits SlotLog {
  /** Limits the log positions taken from messages, because a buggy server may send any number. */
  static final int MAX_ENTRIES = 10_000;

  private static final int NO_EPOCH = -1;

  private final String name;
  private final String epochName;
  private final ChangingValues<Integer, List<Entry>> logs = new ChangingValues<>(List.of());
  private final ChangingValues<Integer, Integer> commitIndexes = new ChangingValues<>(0);

  /** By lane, the highest commit index so far, even if its entries were later replaced. */
  private final Map<Integer, Integer> highestCommitIndexes = new HashMap<>();

  /** How many of its first entries a server has replaced by a snapshot. */
  private final ChangingValues<Integer, Integer> snapshotLengths = new ChangingValues<>(0);

  /** The events at which a server announces a commit index higher than any that it had before. */
  private final BitSet ownCommits = new BitSet();

  /**
   * A log entry.
   *
   * @param text its label, such as the command that a client wrote
   * @param epoch its term or view; -1 for none
   * @param value the entry as the trace records it
   * @param chosen true if the server knows that this slot is chosen; only a {@link SlotLog} sets it
   */
  public record Entry(String text, int epoch, Value value, boolean chosen) {
    static final Entry HOLE = new Entry("hole", NO_EPOCH, new Value.Nil(), /* chosen= */ false);

    /** True for an empty slot, or for an entry in a snapshot that the trace never showed. */
    public boolean isHole() {
      return equals(HOLE);
    }

    private String quoted() {
      return '"' + text + '"';
    }
  }

  /**
   * Creates empty logs.
   *
   * @param name the lab's name for the log
   * @param epochName the name of an entry's number, such as {@code term}
   */
  LogHistory(String name, String epochName) {
    this.name = name;
    this.epochName = epochName;
  }

  /** The lab's name for the log, such as {@code log}; "" if the lab declares no log. */
  public String name() {
    return name;
  }

  /** True for a log of slots, which may have holes. */
  public boolean hasSlots() {
    return false;
  }

  /** True if no server has an entry when the run ends. */
  public boolean isEmpty() {
    return logs.keys().stream().allMatch(lane -> at(Integer.MAX_VALUE, lane).isEmpty());
  }

  /** The entries that a server has right after an event. */
  public List<Entry> at(int index, int lane) {
    return logs.at(index, lane);
  }

  final void set(int index, int lane, List<Entry> entries) {
    logs.set(index, lane, List.copyOf(entries));
  }

  final void setSnapshot(int index, int lane, int count) {
    snapshotLengths.set(index, lane, count);
  }

  /** Leaves a server without a log from an event on, whatever has been recorded since. */
  void eraseFrom(int index, int lane) {
    logs.resetFrom(index, lane);
    commitIndexes.resetFrom(index, lane);
    snapshotLengths.resetFrom(index, lane);
  }

  /**
   * Stores entries in a server's log from an event on. A conflicting entry truncates the log.
   *
   * @param source the server that sent them; any missing earlier entries are copied from its log
   * @param before the number of entries that precede them
   */
  void put(int index, int lane, int source, int before, List<Value> entries) {
    List<Entry> log = new ArrayList<>(at(index, lane));
    List<Entry> sourceLog = at(index, source);
    if (log.size() < Math.min(before, sourceLog.size())) {
      log.addAll(sourceLog.subList(log.size(), Math.min(before, sourceLog.size())));
    }
    // A student's servers may count entries from 0, or leave some out.
    List<Entry> rest = log.subList(Math.clamp(before, 0, log.size()), log.size());
    List<Entry> sent = entries.stream().map(this::toEntry).toList();
    if (commonPrefixLength(rest, sent) < sent.size()) {
      rest.clear();
      log.addAll(sent);
    }
    rewrite(index, lane, log);
  }

  /** Replaces all of a server's entries after its snapshot. */
  void replace(int index, int lane, List<Value> entries) {
    int snapshotLength = snapshotLengths.at(index, lane);
    List<Entry> log =
        new ArrayList<>(paddedCopy(index, lane, snapshotLength).subList(0, snapshotLength));
    entries.forEach(value -> log.add(toEntry(value)));
    rewrite(index, lane, log);
  }

  /**
   * Sets a server's log. If that removes committed entries, the commit index falls too, so that
   * their replacements aren't shown as committed. A commit index that this very event changed is
   * kept.
   */
  private void rewrite(int index, int lane, List<Entry> log) {
    int unchanged = commonPrefixLength(at(index, lane), log);
    if (unchanged < at(index, lane).size()
        && commitIndex(index, lane) == commitIndex(index - 1, lane)) {
      commitIndexes.set(index, lane, Math.min(unchanged, commitIndex(index, lane)));
    }
    set(index, lane, log);
  }

  /** A copy of a server's log, with holes up to a size. */
  final List<Entry> paddedCopy(int index, int lane, int size) {
    List<Entry> log = new ArrayList<>(at(index, lane));
    while (log.size() < size) {
      log.add(Entry.HOLE);
    }
    return log;
  }

  private Entry toEntry(Value value) {
    if (!(value instanceof Value.Struct record)) {
      String text = value instanceof Value.Text string ? string.text() : Brief.of(value);
      return new Entry(text, NO_EPOCH, value, /* chosen= */ false);
    }
    String text =
        Records.stringFields(record).stream().findFirst().orElseGet(() -> Brief.of(record));
    return new Entry(
        text, Records.intField(record, epochName).orElse(NO_EPOCH), value, /* chosen= */ false);
  }

  /** The number of a server's entries that are only in its snapshot, right after an event. */
  public int snapshotLength(int index, int lane) {
    return Math.min(snapshotLengths.at(index, lane), at(index, lane).size());
  }

  /**
   * Records a snapshot of {@code count} entries. The entries are copied from a server that already
   * has such a snapshot.
   */
  void recordSnapshot(int index, int lane, int count) {
    if (count < snapshotLength(index, lane)) {
      truncate(index, lane, Math.max(0, count));
    }
    snapshotLengths.keys().stream()
        .filter(other -> other != lane && snapshotLength(index, other) >= count)
        .findFirst()
        .map(other -> at(index, other).stream().limit(count).map(Entry::value).toList())
        .ifPresent(entries -> put(index, lane, /* source= */ lane, /* before= */ 0, entries));
    // The trace may never have shown the entries that the snapshot covers.
    set(index, lane, paddedCopy(index, lane, count));
    snapshotLengths.set(index, lane, Math.max(0, count));
  }

  /** Brings back the entries that a server had before it took a snapshot beyond {@code count}. */
  void undoSnapshotsAbove(int index, int lane, int count) {
    int earlier = lastWithSnapshotUpTo(count, index, lane);
    set(index, lane, at(earlier, lane));
    setSnapshot(index, lane, snapshotLength(earlier, lane));
  }

  /** The entries beyond a server's snapshot that it had just before it took that snapshot. */
  List<Value> tailBeforeSnapshot(int index, int lane) {
    int count = snapshotLength(index, lane);
    return at(lastWithSnapshotUpTo(count - 1, index, lane), lane).stream()
        .skip(count)
        .map(Entry::value)
        .toList();
  }

  private int lastWithSnapshotUpTo(int count, int index, int lane) {
    int earlier = index;
    while (earlier >= 0 && snapshotLength(earlier, lane) > count) {
      earlier--;
    }
    return earlier;
  }

  /** The length of the common prefix of two logs. */
  private static int commonPrefixLength(List<Entry> first, List<Entry> second) {
    int mismatch = Arrays.mismatch(first.toArray(), second.toArray());
    return mismatch < 0 ? first.size() : mismatch;
  }

  /** Truncates a server's log to {@code count} entries. */
  private void truncate(int index, int lane, int count) {
    logs.set(index, lane, List.copyOf(at(index, lane).subList(0, count)));
  }

  /** Truncates a crashed server's log at the first entry that isn't on its disk. */
  void recordCrash(int index, int lane, List<ReconstructedDisks.Entry> disk) {
    Set<Value> durableValues = new HashSet<>();
    disk.forEach(
        entry -> Records.findNested(entry.durable(), Value.class).forEach(durableValues::add));
    int snapshotLength = snapshotLength(index, lane);
    Stream<Entry> rest = at(index, lane).stream().skip(snapshotLength);
    truncate(
        index,
        lane,
        snapshotLength + (int) rest.takeWhile(entry -> mayHold(durableValues, entry)).count());
  }

  /**
   * True if an entry seems to be among the values on a disk. If the disk has no records of the
   * entry's type, the student may have serialized the log, so a string that contains the entry's
   * text counts.
   */
  private static boolean mayHold(Set<Value> disk, Entry entry) {
    if (!(entry.value() instanceof Value.Struct record)) {
      return false;
    } else if (disk.stream()
        .anyMatch(
            value -> value instanceof Value.Struct other && other.type().equals(record.type()))) {
      return disk.contains(record);
    } else if (entry.text().isEmpty() && disk.contains(new Value.Sequence(List.of()))) {
      // Any string would match the empty text, but the empty list suggests an empty log.
      return false;
    }
    return disk.stream()
        .anyMatch(value -> value instanceof Value.Text text && text.text().contains(entry.text()));
  }

  /** Records the commit index that a leader sends. It is taken as is, even if it is lower. */
  void announceCommit(int index, int lane, int count) {
    if (count > highestCommitIndexes.getOrDefault(lane, 0)) {
      ownCommits.set(index);
    }
    highestCommitIndexes.merge(lane, count, Math::max);
    commitIndexes.set(index, lane, count);
  }

  /** A restarted server isn't known to have committed more than its snapshot. */
  void forgetCommits(int index, int lane) {
    commitIndexes.set(index, lane, Math.min(commitIndex(index, lane), snapshotLength(index, lane)));
  }

  /** Records that a server knows at least {@code count} entries to be committed. */
  void learnCommit(int index, int lane, int count) {
    highestCommitIndexes.merge(lane, count, Math::max);
    raiseCommitIndex(index, lane, count);
  }

  /** The same for a leader's own commit, which is still news when it announces it. */
  void raiseCommitIndex(int index, int lane, int count) {
    commitIndexes.set(index, lane, Math.max(count, commitIndex(index, lane)));
  }

  /**
   * Infers a commit from a server's reply to a client. If a majority has the operation's entry, the
   * server has committed up to that entry. An entry of an earlier term is committed only together
   * with the first one of the server's own term.
   *
   * @param term the replying server's current term
   */
  void inferCommitFromReply(
      int index, int lane, RequestedOperation.Id operation, List<Integer> servers, int term) {
    List<Entry> log = at(index, lane);
    IntStream matchLengths =
        servers.stream().mapToInt(other -> commonPrefixLength(log, at(index, other)));
    int majorityLength = matchLengths.sorted().skip((servers.size() - 1) / 2).findFirst().orElse(0);
    int lastTerm = majorityLength == 0 ? -1 : log.get(majorityLength - 1).epoch();
    if (lastTerm >= 0 && lastTerm < term) {
      return; // Counting replicas doesn't commit an entry from an earlier term.
    }
    for (int position = 0; position < majorityLength; position++) {
      if (log.get(position).value() instanceof Value.Struct entry
          && RequestedOperation.id(entry).equals(Optional.of(operation))) {
        int earlierTerms =
            (int)
                log.stream()
                    .skip(position)
                    .takeWhile(later -> later.epoch() != NO_EPOCH && later.epoch() < term)
                    .count();
        learnCommit(index, lane, Math.min(majorityLength, position + earlierTerms + 1));
        return;
      }
    }
  }

  /** A server's commit index right after an event. */
  public int commitIndex(int index, int lane) {
    return commitIndexes.at(index, lane);
  }

  /** The kinds of change to a server's log. */
  public enum Action {
    NONE,
    SNAPSHOTS,
    LOSES,
    COMMITS,
    ADDS,
    REPLACES
  }

  /**
   * The change to a server's log at an event.
   *
   * @param entry the text of the first changed entry, or of the last committed one; "" for none
   * @param label a label such as {@code adds "a"}; "" if nothing changes
   */
  public record Update(Action action, String entry, String label) {
    static final Update NONE = new Update(Action.NONE, "", "");

    static Update snapshot(int count) {
      return new Update(Action.SNAPSHOTS, "", "snapshot up to " + count);
    }

    private static Update replaces(Entry added, Entry old, String epochName) {
      boolean differsOnlyInEpoch =
          added.text().equals(old.text())
              && old.epoch() != NO_EPOCH
              && added.epoch() != old.epoch();
      String replaced =
          differsOnlyInEpoch ? "that of " + epochName + " " + old.epoch() : old.quoted();
      return new Update(Action.REPLACES, added.text(), added.quoted() + " replaces " + replaced);
    }
  }

  /** How an event changes a server's log. A snapshot takes precedence, and a commit comes last. */
  public Update updateAt(int index, int lane) {
    List<Entry> before = at(index - 1, lane);
    List<Entry> now = at(index, lane);
    if (snapshotLength(index, lane) != snapshotLength(index - 1, lane)) {
      return Update.snapshot(snapshotLength(index, lane));
    }
    int unchanged = commonPrefixLength(before, now);
    if (unchanged < now.size()) {
      Entry added = now.get(unchanged);
      return unchanged == before.size()
          ? new Update(Action.ADDS, added.text(), "adds " + added.quoted())
          : Update.replaces(added, before.get(unchanged), epochName);
    } else if (unchanged < before.size()) {
      Entry first = before.get(unchanged);
      int lost = before.size() - unchanged;
      return new Update(
          Action.LOSES, first.text(), "loses " + (lost > 1 ? lost + " entries" : first.quoted()));
    }
    int count = commitIndex(index, lane);
    // A buggy server's commit index may be beyond its log, and then names no entry.
    if (ownCommits.get(index) && count > 0 && count <= now.size()) {
      Entry last = now.get(count - 1);
      return new Update(Action.COMMITS, last.text(), "commits " + last.quoted());
    }
    return Update.NONE;
  }

  /** The positions, from 0, of the entries of its sender's log that a request carries. */
  public List<Integer> positionsSentAt(int index, Timeline run) {
    List<Value> carried =
        new ArrayList<>(Records.findNested(Records.body(run.carries(index)), Value.class).toList());
    carried.removeIf(value -> !(value instanceof Value.Struct));
    List<Entry> log = at(index, run.lane(index));
    List<Integer> positions = new ArrayList<>();
    // The message's own record is no entry. An entry that is in the log twice is the later one.
    for (int position = log.size() - 1; position >= 0 && carried.size() > 1; position--) {
      if (carried.remove(log.get(position).value())) {
        positions.add(position);
      }
    }
    return positions.reversed();
  }

  /** True if the delivery of a message changes its receiver's log. */
  public boolean isChangedBy(Arrow message) {
    return message.isHeard() && updateAt(message.end(), message.to()).action() != Action.NONE;
  }

  /** The indexes of the events that change a log, a commit index or a snapshot. */
  BitSet changes() {
    BitSet changes = logs.changes();
    changes.or(commitIndexes.changes());
    changes.or(snapshotLengths.changes());
    return changes;
  }

  /**
   * The positions, from 0, of the last entry that an event commits or puts into a snapshot, and of
   * the first and the last that it changes.
   */
  public List<Integer> changedPositions(int index, int lane) {
    List<Integer> positions = new ArrayList<>();
    if (commitIndex(index, lane) > commitIndex(index - 1, lane)) {
      positions.add(Math.min(commitIndex(index, lane), at(index, lane).size()) - 1);
    }
    if (snapshotLength(index, lane) != snapshotLength(index - 1, lane)) {
      positions.add(snapshotLength(index, lane) - 1);
    }
    List<Entry> before = at(index - 1, lane);
    List<Entry> now = at(index, lane);
    int last = Math.max(before.size(), now.size()) - 1;
    while (last >= 0 && before.size() == now.size() && before.get(last).equals(now.get(last))) {
      last--;
    }
    if (last >= 0) {
      positions.addAll(List.of(commonPrefixLength(before, now), last));
    }
    positions.removeIf(position -> position < 0);
    return positions;
  }
}
