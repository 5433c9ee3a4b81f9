package raft.invariants;

import java.util.Optional;
import paxoslab.lab.ServerLogs.Held;
import paxoslab.lab.ServerLogs.Place;
import raft.api.Entry;
import raft.api.WriteArgs;

/** Formats clients' commands, entries and logs for reports. */
final class Commands {
  private Commands() {}

  /** Empty for a read, a no-op, and another lab's encoded command, which students can't read. */
  static Optional<String> quoted(String word) {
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

  /** Such as {@code entry 3 of term 2 ("a1")}. */
  static String inFull(Place place, Entry entry) {
    return place + quoted(entry.word()).map(word -> " (" + word + ")").orElse("");
  }

  /** Such as {@code is empty}. */
  static String end(Place last) {
    return last.index() == 0 ? "is empty" : "ends with " + last;
  }

  /** Describes how a server showed its log. Whether it really stored that log is unknown. */
  static String shown(Held held) {
    if (held.last().index() == 0) {
      return held.isAcknowledged() ? "acknowledged a heartbeat" : "sent a heartbeat";
    }
    return (held.isAcknowledged() ? "acknowledged the log up to " : "led with a log up to ")
        + held.last();
  }

  /** As {@link #shown}, as a diagram label for one entry. */
  static String shows(Held held, Object entry) {
    return (held.isAcknowledged() ? "confirms " : "leads with ") + entry;
  }

  /** A label for the end of a log, as a vote request describes it. */
  static String claims(Place last) {
    return last.index() == 0 ? "reports an empty log" : "claims " + last;
  }
}
