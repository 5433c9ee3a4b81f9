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
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/** The log of each server of a lab, as far as its messages or its disk show it. */
public sealed class ServerLog permits SlotLog {
  /** A buggy server may name any index; this many entries always fit into memory. */
  static final int MAX_ENTRIES = 10_000;

  private final String head;
  private final String time;
  private final ChangingValues<Integer, List<Entry>> logs = new ChangingValues<>(List.of());
  private final ChangingValues<Integer, Integer> commits = new ChangingValues<>(0);

  /** By lane, the highest commit index so far, even if its entries were later replaced. */
  private final Map<Integer, Integer> highest = new HashMap<>();

  /** How many of its first entries a server has replaced by a snapshot. */
  private final ChangingValues<Integer, Integer> snapshots = new ChangingValues<>(0);

  /** The indexes of the events at which a server commits an entry by its own decision. */
  private final BitSet decides = new BitSet();

  /**
   * A log entry.
   *
   * @param text its label, such as the command that a client wrote
   * @param number its term or view; -1 for none
   * @param chosen true if the server knows this of the entry itself, not from a commit index
   */
  public record Entry(String text, int number, Value value, boolean chosen) {
    static final Entry HOLE = new Entry("hole", -1, new Value.Nil(), false);

    /** True for an empty slot. */
    public boolean isHole() {
      return equals(HOLE);
    }
  }

  /**
   * Creates empty logs.
   *
   * @param head the lab's name for the log
   * @param time the name of an entry's number, such as {@code term}
   */
  ServerLog(String head, String time) {
    this.head = head;
    this.time = time;
  }

  /** The lab's name for the log, such as {@code log}. */
  public String head() {
    return head;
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
    snapshots.set(index, lane, count);
  }

