package paxoslab.trace;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.api.Request;
import paxoslab.wire.Value;

/**
 * One thing that happened. Ids rise strictly; {@code t} is virtual time in microseconds and never
 * falls. {@code cause} is the id of the event whose handling produced this one, or {@link #NONE}.
 * Messages are in neutral form. {@code at} is the student's line ({@code PaxosPeer.java:88}) or
 * null.
 */
public sealed interface TraceEvent {
  /** No event, no instance, no peer. */
  int NONE = -1;

  /**
   * The line of what a node sends while the test scripts it: none of the student's code runs. Saved
   * traces hold these words, and invariants skip such messages.
   */
  String PLAYED = "played by the lesson";

  int id();

  long t();

  /** The peer, or client of a store, at which it happens; NONE if it concerns the network. */
  default int peer() {
    return NONE;
  }

  /** The event whose handling produced this one, or NONE. */
  default int cause() {
    return NONE;
  }

  /** The student's line, or null. */
  default @Nullable String at() {
    return null;
  }

  /** The Send or Reply whose message this event brings, loses, doubles or waits for, or NONE. */
  default int send() {
    return NONE;
  }

  /**
   * The application calls a peer: {@code start} or {@code done}. Or it calls a client of a store,
   * which is {@code peer} then: {@code get}, {@code put} or {@code append}; {@code seq} numbers
   * that client's operations from 0.
   *
   * @param value what is proposed, put or appended; null for {@code done} and {@code get}
   * @param key that of the store; null for {@code start} and {@code done}
   * @param cause what a server handled when it called its peer; NONE if a scenario calls
   */
  record Call(
      int id,
      long t,
      int peer,
      String op,
      int seq,
      @Nullable Value value,
      @Nullable String key,
      int cause,
      @Nullable String at)
      implements TraceEvent {
    /** A call at no line of the student's. */
    public Call(
        int id,
        long t,
        int peer,
        String op,
        int seq,
        @Nullable Value value,
        @Nullable String key,
        int cause) {
      this(id, t, peer, op, seq, value, key, cause, null);
    }

    /** A scenario calls a peer. */
    public Call(int id, long t, int peer, String op, int seq, @Nullable Value value) {
      this(id, t, peer, op, seq, value, null, NONE);
    }

    /** The arguments of an operation in a lab other than Paxos: the key, if any, comes first. */
    public List<Value> arguments() {
      List<Value> all = new ArrayList<>();
      if (key != null && !key.isEmpty()) {
        all.add(new Value.Text(key));
      }
      if (value instanceof Value.Sequence others) {
        all.addAll(others.items());
      } else if (value != null) {
        all.add(value);
      }
      return all;
    }

    /** True if a client is called. */
    public boolean isStores() {
      return key != null;
    }
  }

  /**
   * A peer's answer, written when it is first asked and when the answer changes. For {@code op}
   * "status": {@code seq}, {@code fate} and, if chosen, {@code value}; for "min" and "max": {@code
   * number}. Or a client's operation {@code seq} is complete: "get" with its {@code value}, "put"
   * or "append". Components that do not apply are NONE or null.
   */
  record Result(
      int id,
      long t,
      int peer,
      String op,
      int seq,
      @Nullable Fate fate,
      @Nullable Value value,
      int number,
      int cause,
      @Nullable String at)
      implements TraceEvent {
    /** An answer to {@code status(seq)}. */
    public static Result status(
        int id, long t, int peer, int seq, Fate fate, @Nullable Value value, int cause) {
      return new Result(id, t, peer, "status", seq, fate, value, NONE, cause, null);
    }

    /** An answer to {@code min()} or {@code max()}. */
    public static Result number(int id, long t, int peer, String op, int number, int cause) {
      return new Result(id, t, peer, op, NONE, null, null, number, cause, null);
    }

    /** A client's operation is complete. */
    public static Result ofStore(
        int id, long t, int peer, String op, int seq, @Nullable Value value, int cause) {
      return new Result(id, t, peer, op, seq, null, value, NONE, cause, null);
    }

    /** The same answer, given at this line of the student's. */
    public Result answeredAt(@Nullable String line) {
      return new Result(id, t, peer, op, seq, fate, value, number, cause, line);
    }

    /** True if a peer reports a decision. */
    public boolean isChosen() {
      return fate == Fate.CHOSEN;
    }

    /** True if it is a client's operation that is complete. */
    public boolean isStores() {
      return seq != NONE && fate == null;
    }
  }

  /** A request leaves its sender; {@code rpc} numbers the call. */
  record Send(
      int id, long t, int rpc, int from, int to, Request<?> msg, int cause, @Nullable String at)
      implements TraceEvent {
    @Override
    public int peer() {
      return from;
    }
  }

