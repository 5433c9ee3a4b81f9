package paxoslab.sim;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Request;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;

/**
 * Detects a node that repeats a request as soon as it has the reply, and always gets the same one.
 * Such a loop causes thousands of events in each virtual second, and a test may last an hour.
 *
 * <p>With {@link Shortcut#SLOW_LOOPS} the network delays each repeated reply by a tenth of the time
 * that the loop has lasted. A reply that differs is never delayed. The exchanges that would have
 * fit into a delay are counted, so that the run reaches the same limits.
 */
public final class RequestLoops {
  /** Events before loop detection begins; shorter runs cost too little to matter. */
  private static final int EVENTS_OF_A_RUN = 3_000;

  /** Consecutive repetitions before replies are delayed. */
  private static final int REPEATS = 100;

  /** A caller that pauses for longer causes too few events to matter. */
  private static final long LONGEST_PAUSE_MICROS = 10_000;

  /** A call with a delayed reply takes at most this long, so it doesn't time out. */
  private static final long LONGEST_CALL_MICROS = Header.RPC_TIMEOUT_MICROS / 2;

  private static final int AGE_PER_DELAY = 10;

  /** A request and its reply are each sent and delivered. */
  private static final int EVENTS_OF_A_CALL = 4;

  /** Bounds the memory of a run whose requests all differ. */
  private static final int MAX_LOOPS = 20_000;

  private record Call(int from, int to, Request<?> request) {}

  /** Equal calls in a row, by one task or by several. */
  private static final class Loop {
    private @Nullable Record reply;
    private int repeats;
    private long began;
    private Agenda.@Nullable Rpc last;

    /** When the latest reply left, after its delay. */
    private long answered;

    /** True if replies themselves cause the next request, so that calls may overlap. */
    private boolean chained;

    /** The time from the previous request to this one, without the delay; 0 if it is no repeat. */
    long period(Agenda.Rpc call) {
      chained |= call.period > 0;
      long pause = call.sent.t() - answered;
      // A request that didn't wait for the last reply isn't slowed by delaying that reply.
      return chained || last == null || pause <= 0 || pause > LONGEST_PAUSE_MICROS
          ? call.period
          : call.sent.t() - last.sent.t() - last.delay;
    }

    void count(boolean repeat, Reply now) {
      boolean recent = now.t() - answered <= Header.RPC_TIMEOUT_MICROS;
      if (now.msg().equals(reply) && (repeat || (chained && recent))) {
        repeats += repeat ? 1 : 0;
      } else {
        reply = now.msg();
        repeats = 0;
        began = now.t();
      }
    }
  }

  private final World world;
  private final Map<Call, Loop> loops = new HashMap<>();

  /** By node: the latest request of a loop. */
  private final Map<Integer, Send> latest = new HashMap<>();

  private Agenda.@Nullable Rpc answered;
  private int answeredAt;
  private boolean slowed;
  private long skipped;
  private long skippedByPeers;

  RequestLoops(World world) {
    this.world = world;
  }

  /** The calls between peers that delays have saved so far. */
  long skippedCalls() {
    return skippedByPeers;
  }

  /** The events that delays have saved so far, at least. */
  public long skippedEvents() {
    return EVENTS_OF_A_CALL * skipped;
  }

  /** A request of a node's loop that is still running. */
  public Optional<Send> running(int node) {
    return Optional.ofNullable(latest.get(node))
        .filter(send -> world.now() - send.t() < Header.RPC_TIMEOUT_MICROS);
  }

  /** Records that a call's reply reaches the caller in this event. */
  void answered(Agenda.Rpc call, int event) {
    answered = call;
    answeredAt = event;
  }

  /** Checks whether a new call repeats the one whose reply has just arrived. */
  void sent(Agenda.Rpc call) {
    Send send = call.sent;
    Agenda.Rpc before = answered;
    if (before != null
        && world.journal.withoutOutput(send.id()) >= EVENTS_OF_A_RUN
        && send.cause() == answeredAt
        && send.to() == before.sent.to()
        && send.msg().equals(before.sent.msg())) {
      call.period = send.t() - before.sent.t() - before.delay;
    }
  }

  /** Records a reply to another node; returns its additional delay in microseconds. */
  long delay(Agenda.Rpc call, Reply reply) {
    if (world.journal.withoutOutput(reply.id()) < EVENTS_OF_A_RUN) {
      return 0;
    } else if (loops.size() == MAX_LOOPS) {
      loops.clear();
    }
    Send request = call.sent;
    Loop loop =
        loops.computeIfAbsent(
            new Call(request.from(), request.to(), request.msg()), any -> new Loop());
    long period = loop.period(call);
    loop.count(period > 0, reply);
    long calls = 0;
    if (period > 0 && loop.repeats >= REPEATS) {
      latest.put(request.from(), request);
      slowed = slowed || world.choices.take(Shortcut.SLOW_LOOPS);
      long most = Math.max(0, LONGEST_CALL_MICROS - (reply.t() - request.t()));
      calls = slowed ? Math.min(most, (reply.t() - loop.began) / AGE_PER_DELAY) / period : 0;
    }
    skipped += calls;
    skippedByPeers += world.traffic.isRemoteCall(request) ? calls : 0;
    call.delay = calls * period;
    loop.last = call;
    loop.answered = reply.t() + call.delay;
    return call.delay;
  }
}