  /** A server's log as text, such as {@code x (term 2)}. One item stands for the whole snapshot. */
  public String describe(int index, int lane) {
    List<String> words = new ArrayList<>();
    int dropped = inSnapshot(index, lane);
    List<Entry> entries = at(index, lane).stream().skip(Math.max(0, dropped - 1)).toList();
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      // Entries of one term name it once, after the last of them.
      boolean more = i + 1 < entries.size() && entries.get(i + 1).number() == entry.number();
      String since =
          more || entry.number() < 0 ? "" : " (" + time + "\u00a0" + entry.number() + ")";
      words.add((dropped > 0 && words.isEmpty() ? "snapshot " + dropped : entry.text()) + since);
    }
    return String.join(", ", words);
  }

  /**
   * Stores entries in a server's log from an event on. A conflicting entry truncates the log.
   *
   * @param source the server that sent them, whose log has the same prefix
   * @param before the number of entries that precede them
   */
  void put(int index, int lane, int source, int before, List<Value> entries) {
    List<Entry> log = new ArrayList<>(at(index, lane));
    List<Entry> same = at(index, source);
    if (log.size() < Math.min(before, same.size())) {
      log.addAll(same.subList(log.size(), Math.min(before, same.size())));
    }
    // A student's servers may count entries from 0, or leave some out.
    List<Entry> rest = log.subList(Math.max(0, Math.min(before, log.size())), log.size());
    List<Entry> sent = entries.stream().map(this::entry).toList();
    if (shared(rest, sent) < sent.size()) {
      rest.clear();
      log.addAll(sent);
    }
    rewrite(index, lane, log);
  }

  /** From an event on, a server has exactly these entries after its snapshot. */
  void replace(int index, int lane, List<Value> entries) {
    int dropped = snapshots.at(index, lane);
    List<Entry> log = new ArrayList<>(padded(index, lane, dropped).subList(0, dropped));
    entries.forEach(value -> log.add(entry(value)));
    rewrite(index, lane, log);
  }

  /** An entry that takes the place of a committed one has not been reported as committed. */
  private void rewrite(int index, int lane, List<Entry> log) {
    int same = shared(at(index, lane), log);
    if (same < at(index, lane).size() && committed(index, lane) == committed(index - 1, lane)) {
      commits.set(index, lane, Math.min(same, committed(index, lane)));
    }
    set(index, lane, log);
  }

  /** A copy of a server's log, with holes up to a size. */
  final List<Entry> padded(int index, int lane, int size) {
    List<Entry> log = new ArrayList<>(at(index, lane));
    while (log.size() < size) {
      log.add(Entry.HOLE);
    }
    return log;
  }

  private Entry entry(Value value) {
    if (!(value instanceof Value.Struct record)) {
      return new Entry(
          value instanceof Value.Text t ? t.text() : Brief.of(value), -1, value, false);
    }
    String text = Records.texts(record).stream().findFirst().orElseGet(() -> Brief.of(record));
    return new Entry(text, Records.number(record, time).orElse(-1), value, false);
  }

  /** The number of a server's entries that are only in its snapshot, right after an event. */
  public int inSnapshot(int index, int lane) {
    return Math.min(snapshots.at(index, lane), at(index, lane).size());
  }

  /**
   * Records a snapshot of {@code count} entries. The entries are copied from a server that already
   * has such a snapshot.
   */
  void snapshot(int index, int lane, int count) {
    if (count < inSnapshot(index, lane)) {
      cut(index, lane, Math.max(0, count));
    }
    snapshots.keys().stream()
        .filter(other -> other != lane && inSnapshot(index, other) >= count)
        .findFirst()
        .map(other -> at(index, other).stream().limit(count).map(Entry::value).toList())
        .ifPresent(entries -> put(index, lane, lane, 0, entries));
    // The trace may never have shown the entries that the snapshot covers.
    set(index, lane, padded(index, lane, count));
    snapshots.set(index, lane, Math.max(0, count));
  }

  /** The length of the common prefix of two logs. */
  private static int shared(List<Entry> one, List<Entry> other) {
    int differs = Arrays.mismatch(one.toArray(), other.toArray());
    return differs < 0 ? one.size() : differs;
  }

  /** Truncates a server's log to {@code count} entries. */
  private void cut(int index, int lane, int count) {
    logs.set(index, lane, List.copyOf(at(index, lane).subList(0, count)));
  }

  /** After a crash a server has only the entries that are on its disk. */
  void crash(int index, int lane, List<Disks.Entry> disk) {
    Set<Value> kept = new HashSet<>();
    disk.forEach(entry -> Records.within(entry.durable(), Value.class).forEach(kept::add));
    int dropped = inSnapshot(index, lane);
    Stream<Entry> rest = at(index, lane).stream().skip(dropped);
    cut(index, lane, dropped + (int) rest.takeWhile(entry -> mayHold(kept, entry)).count());
  }

  /** A disk without records of the entry's type may hold it in a format of the solution's own. */
  private static boolean mayHold(Set<Value> disk, Entry entry) {
    if (!(entry.value() instanceof Value.Struct record)) {
      return false;
    } else if (disk.stream()
        .anyMatch(its -> its instanceof Value.Struct other && other.type().equals(record.type()))) {
      return disk.contains(record);
    } else if (entry.text().isEmpty() && disk.contains(new Value.Sequence(List.of()))) {
      return false; // Every string contains the empty one, and the empty list may be the log.
    }
    return disk.stream()
        .anyMatch(its -> its instanceof Value.Text text && text.text().contains(entry.text()));
  }

  /**
   * Records that a server knows {@code count} entries to be committed.
   *
   * @param own true if the server decided this itself, rather than being informed
   */
  void commit(int index, int lane, int count, boolean own) {
    decides.set(index, decides.get(index) || (own && count > highest.getOrDefault(lane, 0)));
    highest.merge(lane, count, Math::max);
    // A late message never lowers the commit index.
    commits.set(index, lane, own ? count : Math.max(count, committed(index, lane)));
  }

  /**
   * A server replies to a client, which shows that it has committed that operation's entry, if a
   * majority has it. It shows nothing about later entries.
   */
  void answer(
      int index, int lane, RequestedOperation.Id operation, List<Integer> servers, int term) {
    List<Entry> log = at(index, lane);
    IntStream have = servers.stream().mapToInt(other -> shared(log, at(index, other)));
    int median = have.sorted().skip((servers.size() - 1) / 2).findFirst().orElse(0);
    // Counting replicas doesn't commit an entry from an earlier term.
    int since = median == 0 ? -1 : log.get(median - 1).number();
    if (since < 0 || since >= term) {
      IntStream.range(0, median)
          .filter(
              place ->
                  log.get(place).value() instanceof Value.Struct entry
                      && RequestedOperation.id(entry).equals(Optional.of(operation)))
          .findFirst()
          .ifPresent(place -> commit(index, lane, place + 1, false));
    }
  }

  /** A server's commit index right after an event. */
  public int committed(int index, int lane) {
    return commits.at(index, lane);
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
   * @param entry the text of the first entry concerned; "" for none
   * @param label a label such as {@code adds "a"}; "" if nothing changes
   */
  public record Update(Action action, String entry, String label) {
    static final Update NONE = new Update(Action.NONE, "", "");

    static Update snapshot(int count) {
      return new Update(Action.SNAPSHOTS, "", "snapshot up to " + count);
    }
  }

  public Update update(int index, int lane) {
    List<Entry> before = at(index - 1, lane);
    List<Entry> now = at(index, lane);
    if (inSnapshot(index, lane) != inSnapshot(index - 1, lane)) {
      return Update.snapshot(inSnapshot(index, lane));
    }
    int same = shared(before, now);
    if (same < now.size()) {
      String entry = now.get(same).text();
      return same == before.size()
          ? new Update(Action.ADDS, entry, "adds \"" + entry + '"')
          : new Update(
              Action.REPLACES,
              entry,
              "\"%s\" replaces \"%s\"".formatted(entry, before.get(same).text()));
    } else if (same < before.size()) {
      int lost = before.size() - same;
      String entry = before.get(same).text();
      return new Update(
          Action.LOSES, entry, "loses " + (lost > 1 ? lost + " entries" : '"' + entry + '"'));
    }
    int count = committed(index, lane);
    // A buggy server's commit index may be beyond its log, and then names no entry.
    if (decides.get(index) && count > 0 && count <= now.size()) {
      String entry = now.get(count - 1).text();
      return new Update(Action.COMMITS, entry, "commits \"" + entry + '"');
    }
    return Update.NONE;
  }
}
