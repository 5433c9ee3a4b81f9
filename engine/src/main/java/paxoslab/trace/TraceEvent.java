package paxoslab.trace;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.api.Request;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/**
 * One thing that happened. Its id is its position in the run; {@code t} is virtual time in
 * microseconds and never falls. {@code cause} is the id of the event whose handling produced this
 * one, or {@link #NONE}. Messages are in neutral form. {@code at} is the student's line ({@code
 * PaxosPeer.java:88}) or null.
 */
public sealed interface TraceEvent {
  /** No event, no instance, no peer. */
  int NONE = -1;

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
  default @Nullable Location at() {
    return null;
  }

  /** The Send or Reply whose message this event brings, loses, doubles or waits for, or NONE. */
  default int send() {
    return NONE;
  }

  /** The application calls a Paxos peer or a client. */
  sealed interface Call extends TraceEvent {}

  /**
   * A call of a Paxos peer. If a server calls, the {@code cause} is what it was handling; if a test
   * calls, it is NONE.
   */
  sealed interface PeerCall extends Call {
    /** The instance. */
    int seq();
  }

  /** {@code start(seq, value)}: the peer is asked to propose a value. */
  record Start(int id, long t, int peer, int seq, Value value, int cause, @Nullable Location at)
      implements PeerCall {
    /** A test's call. */
    public Start(int id, long t, int peer, int seq, Value value) {
      this(id, t, peer, seq, value, NONE, null);
    }
  }

  /** {@code done(seq)}: the application no longer needs the instances up to {@code seq}. */
  record Done(int id, long t, int peer, int seq, int cause, @Nullable Location at)
      implements PeerCall {
    /** A test's call. */
    public Done(int id, long t, int peer, int seq) {
      this(id, t, peer, seq, NONE, null);
    }
  }

  /**
   * A client begins an operation.
   *
   * @param peer the client
   * @param op the name of the client's method, which the lab chooses
   * @param seq numbers this client's operations from 0
   * @param key the first argument if that is a string; otherwise ""
   * @param value the remaining argument, a sequence if there are several, or null if there is none
   */
  record Invoke(int id, long t, int peer, String op, int seq, String key, @Nullable Value value)
      implements Call {
    /** The arguments, of which the key, if any, comes first. */
    public List<Value> arguments() {
      List<Value> all = new ArrayList<>();
      if (!key.isEmpty()) {
        all.add(new Value.Text(key));
      }
      if (value instanceof Value.Sequence others) {
        all.addAll(others.items());
      } else if (value != null) {
        all.add(value);
      }
      return all;
    }
  }

  /** A Paxos peer or a client returns something to the application. */
  sealed interface Result extends TraceEvent {}

  /** A Paxos peer's answer. It is recorded at the first query, and then whenever it changes. */
  sealed interface PeerAnswer extends Result {}

  /**
   * The answer to {@code status(seq)}.
   *
   * @param value the chosen value; a faulty peer may omit it
   */
  record StatusIs(
      int id,
      long t,
      int peer,
      int seq,
      Fate fate,
      @Nullable Value value,
      int cause,
      @Nullable Location at)
      implements PeerAnswer {
    /** True if the peer reports a decision. */
    public boolean isChosen() {
      return fate == Fate.CHOSEN;
    }
  }

  /** The answer to {@code min()}. */
  record MinIs(int id, long t, int peer, int number, int cause, @Nullable Location at)
      implements PeerAnswer {}

  /** The answer to {@code max()}. */
  record MaxIs(int id, long t, int peer, int number, int cause, @Nullable Location at)
      implements PeerAnswer {}

  /**
   * A client's operation is complete. Its {@link Invoke} has the same client, name and number.
   *
   * @param value null if the operation returns nothing
   */
  record Return(int id, long t, int peer, String op, int seq, @Nullable Value value, int cause)
      implements Result {}

  /** A request leaves its sender; {@code rpc} numbers the call. */
  record Send(
      int id, long t, int rpc, int from, int to, Request<?> msg, int cause, @Nullable Location at)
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
      int id, long t, int rpc, int from, int to, Record msg, int cause, @Nullable Location at)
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
      @Nullable Location at)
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
      @Nullable Location at)
      implements TraceEvent {

    public boolean isClaim() {
      return name != null;
    }
  }

  /** Something that the test or the simulator says or does, and that is shown as a sentence. */
  sealed interface Note extends TraceEvent {
    /** The text for readers. If the note has a {@link #peer}, it continues that node's name. */
    default String shown(IntFunction<String> nodeNames) {
      return switch (this) {
        case Caption caption -> caption.text();
        case Scripted scripted -> scripted.shown();
        case Clog clog ->
            "the link from %s to %s is %s"
                .formatted(
                    nodeNames.apply(clog.from()),
                    nodeNames.apply(clog.to()),
                    clog.clogged() ? "clogged" : "open again");
        case Pause pause -> "is paused" + lengthAfter(" for ", pause.length());
        case Resume _ -> "resumes";
        case SlowSync sync -> "has a slow disk" + lengthAfter(": its sync takes ", sync.length());
        case NodeNote note -> note.text();
      };
    }

    private static String lengthAfter(String words, @Nullable Duration length) {
      return length == null ? "" : words + VirtualTime.format(length);
    }

    /** True for a fault that can make a correct node miss a deadline, or act too early. */
    default boolean affectsTiming() {
      return switch (this) {
        case Pause _, Resume _, SlowSync _ -> true;
        case Caption _, Scripted _, Clog _ -> false;
        case NodeNote note -> note.timing();
      };
    }
  }

  /** The test's remark about the whole run. */
  record Caption(int id, long t, String text) implements Note {}

  /** From now on the test acts as these servers, which are given by their names. */
  record Scripted(int id, long t, List<String> servers) implements Note {
    public Scripted {
      servers = List.copyOf(servers);
    }

    /** Such as {@code The test acts as s1, s2}. */
    public String shown() {
      // Until then the student's code has run there.
      String since = t == 0 ? "" : " from %s on".formatted(VirtualTime.format(t));
      return "The test acts as " + String.join(", ", servers) + since;
    }
  }

  /** One direction of a link holds back its messages (or is open again). */
  record Clog(int id, long t, int from, int to, boolean clogged) implements Note {}

  /**
   * A node stops running, until its {@link Resume} or its crash.
   *
   * @param length rounded as it is shown, because files keep no more; null if a file doesn't say
   */
  record Pause(int id, long t, int peer, @Nullable Duration length) implements Note {}

  /** A paused node runs again. */
  record Resume(int id, long t, int peer) implements Note {}

  /**
   * A node has just begun a sync that takes unusually long.
   *
   * @param length as that of a {@link Pause}
   */
  record SlowSync(int id, long t, int peer, @Nullable Duration length) implements Note {}

  /**
   * Anything else that happens to one node.
   *
   * @param timing see {@link #affectsTiming}
   */
  record NodeNote(int id, long t, int peer, String text, boolean timing) implements Note {}
}
