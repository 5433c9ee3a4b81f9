package raft.invariants;

import java.util.Optional;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs.Held;
import paxoslab.lab.ServerLogs.Place;
import raft.api.Entry;
import raft.api.WriteArgs;

/** Formats clients' commands, entries and logs for reports. */
final class RaftPhrases {
  private RaftPhrases() {}

  /**
   * Puts a command in quotes. Returns empty for a read or no-op, and for another lab's encoded
   * command, which contains a parenthesis and would mean nothing to students.
   */
  static Optional<String> quote(String command) {
    return command.isEmpty() || command.contains("(")
        ? Optional.empty()
        : Optional.of('"' + command + '"');
  }

  /** Returns {@code read}, or a phrase such as {@code write of "a1"}. */
  static String describeOperation(WriteArgs write) {
    return write.word().isEmpty() ? "read" : describeWrite(write.word());
  }

  static String describeWrite(String command) {
    return quote(command).map("write of "::concat).orElse("command");
  }

  /** Returns the entry's command in quotes, or {@code an entry} if it can't be quoted. */
  static String describeCommand(Entry entry) {
    return quote(entry.word()).orElse("an entry");
  }

  /** Returns a phrase such as {@code entry 3 of term 2 ("a1")}. */
  static String describeEntry(Place place, Entry entry) {
    return place + quote(entry.word()).map(command -> " (" + command + ")").orElse("");
  }

  /** Returns the phrase that follows "its log", such as {@code ends with entry 3 of term 2}. */
  static String describeLogEnd(Place last) {
    return last.index() == 0 ? "is empty" : "ends with " + last;
  }

  /**
   * Describes the message that revealed a server's log, as in {@code acknowledged the log up to
   * entry 3 of term 2}.
   */
  static String describeKnownLog(Held knownLog) {
    if (knownLog.last().index() == 0) {
      return knownLog.isAcknowledged() ? "acknowledged a heartbeat" : "sent a heartbeat";
    }
    String action = knownLog.isAcknowledged() ? "acknowledged the" : "sent messages that imply a";
    return action + " log up to " + knownLog.last();
  }

  /** That message as a step of a proof, with the fields from which the log is inferred. */
  static Moment knownLogStep(Held knownLog) {
    return knownLog
        .since()
        .step("{p} %s", describeKnownLog(knownLog))
        .shows("prevLogIndex", "prevLogTerm");
  }

  /** Returns a short diagram label for that message, such as {@code confirms entry 3}. */
  static String knownLogLabel(Held knownLog, Object entry) {
    return (knownLog.isAcknowledged() ? "confirms " : "implies ") + entry;
  }

  /** A label for the end of a log, as a vote request describes it. */
  static String logEndLabel(Place last) {
    return last.index() == 0 ? "reports an empty log" : "claims " + last;
  }
}
