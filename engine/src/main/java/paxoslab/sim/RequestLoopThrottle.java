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
 * <p>With {@link Choices#SLOW_LOOPS} the network delays each repeated reply by a tenth of the time
 * that the loop has lasted. A reply that differs is never delayed. The exchanges that would have
 * fit into a delay are counted, so that the run reaches the same limits.
 */
public final class RequestLoopThrottle {
  /** Events before loop detection begins; shorter runs cost too little to matter. */
  private static final int MIN_RUN_EVENTS = 3_000;

  /** Consecutive repetitions before replies are delayed. */
  private static final int MIN_REPEATS = 100;

  /** A caller that pauses for longer causes too few events to matter. */
  private static final long MAX_PAUSE_MICROS = 10_000;

  /** A call with a delayed reply takes at most this long, so it doesn't time out. */
  private static final long MAX_CALL_MICROS = Header.RPC_TIMEOUT_MICROS / 2;

  /** A loop's age is divided by this to give the delay of its next reply. */
  private static final int AGE_PER_DELAY = 10;

  /** A request and its reply are each sent and delivered. */
  private static final int EVENTS_PER_CALL = 4;

  /** Bounds the memory of a run whose requests all differ. */
  private static final int MAX_LOOPS = 20_000;

  private record Call(int from, int to, Request<?> request) {}

  /** Equal calls in a row, by one task or by several. */
  private static final class Loop {
    private @Nullable Record reply;
    private int repeats;
    private long startTime;
    private Agenda.@Nullable Rpc lastCall;

    /** When the latest reply left, after its delay. */
    private long lastReplyTime;

    /** True if replies themselves cause the next request, so that calls may overlap. */
    private boolean chained;

    /** The time from the previous request to this one, without the delay; 0 if it is no repeat. */
    long period(Agenda.Rpc call) {
      chained |= call.period > 0;
      long pause = call.sent.t() - lastReplyTime;
      // A request that didn't wait for the last reply isn't slowed by delaying that reply.
      return chained || lastCall == null || pause <= 0 || pause > MAX_PAUSE_MICROS
          ? call.period
          : call.sent.t() - lastCall.sent.t() - lastCall.delay;
    }

    /** Counts a repetition if the reply is the same as before; otherwise the loop starts over. */
    void recordReply(boolean isRepeat, Reply newReply) {
      boolean recent = newReply.t() - lastReplyTime <= Header.RPC_TIMEOUT_MICROS;
      if (newReply.msg().equals(reply) && (isRepeat || (chained && recent))) {
        repeats += isRepeat ? 1 : 0;
      } else {
        reply = newReply.msg();
        repeats = 0;
        startTime = newReply.t();
      }
    }
  }

  private final World world;
  private final Map<Call, Loop> loops = new HashMap<>();

  /** By node: the latest request of a loop. */
  private final Map<Integer, Send> latestRequests = new HashMap<>();

  /** The call whose reply arrived most recently. */
  private Agenda.@Nullable Rpc lastAnsweredCall;

  /** The id of the event at which that reply arrived. */
  private int lastReplyEvent;

  /** True once the run has taken {@link Choices#SLOW_LOOPS}. */
  private boolean slowed;

  /** The calls that would have been made during the delays, including those of clients. */
  private long skippedCalls;

  private long skippedPeerCalls;

  RequestLoopThrottle(World world) {
    this.world = world;
  }

  /** The calls between peers that delays have saved so far. */
  long skippedPeerCalls() {
    return skippedPeerCalls;
  }

  /** The events that delays have saved so far, at least. */
  public long skippedEvents() {
    return EVENTS_PER_CALL * skippedCalls;
  }

  /** A request of a node's loop that is still running. */
  public Optional<Send> loopingRequest(int node) {
    return Optional.ofNullable(latestRequests.get(node))
        .filter(send -> world.now() - send.t() < Header.RPC_TIMEOUT_MICROS);
  }

  /** Records that a call's reply reaches the caller in this event. */
  void onReplyDelivered(Agenda.Rpc call, int event) {
    lastAnsweredCall = call;
    lastReplyEvent = event;
  }

  /** Sets a new call's period if it repeats the call whose reply has just arrived. */
  void onRequestSent(Agenda.Rpc call) {
    Send send = call.sent;
    Agenda.Rpc previous = lastAnsweredCall;
    if (previous != null
        && world.journal.withoutOutput(send.id()) >= MIN_RUN_EVENTS
        && send.cause() == lastReplyEvent
        && send.to() == previous.sent.to()
        && send.msg().equals(previous.sent.msg())) {
      call.period = send.t() - previous.sent.t() - previous.delay;
    }
  }

  /** Records a reply to another node; returns its additional delay in microseconds. */
  long delayForReply(Agenda.Rpc call, Reply reply) {
    if (world.journal.withoutOutput(reply.id()) < MIN_RUN_EVENTS) {
      return 0;
    } else if (loops.size() == MAX_LOOPS) {
      loops.clear();
    }
    Send request = call.sent;
    Loop loop =
        loops.computeIfAbsent(
            new Call(request.from(), request.to(), request.msg()), _ -> new Loop());
    long period = loop.period(call);
    loop.recordReply(period > 0, reply);
    long callsToSkip = 0;
    if (period > 0 && loop.repeats >= MIN_REPEATS) {
      latestRequests.put(request.from(), request);
      slowed = slowed || world.choices.slowsLoops();
      long maxDelay = Math.max(0, MAX_CALL_MICROS - (reply.t() - request.t()));
      callsToSkip =
          slowed ? Math.min(maxDelay, (reply.t() - loop.startTime) / AGE_PER_DELAY) / period : 0;
    }
    skippedCalls += callsToSkip;
    skippedPeerCalls += world.traffic.isRemoteCall(request) ? callsToSkip : 0;
    call.delay = callsToSkip * period;
    loop.lastCall = call;
    loop.lastReplyTime = reply.t() + call.delay;
    return call.delay;
  }
}
