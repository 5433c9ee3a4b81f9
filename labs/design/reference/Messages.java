package design.reference;

import java.util.List;
import paxoslab.api.Request;

/** Vote, Extend and Install are the paper's RequestVote, AppendEntries and InstallSnapshot. */
interface Messages {
  enum Kind {
    GET,
    PUT,
    APPEND
  }

  record Submit(int clientId, int opId, Kind kind, String key, String value)
      implements Request<Outcome> {}

  /** A rejection names the server to try next, or -1. */
  record Outcome(boolean ok, String value, int leader) {}

  record Vote(int term, int candidate, int lastIndex, int lastTerm) implements Request<Granted> {}

  record Granted(boolean ok, int term) {}

  record Entry(int term, Submit command) {}

  record Extend(int term, int leader, int after, int afterTerm, List<Entry> entries, int commit)
      implements Request<Ack> {}

  record Install(int term, int leader, Snapshot snapshot) implements Request<Ack> {}

  /** {@code next} is the index to send next: in a rejection, the conflict hint. */
  record Ack(boolean ok, int term, int next) {}

  record Snapshot(int index, int term, List<Pair> values, List<Done> done) {}

  record Pair(String key, String value) {}

  /** A client's latest operation, to recognize duplicates. */
  record Done(int clientId, int opId, String result) {}
}
