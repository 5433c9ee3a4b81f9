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

/** Tracks the entries that leaders have sent. An entry named only by prevLogIndex doesn't count. */
final class SentEntries {
  private record Sent(Entry entry, Moment first) {}

  private final ServerLogs<?> logs;
  private final Map<Place, Sent> all = new HashMap<>();

  SentEntries(ServerLogs<?> logs) {
    this.logs = logs;
  }

  void note(Moment now, EntriesArgs args) {
    int index = args.prevLogIndex();
    for (Entry entry : args.entries()) {
      all.putIfAbsent(new Place(++index, entry.term()), new Sent(entry, now));
    }
  }

  boolean has(Place place) {
    return all.containsKey(place);
  }

  boolean has(Entry entry) {
    return all.values().stream().anyMatch(sent -> sent.entry().equals(entry));
  }

  /** The entry with this index and term; null if no request has carried it. */
  @Nullable Entry find(Place place) {
    Sent sent = all.get(place);
    return sent == null ? null : sent.entry();
  }

  Entry entry(Place place) {
    return requireNonNull(find(place));
  }

  /** The first request that carried it. */
  Moment first(Place place) {
    return requireNonNull(all.get(place)).first();
  }

  /** That request as a step of a report. The entry may have been created long before. */
  Moment step(Place place) {
    return first(place).step("{p} sends %s", inFull(place)).label("sends %s", name(place));
  }

  /** The command of an entry; "" if no request has carried it. */
  String command(Place place) {
    return has(place) ? entry(place).word() : "";
  }

  /** Such as {@code "a1"} if no other entry has that command, or else {@code entry 3}. */
  String name(Place place) {
    Optional<String> word = word(place);
    boolean shared =
        all.keySet().stream().anyMatch(other -> !other.equals(place) && word(other).equals(word));
    return word.filter(any -> !shared).orElse("entry " + place.index());
  }

  /** Such as {@code entry 3 of term 2 ("a1")}. */
  String inFull(Place place) {
    return has(place) ? Commands.inFull(place, entry(place)) : place.toString();
  }

  private Optional<String> word(Place place) {
    return Optional.ofNullable(find(place)).flatMap(entry -> Commands.quoted(entry.word()));
  }

  /** The entries at an index, by rising term. */
  List<Place> at(int index) {
    return all.keySet().stream()
        .filter(place -> place.index() == index)
        .sorted(Comparator.comparingInt(Place::term))
        .toList();
  }

  /** A retry makes equal entries, so the disk must have as many as the log up to this one. */
  boolean isOnDisk(Moment now, Place place) {
    Entry entry = find(place);
    return entry != null
        && now.hasOnDisk(entry)
        && Collections.frequency(now.onDisk(Entry.class), entry)
            >= logs.upTo(place).stream().filter(other -> entry.equals(find(other))).count();
  }

  /** True if a server's disk has one entry, and lacks the leader's entry for that index. */
  boolean isOnDiskInsteadOf(Moment now, Place own, Place leaders) {
    return has(leaders)
        && isOnDisk(now, own)
        && !now.hasOnDisk(entry(leaders))
        && own.index() > SnapshotLaws.onDisk(now).lastIncludedIndex();
  }
}