  /**
   * A handler returned: {@code from} answers {@code to}. {@code cause} is the Deliver.
   *
   * @param msg a PrepareReply, AcceptReply, ChooseReply or SeqReply
   */
  record Reply(
      int id, long t, int rpc, int from, int to, Record msg, int cause, @Nullable String at)
      implements TraceEvent {
    @Override
    public int peer() {
      return from;
    }
  }

  /** A request is handled by its receiver; {@code send} is the id of the Send. */
  record Deliver(int id, long t, int rpc, int from, int to, int send) implements TraceEvent {
    @Override
    public int peer() {
      return to;
    }
  }

  /** The caller gets its reply; {@code send} is the id of the Reply. */
  record DeliverReply(int id, long t, int rpc, int from, int to, int send) implements TraceEvent {
    @Override
    public int peer() {
      return to;
    }
  }

  /** A request or reply ends here; {@code send} is the id of its Send or Reply. */
  record Drop(int id, long t, int send, Why why) implements TraceEvent {}

  /** Why a message was dropped. */
  enum Why {
    LOSS,
    PARTITION,
    DEAD,
    LATE
  }

  /** The network made a second copy of the request whose Send is {@code send}. */
  record Duplicate(int id, long t, int send) implements TraceEvent {}

  /** The caller stops waiting for a reply; {@code send} is the id of the Send. */
  record Timeout(int id, long t, int rpc, int peer, int send) implements TraceEvent {}

  /** A peer's timer or sleep ends; {@code cause} is the event that set it. */
  record Timer(int id, long t, int peer, int cause) implements TraceEvent {}

  /**
   * The network is cut. {@code groups} such as {@code "0 2 | 1 3 | 4"}: messages pass within a
   * group only; or a one-way cut such as {@code "0 > 1"}.
   */
  record Partition(int id, long t, String groups) implements TraceEvent {
    public NetworkCut cut() {
      return NetworkCut.parse(groups);
    }
  }

  /** All partitions, cuts, clogs and deafness end. */
  record Heal(int id, long t) implements TraceEvent {}

  /** A peer hears no requests (or hears them again). */
  record Deaf(int id, long t, int peer, boolean deaf) implements TraceEvent {}

  /** A peer stops: for good, unless a Restart follows. */
  record Kill(int id, long t, int peer) implements TraceEvent {}

  /**
   * A peer that was killed, or has crashed, starts again.
   *
   * @param memory true if it still knows what it knew, so that it was only slow
   */
  record Restart(int id, long t, int peer, boolean memory) implements TraceEvent {}

  /**
   * Something happens on a peer's disk.
   *
   * @param name what is written, deleted or lost; null for others
   * @param value the value that is written or lost; null for others
   */
  record Disk(
      int id,
      long t,
      int peer,
      DiskOp op,
      @Nullable String name,
      @Nullable Value value,
      int cause,
      @Nullable String at)
      implements TraceEvent {}

  /** What happens on a disk. */
  enum DiskOp {
    /** The peer writes; a crash may undo it. */
    WRITE,
    /** The peer deletes a name; a crash may undo it. */
    DELETE,
    /** The peer waits until what it has written is safe. */
    SYNC,
    /** What was written before a sync, the cause, is safe now. */
    SYNCED,
    /** A crash has undone a write or a deletion, the cause. */
    LOST
  }

  /**
   * A line of the student's {@code env.log}, {@code System.out} or {@code System.err}, or a call of
   * {@code env.claim}. No limit, choice or hash counts it, so it never changes a run.
   *
   * @param name the subject of a claim; null for other output
   * @param value what is claimed; null if it can't be compared
   */
  record Log(
      int id,
      long t,
      int peer,
      String text,
      @Nullable String name,
      @Nullable Value value,
      int cause,
      @Nullable String at)
      implements TraceEvent {

    public boolean isClaim() {
      return name != null;
    }
  }

  /**
   * The scenario speaks: shown as a caption.
   *
   * @param peer the node that has a fault, such as a pause, or NONE; the text continues its name
   * @param timing true if that fault can make a correct node miss a deadline, or act too early
   */
  record Note(int id, long t, int peer, String text, boolean timing) implements TraceEvent {
    /** A note about the whole run. */
    public Note(int id, long t, String text) {
      this(id, t, NONE, text, false);
    }

    /** The servers that this note declares to be scripted by the test; none for other notes. */
    public List<String> scripted() {
      return text.startsWith(Trace.PLAYS)
          ? List.of(text.substring(Trace.PLAYS.length()).split(", "))
          : List.of();
    }

    /** The text for readers. It numbers the nodes, as the captions that saved scripts select do. */
    public String shown() {
      // Until then the student's code has run there.
      String since = t == 0 ? "" : " from %s on".formatted(VirtualTime.format(t));
      return scripted().isEmpty()
          ? text
          : "The test acts as " + String.join(", ", scripted()) + since;
    }
  }
}
