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
  static final int MOST = 10_000;

  private final String head;
  private final String time;
  private final ChangingValues<Integer, List<Entry>> logs = new ChangingValues<>(List.of());
  private final ChangingValues<Integer, Integer> commits = new ChangingValues<>(0);

  /** By lane, the highest commit index so far, whatever has become of its entries. */
  private final Map<Integer, Integer> highest = new HashMap<>();

  /** How many of its first entries a server has replaced by a snapshot. */
  private final ChangingValues<Integer, Integer> snapshots = new ChangingValues<>(0);

  /** The indexes of the events at which a server commits an entry that it didn't hear to be so. */
  private final BitSet decides = new BitSet();

  /**
   * An entry of a log.
   *
   * @param text what it says, such as the word that a client wrote
   * @param number the term or view that it is of; -1 for none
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
   * Logs without entries.
   *
   * @param head what the lab calls them
   * @param time what the number of an entry counts, such as {@code term}
   */
  ServerLog(String head, String time) {
    this.head = head;
    this.time = time;
  }

  /** What the lab calls it, such as {@code log}. */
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

  /** The same in words, such as {@code x (term 2)}; one item stands for its whole snapshot. */
  public String inWords(int index, int lane) {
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
   * A server has these entries from an event on. One that differs from its own ends what it had.
   *
   * @param source the server from which it has them, whose log begins in the same way
   * @param before how many entries come before them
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

  /** So many of the entries that a server has right after an event are only in its snapshot. */
  public int inSnapshot(int index, int lane) {
    return Math.min(snapshots.at(index, lane), at(index, lane).size());
  }

  /** A server has a snapshot of so many entries; a server that had one of them first knows them. */
  void snapshot(int index, int lane, int count) {
    if (count < inSnapshot(index, lane)) {
      cut(index, lane, Math.max(0, count));
    }
    snapshots.keys().stream()
        .filter(other -> other != lane && inSnapshot(index, other) >= count)
        .findFirst()
        .map(other -> at(index, other).stream().limit(count).map(Entry::value).toList())
        .ifPresent(entries -> put(index, lane, lane, 0, entries));
    // No server may have been seen with the entries that it covers.
    set(index, lane, padded(index, lane, count));
    snapshots.set(index, lane, Math.max(0, count));
  }

  /** How many entries two logs have in common before they differ, or one ends. */
  private static int shared(List<Entry> one, List<Entry> other) {
    int differs = Arrays.mismatch(one.toArray(), other.toArray());
    return differs < 0 ? one.size() : differs;
  }

  /** A server deletes all entries but so many. */
  private void cut(int index, int lane, int count) {
    logs.set(index, lane, List.copyOf(at(index, lane).subList(0, count)));
  }

  /** After a crash a server has only the entries that are on its disk. */
  void crash(int index, int lane, List<Disks.Entry> disk) {
    Set<Value> kept = new HashSet<>();
    disk.forEach(entry -> Records.within(entry.safe(), Value.class).forEach(kept::add));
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
   * A server knows that so many entries are committed.
   *
   * @param own true if it is the first to say so, as the one that decides it
   */
  void commit(int index, int lane, int count, boolean own) {
    decides.set(index, decides.get(index) || (own && count > highest.getOrDefault(lane, 0)));
    highest.merge(lane, count, Math::max);
    // A late message takes nothing back.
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
    // Copies of an earlier term's entry don't show that.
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

  /** So many of its first entries a server knows to be committed right after an event. */
  public int committed(int index, int lane) {
    return commits.at(index, lane);
  }

  /** The kinds of things that a server does to its log. */
  public enum Action {
    NONE,
    SNAPSHOTS,
    LOSES,
    COMMITS,
    ADDS,
    REPLACES
  }

  /**
   * What a server does to its log at an event.
   *
   * @param entry the text of the first entry concerned; "" for none
   * @param words such as {@code adds "a"}; "" if it does nothing
   */
  public record Update(Action action, String entry, String words) {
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
