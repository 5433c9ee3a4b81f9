package paxoslab.host;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.api.Request;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/**
 * An action of a peer in its turn. Messages and values are in neutral form; {@code at} may be null.
 */
public sealed interface Effect {
  /** The effects of a turn that can influence the run: all but its output. */
  static List<Effect> withoutOutput(List<Effect> effects) {
    for (Effect effect : effects) {
      if (effect instanceof LogLine) {
        return effects.stream().filter(one -> !(one instanceof LogLine)).toList();
      }
    }
    return effects;
  }

  /** The peer calls another (or itself). {@code call} numbers this peer's calls from 0. */
  record SendRequest(int call, int to, Request<?> request, @Nullable Location at)
      implements Effect {}

  /** A handler returned. */
  record SendReply(int delivery, Record reply, @Nullable Location at) implements Effect {}

  /** The peer asks for a stimulus after this much virtual time. */
  record SetTimer(int timer, long micros) implements Effect {}

  /** The peer writes to its disk, or with a null value deletes a name there. */
  record DiskWrite(String name, @Nullable Value value, @Nullable Location at) implements Effect {}

  /** The peer waits until its disk has synced; the timer fires then. */
  record DiskSync(int timer, @Nullable Location at) implements Effect {}

  /** The node reads a record, which may be missing. Only {@link Stimulus.FollowReads} shows it. */
  record DiskRead(String name, @Nullable Location at) implements Effect {}

  /** The peer's answer to {@code status(seq)} is new or has changed. */
  record StatusIs(int seq, Fate fate, @Nullable Value value, @Nullable Location at)
      implements Effect {
    /** True if the answer is the same, at whichever line. */
    public boolean says(StatusIs other) {
      return seq == other.seq && fate == other.fate && Objects.equals(value, other.value);
    }
  }

  /** For the first time, {@code status(seq)} has returned a value although it isn't CHOSEN. */
  record StrayValue(int seq, Fate fate, @Nullable Location at) implements Effect {}

  /** The peer's answer to {@code min()} or {@code max()} is new or has changed. */
  sealed interface NumberIs extends Effect {
    int number();

    @Nullable Location at();
  }

  record MinIs(int number, @Nullable Location at) implements NumberIs {}

  record MaxIs(int number, @Nullable Location at) implements NumberIs {}

  /** A server calls its peer about an instance. */
  sealed interface PeerCalled extends Effect {
    int seq();

    @Nullable Location at();
  }

  record StartCalled(int seq, Value value, @Nullable Location at) implements PeerCalled {}

  record DoneCalled(int seq, @Nullable Location at) implements PeerCalled {}

  /** A call of {@code status} and its answer, reported only if {@link Stimulus.Follow} asks. */
  record StatusCalled(int seq, Fate fate, @Nullable Location at) implements PeerCalled {}

  /**
   * A client's operation is complete.
   *
   * @param call as in {@link Stimulus.Invoke}
   * @param value its answer; null if it has none
   */
  record Completed(int call, @Nullable Value value) implements Effect {}

  /**
   * The turn was cut short before this line, {@code PaxosPeer.start, PaxosPeer.java:41}; see {@link
   * Stimulus.StopAfter}.
   */
  record Stopped(@Nullable Location at) implements Effect {}

  /**
   * The event that the peer's player asked for happened here; see {@link Stimulus.Invert}, {@link
   * Stimulus.Deny}, {@link Stimulus.Seek} and {@link Stimulus.ReportCopies}.
   *
   * @param stack the student's frames, innermost first, such as {@code PaxosPeer.start,
   *     PaxosPeer.java:41}
   */
  record Located(List<Location> stack) implements Effect {
    public Located {
      stack = List.copyOf(stack);
    }

    public @Nullable Location at() {
      return stack.isEmpty() ? null : stack.get(0);
    }

    /** The line of the outermost method, by which the lab entered the student's code. */
    public @Nullable Location entry() {
      return stack.isEmpty() ? null : stack.get(stack.size() - 1);
    }
  }

  /** A line takes a step for the first time, as {@link Stimulus.Survey} asks. */
  record Passed(int step, @Nullable Location at) implements Effect {}

  /**
   * A node still holds a value, as {@link Stimulus.AuditValues} or {@link Stimulus.AuditTexts}
   * asks.
   *
   * @param seq the value's instance at a Paxos peer; -1 at a server
   * @param text the string that a server holds; empty at a Paxos peer
   * @param input the number of the {@linkplain Stimulus.Input input} that brought it
   * @param lateInput that of a message after which a field held it although none had before, or -1
   * @param others how many other values it is known to hold
   * @param holder null if no field leads to the value
   */
  record Holds(int seq, String text, int input, int lateInput, int others, @Nullable Holder holder)
      implements Effect {}

  /**
   * The memory in a node's fields, as {@link Stimulus.MeasureMemory} asks.
   *
   * @param size the objects, plus the elements of their collections and arrays
   * @param largestLength the elements of the largest collection or array
   * @param largest the field that holds it; null if all are empty
   */
  record MemorySize(int size, int largestLength, @Nullable Holder largest) implements Effect {}

  /**
   * The field that keeps a value in memory.
   *
   * @param field such as {@code Server.log}; empty if it isn't in the student's code
   * @param path the references that lead to the value; empty in the same case
   * @param inPeer true if the path begins at a Paxos peer
   * @param line a line that changes the field, or null
   * @param removes true if that line removes elements, false if it stores something
   */
  record Holder(
      String field, String path, boolean inPeer, @Nullable Location line, boolean removes) {}

  /**
   * The peer logs or prints a line, or makes a claim.
   *
   * @param name the subject of a claim; null for other output
   * @param value what is claimed; null if it can't be compared
   */
  record LogLine(String text, @Nullable String name, @Nullable Value value, @Nullable Location at)
      implements Effect {
    /** A line that is no claim. */
    public LogLine(String text, @Nullable Location at) {
      this(text, null, null, at);
    }
  }

  /**
   * The student's code did something that ends the lesson.
   *
   * @param rule the id of the rule, such as {@code exception-escaped}
   * @param text one sentence for the student
   * @param where the student's method and line ({@code PaxosPeer.start, PaxosPeer.java:41}), or
   *     null
   * @param stack the student's frames, innermost first
   * @param cause null if it is not known
   * @param delivery the request whose handler was running, as in {@link SendReply}; -1 for none
   */
  record Fault(
      RuleEntry rule,
      String text,
      @Nullable Location where,
      List<Location> stack,
      @Nullable Cause cause,
      int delivery)
      implements Effect {
    public Fault {
      stack = List.copyOf(stack);
    }

    /** A fault outside any handler. */
    public Fault(
        RuleEntry rule,
        String text,
        @Nullable Location where,
        List<Location> stack,
        @Nullable Cause cause) {
      this(rule, text, where, stack, cause, /* delivery= */ -1);
    }

    public Fault inHandlerOf(int request) {
      return new Fault(rule, text, where, stack, cause, request);
    }

    /** A fault of which no more is known than the rule. */
    public Fault(RuleEntry rule, String text, @Nullable Location where, List<Location> stack) {
      this(rule, text, where, stack, null);
    }

    /** The peers have filled the memory. */
    public static Fault ofMemory(String text, @Nullable Location where, List<Location> stack) {
      return new Fault(HostRules.RUN_LIMITS, text, where, stack, Cause.MEMORY_FILLED);
    }
  }
}
