package raft.invariants;

import java.util.Map;
import java.util.Optional;
import paxoslab.lab.ServerLogs.Held;
import paxoslab.lab.ServerLogs.Place;
import raft.api.Entry;
import raft.api.WriteArgs;

/** How sentences name clients' commands, entries and logs. */
final class Commands {
  private Commands() {}

  /** Empty for a read, a no-op, and the encoded command of another lab, which no student wrote. */
  private static Optional<String> quoted(String word) {
    return word.isEmpty() || word.contains("(") ? Optional.empty() : Optional.of('"' + word + '"');
  }

  /** Such as {@code write of "a1"}. */
  static String of(WriteArgs write) {
    return write.word().isEmpty() ? "read" : write(write.word());
  }

  static String write(String word) {
    return quoted(word).map("write of "::concat).orElse("command");
  }

  /** Such as {@code "a1"}, or else {@code an entry}. */
  static String of(Entry entry) {
    return quoted(entry.word()).orElse("an entry");
  }

  /** Such as {@code "a1"}, or else {@code entry 3}. */
  static String at(Place place, Map<Place, Entry> entries) {
    return Optional.ofNullable(entries.get(place))
        .flatMap(entry -> quoted(entry.word()))
        .orElse("entry " + place.index());
  }

  /** Such as {@code entry 3 of term 2 ("a1")}. */
  static String inFull(Place place, Entry entry) {
    return place + quoted(entry.word()).map(word -> " (" + word + ")").orElse("");
  }

  /** Such as {@code is empty}. */
  static String end(Place last) {
    return last.index() == 0 ? "is empty" : "ends with " + last;
  }

  /** How a server showed its log. Whether it really stored that log is unknown. */
  static String shown(Held held) {
    return (held.isAcknowledged() ? "acknowledged the log up to " : "led with a log up to ")
        + held.last();
  }
}
