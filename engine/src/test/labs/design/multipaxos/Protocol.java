package paxoslab.student.design;

import java.util.List;
import paxoslab.api.Request;

/** Everything that is sent or written to disk. */
final class Protocol {
  private Protocol() {}

  enum Kind { GET, PUT, APPEND }

  /** One operation. A client numbers its operations from 1, and repeats the number in a retry. */
  record Command(int clientId, long opId, Kind kind, String key, String value)
      implements Request<Result> {}

  /** The leader is a hint for the client's next operation, and may be out of date. */
  record Result(boolean ok, String value, int leader) {}

  /** A batch of commands that an acceptor has accepted for a slot. */
  record Vote(long slot, long ballot, List<Command> batch) {}

  record Entry(String key, String value) {}

  /** A client's latest executed operation. */
  record Session(int clientId, long opId, String result) {}

  /** The store after all slots up to and including {@code slot}. */
  record Snapshot(long slot, List<Entry> entries, List<Session> sessions) {}

  /** A reply between servers. It names the highest ballot, so that an old leader steps down. */
  interface Answer {
    boolean ok();

    long promised();
  }

  record Ack(boolean ok, long promised) implements Answer {}

  /** Asks whether the receiver has lost its leader too. */
  record Poll() implements Request<Ack> {}

  /** Phase 1, for all slots after {@code applied}. */
  record Prepare(long ballot, long applied) implements Request<Promise> {}

  /** The snapshot is null unless the acceptor has applied more slots than the candidate. */
  record Promise(boolean ok, long promised, List<Vote> votes, Snapshot snapshot)
      implements Answer {}

  /** Phase 2. It also announces that all earlier slots are chosen. */
  record Accept(long ballot, long slot, List<Command> batch) implements Request<Ack> {}

  record Heartbeat(long ballot, long chosen) implements Request<Status> {}

  /** Carries the commands of clients that have reached this server instead of the leader. */
  record Status(boolean ok, long promised, int server, boolean behind, List<Command> waiting)
      implements Answer {}

  record Install(long ballot, Snapshot snapshot) implements Request<Ack> {}
}
