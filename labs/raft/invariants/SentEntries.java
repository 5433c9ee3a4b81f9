package raft.invariants;

import static java.util.Objects.requireNonNull;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.Entry;

/**
 * Records the entries that leaders have sent, by index and term ({@link Place}), and describes them
 * for reports. An entry that a request only names as the previous one isn't recorded.
 */
final class SentEntries {
  private record Sent(Entry entry, Moment first) {}

  private final ServerLogs<?> logs;
  private final Map<Place, Sent> byPlace = new HashMap<>();

  SentEntries(ServerLogs<?> logs) {
    this.logs = logs;
  }

  void recordRequest(Moment now, EntriesArgs args) {
    int index = args.prevLogIndex();
    for (Entry entry : args.entries()) {
      byPlace.putIfAbsent(new Place(++index, entry.term()), new Sent(entry, now));
    }
  }

  boolean has(Place place) {
    return byPlace.containsKey(place);
  }

  boolean has(Entry entry) {
    return byPlace.values().stream().anyMatch(sent -> sent.entry().equals(entry));
  }

  /** The entry with this index and term; null if no request has carried it. */
  @Nullable Entry find(Place place) {
    Sent sent = byPlace.get(place);
    return sent == null ? null : sent.entry();
  }

  Entry entry(Place place) {
    return requireNonNull(find(place));
  }

  /** The sending of the first request that carried the entry. */
  Moment firstSend(Place place) {
    return requireNonNull(byPlace.get(place)).first();
  }

  /** That request as a step of a report. The entry may have been created long before. */
  Moment sendStep(Place place) {
    return firstSend(place)
        .step("{p} sends %s", describe(place))
        .label("sends %s", shortName(place));
  }

  /** The command of an entry; "" if no request has carried it. */
  String command(Place place) {
    return has(place) ? entry(place).word() : "";
  }

  /**
   * Returns the quoted command, such as {@code "a1"}, if it identifies the entry, and otherwise a
   * phrase such as {@code entry 3}.
   */
  String shortName(Place place) {
    Optional<String> command = quotedCommand(place);
    boolean shared =
        byPlace.keySet().stream()
            .anyMatch(other -> !other.equals(place) && quotedCommand(other).equals(command));
    return command.filter(_ -> !shared).orElse("entry " + place.index());
  }

  /** Returns a phrase such as {@code entry 3 of term 2 ("a1")}. */
  String describe(Place place) {
    return has(place) ? RaftPhrases.describeEntry(place, entry(place)) : place.toString();
  }

  private Optional<String> quotedCommand(Place place) {
    return Optional.ofNullable(find(place)).flatMap(entry -> RaftPhrases.quote(entry.word()));
  }

  /** The entries at an index, by rising term. */
  List<Place> placesAt(int index) {
    return byPlace.keySet().stream()
        .filter(place -> place.index() == index)
        .sorted(Comparator.comparingInt(Place::term))
        .toList();
  }

  /**
   * Whether the disk of this moment's server has the entry. Saved entries carry no index, and
   * retries create equal ones, so the disk must have as many copies as the log up to this entry.
   */
  boolean isOnDisk(Moment now, Place place) {
    Entry entry = find(place);
    return entry != null
        && now.hasOnDisk(entry)
        && Collections.frequency(now.onDisk(Entry.class), entry)
            >= logs.upTo(place).stream().filter(other -> entry.equals(find(other))).count();
  }

  /** True if a server's disk has one entry, and lacks the leader's entry for that index. */
  boolean isOnDiskInsteadOf(Moment now, Place stale, Place fromLeader) {
    return has(fromLeader)
        && isOnDisk(now, stale)
        && !now.hasOnDisk(entry(fromLeader))
        && stale.index() > SnapshotLaws.snapshotOnDisk(now).lastIncludedIndex();
  }
}
